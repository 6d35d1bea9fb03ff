// Bundles the chat page (client/web/page) into dist/client/web/site. `rookery web` serves that folder, plus the Nym
// SDK's own worker.
import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { build } from 'esbuild'
import { bundledPackages, licensesOf } from './bundled-licenses.mjs'
import { narrowEntry } from './narrow-entry.mjs'
import { oneFirstLoad } from './one-first-load.mjs'
import { buildSharedCrypto } from './shared-crypto.mjs'
import { shortMessages } from './short-messages.mjs'

/** libheif is under the LGPL. Its files are copied unchanged, so that anybody can replace them. */
const libheifFiles = ['libheif.js', 'libheif.wasm']
const libheifFolder = 'node_modules/libheif-js/libheif-wasm'
/** Large files that few visits need. The service worker caches them when they are first used. */
const onDemandFiles = ['video-worker.js', ...libheifFiles]

/**
 * Builds the worker that is exported as `rookery/worker.js` for third-party pages. It is a single file, because
 * bundlers rename each file that they copy. The SDK's own worker is embedded as a function that replaces
 * `importScripts`.
 */
async function buildWholeWorker(common, scripts, sdkWorker, outfile) {
  // Removes the reference to a source map that is not published.
  const sdk = sdkWorker.replace(/\n\/\/# sourceMappingURL=.*\s*$/, '')
  await build({
    ...common,
    outdir: undefined,
    outfile,
    stdin: {
      contents: scripts.map((file) => `import ${JSON.stringify(file)}`).join('\n'),
      resolveDir: dirname(outfile),
    },
    format: 'iife',
    define: { importScripts: 'startNymSdk' },
    banner: { js: `function startNymSdk() {\n${sdk}\n}` },
  })
}

/** The packages of @hpke declare `sideEffects: false`, but their `esm/package.json` hides that from esbuild. */
const pureHpke = {
  name: 'pure-hpke',
  setup({ onResolve }) {
    onResolve({ filter: /^\./ }, ({ path, resolveDir }) =>
      /[/\\]@hpke[/\\]/.test(resolveDir)
        ? { path: join(resolveDir, path), sideEffects: false }
        : undefined,
    )
  },
}

/**
 * Bundles the chat page.
 * @param root the repository's root, whose dist/ the compiler has already filled
 * @returns the files that were bundled
 */
export async function buildWeb(root) {
  const site = join(root, 'dist/client/web/site')
  const compiled = (path) => join(root, 'dist/client', path)
  rmSync(site, { recursive: true, force: true })
  mkdirSync(site, { recursive: true })
  cpSync(join(root, 'client/web/page/static'), site, { recursive: true })
  const common = {
    metafile: true,
    bundle: true,
    minify: true,
    outdir: site,
    target: 'es2022',
    platform: 'browser',
    legalComments: 'none',
    preserveSymlinks: true,
    logLevel: 'warning',
    plugins: [shortMessages(root), pureHpke],
  }
  const bundle = (entryPoints, format, more = {}) => {
    return build({ ...common, entryPoints, format, ...more })
  }
  const shared = await buildSharedCrypto(root, common)
  const main = compiled('web/page/main.js')
  // Code that few users need, such as the QR code reader, is split off and loaded on demand.
  const splitOptions = {
    ...common,
    entryPoints: { app: main },
    format: 'esm',
    splitting: true,
    plugins: [...common.plugins, shared.pagePlugin, narrowEntry(compiled('library/browser.js'))],
  }
  const messenger = compiled('library/messenger/messaging.js')
  const plugins = [...splitOptions.plugins, await oneFirstLoad(main, messenger, splitOptions)]
  const worker = compiled('mixnet/browser-worker.js')
  const doctorWorker = compiled('doctor/browser-worker.js')
  const built = await Promise.all([
    build({ ...splitOptions, plugins }),
    bundle(
      ['heic', 'video'].map((kind) => compiled(`web/page/media/${kind}-worker.js`)),
      'iife',
    ),
    bundle({ 'doctor-worker': doctorWorker }, 'iife', {
      plugins: [...common.plugins, shared.workerPlugin],
    }),
    bundle({ worker }, 'iife', {
      // The connection check needs this worker's security policy, but is not part of the first load.
      footer: { js: "if (self.name === 'rookery-doctor') importScripts('doctor-worker.js')" },
      plugins: [...common.plugins, shared.workerPlugin],
    }),
  ])
  for (const file of libheifFiles) cpSync(join(root, libheifFolder, file), join(site, file))
  const files = readdirSync(site).sort()
  const hash = createHash('sha256')
  for (const file of files) hash.update(file).update(readFileSync(join(site, file)))
  const sdk = createRequire(import.meta.url).resolve('@nymproject/sdk/package.json')
  const sdkWorker = readFileSync(join(dirname(sdk), 'web-worker-0.js'), 'utf8')
  hash.update(sdkWorker)
  const define = {
    SITE_FILES: JSON.stringify([
      ...files.filter((file) => !onDemandFiles.includes(file)),
      'nym-sdk-worker.js',
    ]),
    ON_DEMAND_FILES: JSON.stringify(onDemandFiles),
    SITE_VERSION: JSON.stringify(hash.digest('hex').slice(0, 16)),
  }
  await buildWholeWorker(common, [worker, doctorWorker], sdkWorker, compiled('web/whole-worker.js'))
  await bundle({ 'service-worker': compiled('web/page/service-worker.js') }, 'iife', { define })
  const inputs = [shared, ...built].flatMap(({ metafile }) => Object.keys(metafile.inputs))
  inputs.push('node_modules/@nymproject/sdk/web-worker-0.js', `${libheifFolder}/libheif.js`)
  // This file is written last, so that the service worker does not download it.
  writeFileSync(join(site, 'LICENSES.txt'), licensesOf(root, bundledPackages(root, inputs)))
  return inputs
}
