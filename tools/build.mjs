// Builds dist/: compiles the sources, copies the generated protobuf code, and bundles the web pages.
//   node tools/build.mjs            the sources with a type check, and the tests without one
//   node tools/build.mjs --package  only what an installation needs, without type check or source maps
import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { build } from 'esbuild'
import { buildDashboard } from './build-dashboard.mjs'
import { buildWeb } from './build-web.mjs'
import { bundledPackages, licensesOf } from './bundled-licenses.mjs'
import { writeNymBindings } from './nym-bindings.mjs'
import { packageStamp, root, wholeStamp } from './setup.mjs'
import { removeStaleOutputs } from './stale-outputs.mjs'

const require = createRequire(import.meta.url)
const startedAt = new Date()
const isPackage = process.argv.includes('--package')
const project = isPackage ? 'tools/tsconfig.package.json' : 'tsconfig.json'

// esbuild names its input files relative to the working directory.
process.chdir(root)

function run(script, ...args) {
  const { status } = spawnSync(process.execPath, [script, ...args], { stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

/** Strips the types of each test file. Tests are linted, but their types are not checked. */
async function compileTests() {
  const entryPoints = readdirSync('test', { recursive: true })
    .filter((file) => /(?<!\.d)\.tsx?$/.test(file))
    .map((file) => join('test', file))
  await build({
    entryPoints,
    outbase: '.',
    outdir: 'dist',
    tsconfig: 'tsconfig.json',
    target: 'node26',
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'warning',
  })
}

// All of dist/ goes into a package, so the two kinds of build must not leave files for each other.
if (isPackage || existsSync(join(root, packageStamp))) {
  rmSync(join(root, 'dist'), { recursive: true, force: true })
}
rmSync(join(root, wholeStamp), { force: true })
run(join(root, 'tools/generate-proto.mjs'))
run(join(dirname(require.resolve('typescript/package.json')), 'bin/tsc'), '-p', project)
if (!isPackage) await compileTests()
removeStaleOutputs(root)
mkdirSync(join(root, 'dist/proto/generated'), { recursive: true })
for (const file of ['rookery.js', 'rookery.d.ts']) {
  copyFileSync(join(root, 'proto/generated', file), join(root, 'dist/proto/generated', file))
}
writeNymBindings(root)
const inputs = await Promise.all([buildWeb(root), buildDashboard(root)])
if (isPackage) {
  // The bundles contain these modules now.
  for (const folder of ['client/web/page', 'node/http/page']) {
    rmSync(join(root, 'dist', folder), { recursive: true })
  }
}
const bundled = bundledPackages(root, inputs.flat())
writeFileSync(join(root, 'dist/LICENSES.txt'), licensesOf(root, bundled))
writeFileSync(
  join(root, 'dist/bundled.json'),
  JSON.stringify(bundled.map(({ name, version }) => `${name}@${version}`)),
)
// The stamp has the time of the start, so that a file edited during the build triggers another build.
const stamp = join(root, isPackage ? packageStamp : wholeStamp)
writeFileSync(stamp, '')
utimesSync(stamp, startedAt, startedAt)
