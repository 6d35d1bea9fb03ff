/** Prints the imports in client/messaging that lead to a higher layer, and fails if there are any. Run it in the repository's root. */
import { readdirSync, readFileSync } from 'node:fs'
import { posix, sep } from 'node:path'
import process from 'node:process'

const folder = 'client/messaging'

/** The layers, lowest first. The other folders lie below all of them. */
const layers = [
  'membership',
  'streams',
  'conversations',
  'contacts',
  'files',
  'send',
  'account',
  'groups',
  'sync',
  'actions',
  'receive',
]

/** Whether an import leads upwards. The layers and `legacy/` may import each other. */
function importsHigherLayer(file: string, target: string): boolean {
  const [from, to] = [file, target].map((path) => /^([^/]+)\//.exec(path)?.[1])
  if (from === undefined || to === undefined || from === 'legacy') return false
  if (to === 'legacy') return !layers.includes(from)
  return layers.indexOf(to) > layers.indexOf(from)
}

const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
for (const path of paths.filter((one) => one.endsWith('.ts'))) {
  const file = path.replaceAll(sep, '/')
  const source = readFileSync(`${folder}/${file}`, 'utf8')
  for (const [relative] of source.matchAll(/(?<=(?:from |import[ (])')\.[^']+/g)) {
    const target = posix.join(posix.dirname(file), relative)
    if (!importsHigherLayer(file, target)) continue
    process.stdout.write(`${file} must not import ${target}. See ${folder}/README.md.\n`)
    process.exitCode = 1
  }
}
