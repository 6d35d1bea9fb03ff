// Generates proto/generated from proto/rookery.proto, unless it exists and none of its inputs has changed.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const require = createRequire(import.meta.url)
const schema = fileURLToPath(new URL('../proto/rookery.proto', import.meta.url))
const generated = fileURLToPath(new URL('../proto/generated', import.meta.url))
const codeFile = join(generated, 'rookery.js')
const typesFile = join(generated, 'rookery.d.ts')
/**
 * Stores a hash of the inputs of the two generated files. Modification times would not work, because git resets them.
 */
const fingerprintFile = join(generated, 'fingerprint')

const fingerprint = fingerprintOf([
  schema,
  fileURLToPath(import.meta.url),
  fileURLToPath(new URL('message-types.mjs', import.meta.url)),
  require.resolve('protobufjs-cli/package.json'),
  require.resolve('protobufjs/package.json'),
])
if (!isFresh()) await generate()

function fingerprintOf(files) {
  const hash = createHash('sha256')
  for (const file of files) hash.update(readFileSync(file))
  return hash.digest('hex')
}

function isFresh() {
  return (
    [codeFile, typesFile, fingerprintFile].every((file) => existsSync(file)) &&
    readFileSync(fingerprintFile, 'utf8') === fingerprint
  )
}

async function generate() {
  // These modules are imported only here, because loading them takes longer than the whole script when there is nothing
  // to do.
  const { default: pbjs } = await import('protobufjs-cli/pbjs.js')
  const { messageTypes } = await import('./message-types.mjs')
  const code = await promisify(pbjs.main)([
    ...['-t', 'static-module', '-w', 'es6', '--es6', '--force-number', '--no-comments'],
    ...['--no-create', '--no-verify', '--no-convert', '--no-delimited', '--no-service'],
    ...['--no-typeurl', '-r', 'rookery', schema],
  ])
  mkdirSync(generated, { recursive: true })
  // The fingerprint is removed first and written last, so that half-written output is generated again.
  rmSync(fingerprintFile, { force: true })
  // The generated code imports the protobufjs settings itself. In a split bundle, no other file could ensure that they
  // load first.
  writeFileSync(codeFile, `import '../basics/numbers.js'\n${code}`)
  writeFileSync(typesFile, messageTypes(schema))
  writeFileSync(fingerprintFile, fingerprint)
}
