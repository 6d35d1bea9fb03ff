/** Reads from the type declarations what programs can import from the package. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import ts from 'typescript-5'
import { repositoryFile } from './vectors.js'

const pathOf = (path: string) => fileURLToPath(repositoryFile(path))

export interface PackageTypes {
  readonly checker: ts.TypeChecker
  /** The declaration file of each entry in the `exports` of package.json: `.`, `./browser` and so on. */
  readonly entries: readonly { readonly entry: string; readonly source: ts.SourceFile }[]
  /** Returns everything that an entry exports, with the exported names. */
  exportsOf(source: ts.SourceFile): readonly { readonly name: string; readonly symbol: ts.Symbol }[]
}

export function packageTypes(): PackageTypes {
  const { exports } = JSON.parse(readFileSync(pathOf('package.json'), 'utf8')) as {
    readonly exports: Readonly<Record<string, string | { readonly types: string }>>
  }
  const files = Object.entries(exports).flatMap(([entry, found]) =>
    typeof found === 'string' ? [] : [{ entry, file: pathOf(found.types) }],
  )
  const program = ts.createProgram(
    files.map(({ file }) => file),
    {
      module: ts.ModuleKind.NodeNext,
      moduleResolution: ts.ModuleResolutionKind.NodeNext,
      target: ts.ScriptTarget.ES2022,
      lib: ['lib.es2023.d.ts', 'lib.dom.d.ts'],
      skipLibCheck: true,
      strict: true,
    },
  )
  const checker = program.getTypeChecker()
  return {
    checker,
    entries: files.map(({ entry, file }) => {
      const source = program.getSourceFile(file)
      if (source === undefined) throw new Error(`${entry} has no types`)
      return { entry, source }
    }),
    exportsOf(source) {
      const module = checker.getSymbolAtLocation(source)
      if (module === undefined) throw new Error(`${source.fileName} exports nothing`)
      return checker.getExportsOfModule(module).map((shown) => {
        const isAlias = (shown.flags & ts.SymbolFlags.Alias) !== 0
        return { name: shown.name, symbol: isAlias ? checker.getAliasedSymbol(shown) : shown }
      })
    },
  }
}

/** Whether a symbol is declared in this project, unlike built-in members such as those of a string. */
export function isOurs(symbol: ts.Symbol): boolean {
  return (symbol.declarations ?? []).some((one) => {
    const { fileName } = one.getSourceFile()
    return fileName.includes('/dist/') && !fileName.includes('/node_modules/')
  })
}
