/** Loads a second copy of `cluster/` that has the patches, in memory. Ordinary imports keep getting the product. */
import { readFileSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build, type PluginBuild } from 'esbuild'
import { applyPatches } from './apply-patches.js'
import { patchesByFile } from './patches.js'

const urlOf = (path: string): string =>
  pathToFileURL(fileURLToPath(new URL(path, import.meta.url))).href
const cluster = urlOf('../../../cluster/')
const simulator = urlOf('../')
const switchModule = urlOf('active-fault.js')

/**
 * Imports a module of `cluster/` or the simulator. Its imports from those two folders are copied with it, and all others
 * are shared with the caller.
 * @throws Error if a patch no longer fits
 */
export async function importPatched<Module>(entry: URL): Promise<Module> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(entry)],
    bundle: true,
    write: false,
    format: 'esm',
    logLevel: 'silent',
    // Stack traces would otherwise repeat the whole data URL in each line.
    footer: { js: '//# sourceURL=patched-cluster.js' },
    plugins: [{ name: 'planted faults', setup }],
  })
  const code = Buffer.from(outputFiles[0]?.contents ?? []).toString('base64')
  return import(`data:text/javascript;base64,${code}`)
}

function setup({ onResolve, onLoad }: PluginBuild): void {
  onResolve({ filter: /./ }, ({ path, importer, kind }) => {
    if (kind === 'entry-point') return { path }
    const url = path.startsWith('.')
      ? new URL(path, pathToFileURL(importer)).href
      : import.meta.resolve(path)
    const isCopied = url !== switchModule && (url.startsWith(cluster) || url.startsWith(simulator))
    return isCopied ? { path: fileURLToPath(url) } : { path: url, external: true }
  })
  onLoad({ filter: /./ }, ({ path }) => {
    const patches = patchesByFile[pathToFileURL(path).href.replace(cluster, '')]
    if (patches === undefined) return undefined
    const code = applyPatches(readFileSync(path, 'utf8'), patches)
    return { contents: `import { activeFault } from ${JSON.stringify(switchModule)}\n${code}` }
  })
}
