/** A path that was typed or dropped into a chat, where no shell reads it. */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { expandedPath } from '../../platform/files/folders.js'

export interface TypedPath {
  /** Whole. */
  readonly path: string
  /** What was typed after it. */
  readonly text: string
}

/** Terminals quote what is dropped on them, or put a backslash before each space. */
const first = /^(?:'([^']*)'|"([^"]*)"|((?:\\.|[^\s\\])+))\s*/s

/** @param folder where paths begin that are not whole */
export function typedPath(typed: string, folder: string): TypedPath {
  const pathOf = (name: string) => resolve(folder, expandedPath(name))
  // Names with spaces need no quotes when there is such a file, and Windows writes backslashes in paths.
  const whole = pathOf(typed)
  if (statSync(whole, { throwIfNoEntry: false }) !== undefined) return { path: whole, text: '' }
  const [begin = '', single, double, plain = ''] = first.exec(typed) ?? []
  const name = single ?? double ?? plain.replace(/\\(.)/gs, '$1')
  return { path: pathOf(name), text: typed.slice(begin.length) }
}
