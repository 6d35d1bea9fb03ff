/**
 * Everything that programs could import from released versions still exists: exported names, their members, and the options
 * of functions. test/fixtures/imports-cc07c4f.txt has a line for each, and includes all that earlier versions offered.
 */
import { readFileSync } from 'node:fs'
import t from 'tap'
import ts from 'typescript-5'
import { isOurs, packageTypes } from '../support/package-types.js'
import { repositoryFile } from '../support/vectors.js'

/** Returns the name of a symbol without the number that the compiler assigns in order of discovery. */
const nameOf = ({ name }: ts.Symbol): string => name.replace(/^__@(\w+)@\d+$/, '[$1]')

/** Returns everything that the package offers, as lines such as `. openRookery(home)` and `. Rookery.send`. */
function offered(): ReadonlySet<string> {
  const { checker, entries, exportsOf } = packageTypes()
  const found = new Set<string>()
  for (const { entry, source } of entries) {
    for (const { name: shown, symbol } of exportsOf(source)) {
      const name = `${entry} ${shown}`
      found.add(name)
      if (symbol.flags & ts.SymbolFlags.Type) {
        const members = checker.getDeclaredTypeOfSymbol(symbol).getProperties()
        for (const member of members.filter(isOurs)) found.add(`${name}.${nameOf(member)}`)
      }
      if (symbol.valueDeclaration === undefined) continue
      for (const signature of checker
        .getTypeOfSymbolAtLocation(symbol, source)
        .getCallSignatures()) {
        for (const parameter of signature.getParameters()) {
          const options = checker.getTypeOfSymbolAtLocation(parameter, source).getProperties()
          for (const option of options.filter(isOurs)) found.add(`${name}(${nameOf(option)})`)
        }
      }
    }
  }
  return found
}

t.test('everything that cc07c4f exported can still be imported', async (t) => {
  const list = readFileSync(repositoryFile('test/fixtures/imports-cc07c4f.txt'), 'utf8')
  const before = list.trim().split('\n')
  const now = offered()
  t.equal(before.length, 3_037, 'the list is complete')
  t.strictSame(
    before.filter((one) => !now.has(one)),
    [],
    'none is missing',
  )
})
