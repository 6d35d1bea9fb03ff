/** Finds assertions that accept wrong values, and other calls that make a test unreliable. */
import ts from 'typescript-5'

const useMatches = 'accepts extra list items: use matches() of support/matches.ts'

const refusedMethods: ReadonlyMap<string, string> = new Map([
  ['same', 'treats 0 as false: use t.strictSame'],
  ['pass', 'cannot fail'],
  ['setTimeout', 'disagrees with the test runner, which has the only time limit'],
  ...['has', 'hasStrict', 'matchOnly', 'matchStrict', 'matchOnlyStrict', 'resolveMatch'].map(
    (name) => [name, useMatches] as const,
  ),
])

/** Returns `LINE: reason` for each refused call in a test's source. */
export function looseAssertions(source: string): string[] {
  const file = ts.createSourceFile('test.ts', source, ts.ScriptTarget.Latest, true)
  const found: string[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
      const { expression: receiver, name } = node.expression
      const reason = ts.isIdentifier(receiver) && faultOf(receiver.text, name.text, node, file)
      if (reason) {
        const { line } = file.getLineAndCharacterOfPosition(node.getStart(file))
        found.push(`${line + 1}: ${node.expression.getText(file)} ${reason}`)
      }
    }
    ts.forEachChild(node, visit)
  }
  visit(file)
  return found
}

function faultOf(
  receiver: string,
  method: string,
  call: ts.CallExpression,
  file: ts.SourceFile,
): string | undefined {
  const second = call.arguments[1]
  const secondText = second?.getText(file) ?? ''
  if (receiver === 'fc' && method === 'assert') {
    // Nobody would see the failure of a property that is not awaited.
    const outer = ts.isCallExpression(call.parent) ? call.parent : call
    if (!ts.isAwaitExpression(outer.parent)) return 'needs an await'
    return /\bseed\b/.test(secondText) ? undefined : 'needs a fixed seed'
  }
  if (receiver !== 't') return undefined
  if (method === 'match') return /^(\/|new RegExp\()/.test(secondText) ? undefined : useMatches
  if (method === 'test' && /^\{.*\btimeout:/s.test(secondText))
    return refusedMethods.get('setTimeout')
  if (method === 'throws' || method === 'rejects') {
    return second !== undefined && hasList(second) ? useMatches : undefined
  }
  return refusedMethods.get(method)
}

/** Whether a pattern has a list literal as the value of a property, at any depth. */
function hasList(pattern: ts.Expression): boolean {
  if (!ts.isObjectLiteralExpression(pattern)) return ts.isArrayLiteralExpression(pattern)
  return pattern.properties.some((one) => ts.isPropertyAssignment(one) && hasList(one.initializer))
}
