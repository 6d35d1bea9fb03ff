/** Tests that the manual's example of `openMessenger` works as described. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import t from 'tap'
import { exampleOf } from '../../support/manual.js'
import { repositoryFile } from '../../support/vectors.js'
import { createWorld, Device, register } from './people.js'

t.test('the two users of the example greet each other', async (t) => {
  const example = exampleOf('docs/library.md', 'await openMessenger(')
  const dist = repositoryFile('dist/').href
  const folder = mkdtempSync(join(fileURLToPath(repositoryFile('dist/')), 'example-'))
  t.teardown(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'example.mjs')
  const lines: unknown[] = []
  const said = example.replace(/'\.\/dist\//g, `'${dist}`).replaceAll('console.log(', 'said(')
  writeFileSync(file, `const said = (...words) => globalThis.said(words.join(' '))\n${said}`)
  Object.assign(globalThis, { said: (line: unknown) => lines.push(line) })
  const place = createWorld(71)
  const alice = new Device(place, 'alice')
  const bob = new Device(place, 'bob')
  register(place, 'alice', [alice], 1)
  register(place, 'bob', [bob], 1)
  const { greet } = await import(pathToFileURL(file).href)
  const arrived = () => place.clock.pass(60_000)
  await greet({ alice: alice.begin(), bob: bob.begin(), arrived })
  t.strictSame(lines, ['waiting', 'alice Good morning!', 'delivered', 'true', 'alice To the lake?'])
})
