/** Generates docs/library-reference.md from the exports of the library and their comments in the source. */
import ts from 'typescript-5'
import { isOurs, type PackageTypes, packageTypes } from './package-types.js'
import { repositoryFile } from './vectors.js'

export const referenceFile = repositoryFile('docs/library-reference.md')

interface Export {
  readonly name: string
  readonly symbol: ts.Symbol
}

const head = `# Library reference

All that the [library](library.md) exports, as the comments in its source explain it. Your editor shows the same. \`?\` marks what may be left out.
This page is made by \`node dist/test/support/make-library-reference.js\`.`

export function makeLibraryReference(types: PackageTypes = packageTypes()): string {
  const exportsOf = (entry: string) => {
    const found = types.entries.find((one) => one.entry === entry)
    if (found === undefined) throw new Error(`The package has no entry ${entry}`)
    return types.exportsOf(found.source).filter(({ symbol }) => isOurs(symbol))
  }
  const [inNode, inPages] = [exportsOf('.'), exportsOf('./browser')]
  const inHelpers = exportsOf('./helpers')
  const isIn = (all: readonly Export[]) => (one: Export) =>
    all.some(({ name, symbol }) => name === one.name && symbol === one.symbol)
  const inBoth = inNode.filter(isIn(inPages))
  const sections = [
    ['`rookery` and `rookery/browser`', inBoth],
    ['`rookery`', inNode.filter((one) => !isIn(inBoth)(one))],
    ['`rookery/helpers` and `rookery/browser`', inHelpers.filter(isIn(inPages))],
    ['`rookery/browser`', inPages.filter((one) => !isIn(inBoth)(one))],
    ['`rookery/helpers`', inHelpers],
    ['`rookery/names`', exportsOf('./names')],
    ['`rookery/home`', exportsOf('./home')],
    ['`rookery/browser/storage`', exportsOf('./browser/storage')],
    ['`rookery/testing`', exportsOf('./testing')],
    ['`rookery/node`', exportsOf('./node')],
  ] as const
  const shown = new Set<ts.Symbol>()
  const texts = sections.map(([title, all]) => {
    const isNew = ({ symbol }: Export) => !shown.has(symbol)
    const news = all.filter(isNew).sort(byKindAndName)
    for (const { symbol } of news) shown.add(symbol)
    return [`## ${title}`, ...news.map((one) => exportText(one, types.checker))].join('\n\n')
  })
  return `${[head, ...texts].join('\n\n')}\n`
}

/** Orders the exports: the main entry points first, then other values, and then types. */
function byKindAndName(one: Export, other: Export): number {
  const rank = ({ name, symbol }: Export) => {
    if (['openRookery', 'Rookery'].includes(name)) return 0
    return (symbol.flags & ts.SymbolFlags.Value) === 0 ? 2 : 1
  }
  return rank(one) - rank(other) || (one.name < other.name ? -1 : 1)
}

function exportText({ name, symbol }: Export, checker: ts.TypeChecker): string {
  const [declaration] = symbol.declarations ?? []
  if (declaration === undefined) throw new Error(`${name} is declared nowhere`)
  const text = [commentText(symbol, checker), heritageText(declaration)].join(' ').trim()
  const members = membersOf(declaration)
  const said = members === undefined ? [codeBlock(declaration)] : memberLines(members, checker)
  return [`### ${name}`, text, ...said].filter((one) => one !== '').join('\n\n')
}

/**
 * Returns the public members of an interface or class. Undefined for any other declaration, which is shown as it is
 * written.
 */
function membersOf(declaration: ts.Declaration): readonly ts.Declaration[] | undefined {
  if (!ts.isInterfaceDeclaration(declaration) && !ts.isClassDeclaration(declaration))
    return undefined
  return declaration.members.filter((one) => {
    const isPrivate = ts.canHaveModifiers(one) && one.modifiers?.some(isPrivateWord)
    return !isPrivate && !(one.name !== undefined && ts.isPrivateIdentifier(one.name))
  })
}

function heritageText(declaration: ts.Declaration): string {
  if (!ts.isInterfaceDeclaration(declaration)) return ''
  const others = (declaration.heritageClauses ?? []).flatMap(({ types }) => types)
  if (others.length === 0) return ''
  const names = others.map((one) => `\`${one.getText().replace(/\s+/g, ' ')}\``)
  return `It also has what ${names.join(' and ')} ${names.length === 1 ? 'has' : 'have'}.`
}

function isPrivateWord({ kind }: ts.ModifierLike): boolean {
  return kind === ts.SyntaxKind.PrivateKeyword
}

function memberLines(members: readonly ts.Declaration[], checker: ts.TypeChecker): string[] {
  const lines = members.map((one) => {
    const symbol = 'symbol' in one ? (one.symbol as ts.Symbol | undefined) : undefined
    const text = symbol === undefined ? '' : commentText(symbol, checker)
    return `- \`${signature(one)}\`${text === '' ? '' : `: ${text}`}`
  })
  return lines.length === 0 ? [] : [lines.join('\n')]
}

/** Returns a declaration on one line, without comments and without modifiers that do not matter to its users. */
function signature(declaration: ts.Declaration): string {
  return declaration
    .getText()
    .replace(/\/\*\*[\s\S]*?\*\/\s*/g, '')
    .replace(/\s+/g, ' ')
    .replace(/\b(export|declare|readonly) (?=[\w[])/g, '')
    .replace(/;( ?\})?$/, (end) => end.replace(';', ''))
}

function codeBlock(declaration: ts.Declaration): string {
  const whole = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration
  const text = whole.getText().replace(/^export (declare )?/, '')
  return `\`\`\`ts\n${text}\n\`\`\``
}

/** Returns the doc comment of a symbol, with its tags, as one paragraph. */
function commentText(symbol: ts.Symbol, checker: ts.TypeChecker): string {
  const tags = symbol
    .getJsDocTags(checker)
    .map(({ name, text }) => tagText(name, ts.displayPartsToString(text)))
  const whole = [ts.displayPartsToString(symbol.getDocumentationComment(checker)), ...tags]
  const sentences = whole.map((one) => one.replace(/\s+/g, ' ').trim()).filter((one) => one !== '')
  return sentences.map((one) => (/[.:!?]$/.test(one) ? one : `${one}.`)).join(' ')
}

/** Returns a tag of a doc comment as a sentence. @throws Error for a tag that the reference cannot show */
export function tagText(name: string, text: string): string {
  if (name === 'param') return text.replace(/^\S+/, (parameter) => `\`${parameter}\``)
  if (name === 'returns') return `Returns ${text}`
  if (name === 'throws') return `Throws ${text}`
  if (name === 'deprecated') return `**Deprecated.** ${text}`.replace(/\.\*\* $/, '**')
  throw new Error(`The library reference cannot show the tag @${name}`)
}
