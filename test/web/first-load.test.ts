/** Limits how much a browser has to download before the chat page is usable. */
import { readdirSync, readFileSync } from 'node:fs'
import { brotliCompressSync } from 'node:zlib'
import t from 'tap'
import { repositoryFile } from '../support/vectors.js'

const limitKB = 200

const scriptOf = (name: string) =>
  readFileSync(repositoryFile(`dist/client/web/site/${name}`), 'utf8')

/** Returns a script and all its static imports. Scripts that `import()` loads later are not included. */
function scriptsFrom(first: string): ReadonlySet<string> {
  const names = new Set([first])
  for (const name of names) {
    for (const [, other = ''] of scriptOf(name).matchAll(/(?:from|import)"\.\/([^"]+)"/g)) {
      names.add(other)
    }
  }
  return names
}

t.test('the first load is small, because rarely used parts are loaded on demand', async (t) => {
  const names = [...scriptsFrom('app.js'), 'worker.js']
  t.ok(names.length > 2, 'the parts that the page shares with later ones are found')
  const [, shared = ''] = scriptOf('worker.js').match(/importScripts\(["`]([^"`]+)/) ?? []
  t.ok(names.includes(shared), 'the script that the worker shares with the page is counted')
  const advice = 'fetch something later, as client/web/page/views/lazy-component.tsx does'
  const files = readdirSync(repositoryFile('dist/client/web/site'))
  const addedKBOf = (part: string) => {
    const further = scriptsFrom(files.find((name) => name.startsWith(`${part}-`)) ?? '')
    return sizeKBOf([...further].filter((name) => !names.includes(name)))
  }
  const startKB = sizeKBOf(names)
  const sizeKB = startKB + addedKBOf('registration-screen')
  t.ok(sizeKB <= limitKB, `${sizeKB.toFixed(1)} KB of ${limitKB} KB: ${advice}`)
  t.comment(`With the messenger: ${(startKB + addedKBOf('messaging')).toFixed(1)} KB`)
})

function sizeKBOf(names: readonly string[]): number {
  return names.reduce((sum, name) => sum + brotliCompressSync(scriptOf(name)).length, 0) / 1_000
}
