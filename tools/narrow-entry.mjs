// The page imports the library only through its entry point. esbuild puts every module that an entry point re-exports
// into the first load, even if only a lazy chunk uses it. This plugin gives such re-exports only to their users.
import { readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'

const namespace = 'narrow entry'
/** Matches the re-exports that the messenger does not need. A chunk that shares code with it would have to load all of it. */
const reExport =
  /^export \{([^}]*)\} from .*\/(?:picture-size|pictures|videos|push|diagnose-connection)\.js.*$/gm

/**
 * Creates the esbuild plugin.
 * @param entry the compiled entry point, whose re-exported modules must have no side effects
 */
export function narrowEntry(entry) {
  const source = readFileSync(entry, 'utf8')
  const viewFor = (importer) => {
    const words = new Set(readFileSync(importer, 'utf8').match(/\w+/g))
    const used = [...source.matchAll(reExport)]
      .filter(([, names]) => names.match(/\w+/g)?.some((name) => words.has(name)))
      .map(([statement]) => statement)
    return [`export * from ${JSON.stringify(entry)}`, ...used].join('\n')
  }
  return {
    name: namespace,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\..*\/browser\.js$/ }, ({ path, resolveDir, importer }) =>
        resolve(resolveDir, path) === entry
          ? { path: relative(dirname(entry), importer), namespace }
          : undefined,
      )
      onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: viewFor(resolve(dirname(entry), path)),
        resolveDir: dirname(entry),
      }))
      onLoad({ filter: /browser\.js$/, namespace: 'file' }, ({ path }) =>
        path === entry ? { contents: source.replace(reExport, '') } : undefined,
      )
    },
  }
}
