/**
 * Every export of the package is documented, and every type that its functions take or return can be imported by name.
 */
import t from 'tap'
import ts from 'typescript-5'
import { isOurs, packageTypes } from '../support/package-types.js'

const { checker, entries, exportsOf } = packageTypes()

t.test('every export has a comment', async (t) => {
  for (const { entry, source } of entries) {
    const bare = exportsOf(source).filter(
      ({ symbol }) => symbol.getDocumentationComment(checker).length === 0,
    )
    const names = bare.map(({ name }) => name)
    t.strictSame(names, [], entry)
  }
})

/** Returns the types that a declaration mentions, except those that it extends. */
function mentionedBy(symbol: ts.Symbol): ReadonlySet<ts.Symbol> {
  const found = new Set<ts.Symbol>()
  const look = (node: ts.Node) => {
    if (ts.isHeritageClause(node)) return
    const named = ts.isTypeReferenceNode(node) && checker.getSymbolAtLocation(node.typeName)
    if (named) {
      const isAlias = (named.flags & ts.SymbolFlags.Alias) !== 0
      found.add(isAlias ? checker.getAliasedSymbol(named) : named)
    }
    ts.forEachChild(node, look)
  }
  symbol.declarations?.forEach(look)
  return found
}

t.test('the parameter and result types of the library can be imported', async (t) => {
  const isOfLibrary = (symbol: ts.Symbol) =>
    symbol.declarations?.some((one) =>
      /dist\/client\/(library|messaging\/talk)\//.test(one.getSourceFile().fileName),
    )
  for (const { entry, source } of entries) {
    if (entry !== '.' && entry !== './browser') continue
    const symbols = exportsOf(source).map(({ symbol }) => symbol)
    const mentioned = symbols.filter(isOfLibrary).flatMap((one) => [...mentionedBy(one)])
    const isType = ({ flags }: ts.Symbol) => (flags & ts.SymbolFlags.TypeParameter) === 0
    const missing = mentioned.filter((one) => isType(one) && isOurs(one) && !symbols.includes(one))
    t.ok(mentioned.length > 50, `${mentioned.length} mentions`)
    t.strictSame([...new Set(missing.map(({ name }) => name))], [], entry)
  }
})
