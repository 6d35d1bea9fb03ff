import { readFileSync } from 'node:fs'
import { repositoryFile } from './vectors.js'

/**
 * Returns the JavaScript example on a page of the manual that contains the given text.
 * @throws Error If there is none.
 */
export function exampleOf(page: string, words: string): string {
  const text = readFileSync(repositoryFile(page), 'utf8')
  const examples = [...text.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(([, code = '']) => code)
  const example = examples.find((code) => code.includes(words))
  if (example === undefined) throw new Error(`${page} has no example with '${words}'`)
  return example
}
