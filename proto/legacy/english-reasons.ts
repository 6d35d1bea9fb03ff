/**
 * Recovers a reason from its English text. Rows that 0.3.0 and earlier stored, and the refusals of their nodes, have no
 * code. Programs of that time also pass texts to `reasonOf`.
 */
import { placeholder, type Reason, reasonTemplates } from '../reasons.js'

let patterns: readonly (readonly [code: string, pattern: RegExp])[] | undefined

/** Recovers a reason from its English text. Returns undefined for a text that is not in the catalog. */
export function reasonFromEnglishText(text: string): Reason | undefined {
  patterns ??= Object.entries(reasonTemplates).map(([code, one]) => [code, templateToRegExp(one)])
  for (const [code, pattern] of patterns) {
    const match = pattern.exec(text)
    if (match !== null) return { code, ...match.groups } as Reason
  }
  return undefined
}

/** A registered name has no quotation mark, which tells apart texts that begin alike. */
const characterOf = (parameter: string): string => (parameter === 'name' ? "[^']" : '.')

function templateToRegExp(template: string): RegExp {
  const literal = template.replace(/[^\w\s{}]/g, '\\$&')
  // A parameter that occurs twice has the same value in both places.
  const source = literal.replace(placeholder, (whole, name, offset) =>
    literal.indexOf(whole) === offset ? `(?<${name}>${characterOf(name)}*?)` : `\\k<${name}>`,
  )
  return new RegExp(`^${source}$`, 's')
}
