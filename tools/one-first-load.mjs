// Keeps everything that the page needs at startup in one file. esbuild moves code that several lazy chunks share into
// separate files. For the chat page that gives sixty small files, which must all load before it opens, and which are
// larger in total than a single one. The messenger, which every user with a name loads next, is kept in one file too.
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { build } from 'esbuild'

const firstLoad = 'first load'

/**
 * Creates the esbuild plugin. It makes every lazy chunk import all startup modules. These then have the same importers,
 * so esbuild does not split them.
 * @param main the page's entry file
 * @param messenger the entry file of the messenger, which every chunk that shares code with it imports in the same way
 * @param options the options with which the page is bundled
 */
export async function oneFirstLoad(main, messenger, options) {
  const { metafile } = await build({ ...options, write: false, metafile: true })
  const parts = Object.values(metafile.outputs).flatMap(({ entryPoint }) => entryPoint ?? [])
  const isModule = (file) => metafile.inputs[file]?.format === 'esm'
  const lazyChunks = new Set(parts.filter(isModule).map((file) => resolve(file)))
  // The entry file may itself await a lazy chunk, such as a translation. So chunks import only the entry's static
  // imports, and not the entry itself.
  lazyChunks.delete(main)
  const [, { imports }] = Object.entries(metafile.inputs).find(([file]) => resolve(file) === main)
  const staticImports = imports.filter(
    ({ kind, external }) => kind === 'import-statement' && !external,
  )
  const contents = staticImports
    .map(({ original }) => `import ${JSON.stringify(original)}`)
    .join('\n')
  const sharing = entriesSharingCodeWith(metafile, messenger, main)
  return {
    name: firstLoad,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^first load$/ }, () => ({ path: main, namespace: firstLoad }))
      onLoad({ filter: /./, namespace: firstLoad }, () => ({ contents, resolveDir: dirname(main) }))
      onLoad({ filter: /\.m?js$/, namespace: 'file' }, ({ path }) => {
        if (!lazyChunks.has(path)) return undefined
        const more = sharing.has(path) ? `import ${JSON.stringify(messenger)}` : ''
        return { contents: `${readFileSync(path, 'utf8')}\nimport '${firstLoad}'\n${more}` }
      })
    },
  }
}

/** Returns the other entry files that need a chunk of `entry` which is not part of the startup. */
function entriesSharingCodeWith({ outputs }, entry, main) {
  const chunksByEntry = new Map()
  for (const { entryPoint, imports } of Object.values(outputs)) {
    const chunks = imports.filter(({ kind }) => kind === 'import-statement').map(({ path }) => path)
    if (entryPoint) chunksByEntry.set(resolve(entryPoint), chunks)
  }
  const own = chunksByEntry.get(entry).filter((chunk) => !chunksByEntry.get(main).includes(chunk))
  const isSharing = (other) =>
    other !== entry && chunksByEntry.get(other).some((chunk) => own.includes(chunk))
  return new Set([...chunksByEntry.keys()].filter(isSharing))
}
