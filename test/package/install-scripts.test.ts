/** Install scripts can run programs and report the installation, so each package that has one needs a reason here. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { repositoryFile } from '../support/vectors.js'

const reasons: Readonly<Record<string, string>> = {
  'better-sqlite3': 'compiles SQLite',
  esbuild: 'takes the program of this platform',
  pnpm: 'would link its native program; allowScripts turns it off, and a test starts it through Node.js',
}
const whileInstalling = ['preinstall', 'install', 'postinstall']

interface Manifest {
  readonly name?: string
  readonly scripts?: Readonly<Record<string, string>>
  readonly allowScripts?: Readonly<Record<string, boolean>>
}

const root = fileURLToPath(repositoryFile('.'))

t.test('no package has an install script that is not listed here', async (t) => {
  const found = new Set<string>()
  let count = 0
  const look = (folder: string) => {
    const file = `${folder}/package.json`
    if (existsSync(file)) {
      count += 1
      const { name = folder, scripts = {} } = JSON.parse(readFileSync(file, 'utf8')) as Manifest
      // npm compiles any package with a binding.gyp, whether or not it declares a script.
      const runs =
        existsSync(`${folder}/binding.gyp`) || whileInstalling.some((one) => scripts[one])
      if (runs) found.add(name)
    }
    if (existsSync(`${folder}/node_modules`)) lookIn(`${folder}/node_modules`)
  }
  const lookIn = (folder: string) => {
    for (const name of readdirSync(folder)) {
      if (name.startsWith('@')) lookIn(`${folder}/${name}`)
      else if (!name.startsWith('.')) look(`${folder}/${name}`)
    }
  }
  lookIn(`${root}/node_modules`)
  t.ok(count > 100, `${count} packages`)
  t.strictSame([...found].sort(), Object.keys(reasons).sort())
  const { allowScripts } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8')) as Manifest
  t.strictSame(
    Object.keys(allowScripts ?? {}).sort(),
    Object.keys(reasons).sort(),
    'npm asks for no other',
  )
})
