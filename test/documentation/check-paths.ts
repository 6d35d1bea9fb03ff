/** Checks that the files that a page names exist. */
import { posix } from 'node:path'

/** Matches the names of source files, but not of files that users create, such as `genesis.json`. */
const sourceFile = /\.(ts|proto|md|sh)$/

/**
 * Returns the problem with a path on a page, if any.
 * @param text The content of a code span. Text that is not a path is accepted.
 * @param from The path of the page.
 * @param files All files of the repository, relative to its root.
 */
export function pathFault(
  text: string,
  from: string,
  files: ReadonlySet<string>,
): string | undefined {
  if (!/^(\.{1,2}\/)*[\w.*-]+(\/[\w.*-]+)*\/?$/.test(text)) return undefined
  const path = sourceOf(text.replace(/^\.\//, '').replace(/\/$/, ''))
  const [first = '', ...others] = path.split('/')
  const isWhole = others.length > 0 && matches(first, files)
  if (!isWhole && !sourceFile.test(path)) return undefined
  const folder = posix.dirname(from)
  const places = [path, `${path}.ts`, posix.join(folder, path), posix.join(folder, '**', path)]
  // A page of the manual may name a file without its folder, after it has mentioned that folder.
  if (!isWhole && !isOfFolder(from)) places.push(`**/${path}`)
  return places.some((place) => matches(place, files)) ? undefined : `there is no file ${text}`
}

/** Whether a page is the README of the folder that contains it. */
function isOfFolder(page: string): boolean {
  return page.endsWith('/README.md') && !page.startsWith('docs/')
}

/** Maps a compiled file to its source, such as `dist/client/x.js` to `client/x.ts`. */
function sourceOf(path: string): string {
  return path.startsWith('dist/') ? path.slice('dist/'.length).replace(/\.js$/, '.ts') : path
}

/**
 * Whether a file, or a folder with files, has this path. One star matches part of a name, and two stars match any
 * folders.
 */
function matches(path: string, files: ReadonlySet<string>): boolean {
  if (files.has(path)) return true
  const escaped = path.replace(/[.+?^${}()|[\]\\]/g, '\\$&')
  const parts = escaped.split('**/').map((part) => part.replaceAll('*', '[^/]*'))
  const pattern = new RegExp(`^${parts.join('(?:.*/)?')}(/|$)`)
  return [...files].some((file) => pattern.test(file))
}
