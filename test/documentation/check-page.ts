/** Finds broken links, missing files and invalid commands on a page of the manual. */
import { posix } from 'node:path'
import { commandFault, optionFault, scriptFault } from './check-commands.js'
import { pathFault } from './check-paths.js'
import { type Page, readPage, type TextAtLine } from './markdown.js'
import { type CommandLine, commandsIn, commandsOf } from './shell.js'

export interface Repository {
  /** All file paths, relative to the root of the repository. */
  readonly files: ReadonlySet<string>
  /** The script names in package.json. */
  readonly scripts: ReadonlySet<string>
  /**
   * Strings in the source that begin like a command but are not one. For example, `rookery order` is hashed with a
   * group's id.
   */
  readonly labels: ReadonlySet<string>
  /** Returns the text of a page. */
  readonly read: (path: string) => string
}

/**
 * Checks a page.
 * @returns One line for each fault, with the file, the line number and the problem.
 */
export async function faultsOf(path: string, repository: Repository): Promise<readonly string[]> {
  const { files, scripts, labels, read } = repository
  const page = readPage(read(path))
  const shown = page.blocks.flatMap(commandsIn)
  const isLabel = ({ text }: TextAtLine) => labels.has(text.replace(/\\n$/, ''))
  const mentioned = page.spans.filter((span) => !isLabel(span)).flatMap(commandsOf)
  const commands = [...shown, ...mentioned]
  const named = [...page.spans, ...commands.flatMap(fileRun)]
  const found: (readonly [line: number, fault: string | undefined])[] = [
    ...page.links.map(({ text, line }) => [line, linkFault(text, path, page, repository)] as const),
    ...named.map(({ text, line }) => [line, pathFault(text, path, files)] as const),
    ...commands.map((command) => [command.line, scriptFault(command, scripts)] as const),
  ]
  for (const one of shown) found.push([one.line, await commandFault(one, true)])
  for (const one of mentioned) {
    found.push([one.line, await commandFault(one, false)])
    found.push([one.line, await optionFault(one, commands)])
  }
  return found
    .flatMap(([line, fault]) => (fault === undefined ? [] : [{ line, fault }]))
    .sort((a, b) => a.line - b.line)
    .map(({ line, fault }) => `${path}:${line}: ${fault}`)
}

/** Returns the file that a command such as `node dist/test/proto/names.test.js` runs. */
function fileRun({ words: [program, file], line }: CommandLine): readonly TextAtLine[] {
  return program?.text === 'node' && file !== undefined ? [{ text: file.text, line }] : []
}

function linkFault(
  target: string,
  from: string,
  page: Page,
  { files, read }: Repository,
): string | undefined {
  if (/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(target)) return undefined
  const [file = '', anchor] = decodeURI(target).split('#')
  const path = file === '' ? from : posix.join(posix.dirname(from), file).replace(/\/$/, '')
  if (!files.has(path) && !isFolder(path, files)) return `the link ${target} leads to no file`
  if (anchor === undefined || !path.endsWith('.md')) return undefined
  const { anchors } = path === from ? page : readPage(read(path))
  return anchors.has(anchor) ? undefined : `the link ${target} leads to no heading`
}

function isFolder(path: string, files: ReadonlySet<string>): boolean {
  return path === '.' || [...files].some((file) => file.startsWith(`${path}/`))
}
