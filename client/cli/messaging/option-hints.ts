/** Points to `--file` and `--group` where an argument looks as if the user has left the option out. */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { ClientError, normalizeName } from '../../library/helpers.js'
import { quoteForShell } from '../../platform/command-line/shell-commands.js'
import { expandTilde } from '../../platform/files/folders.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { groupsWithTitle } from '../../tui/text/resolve-group.js'
import type { CommandContext } from '../command-context.js'

/** Prints a hint if the text, its first word or its last word is the path of a file. */
export function hintAtFileOption(
  { terminal, feedback }: CommandContext,
  words: readonly string[],
): void {
  const isFile = (typed: string): boolean => {
    try {
      return typed !== '-' && statSync(resolve(terminal.folder, expandTilde(typed))).isFile()
    } catch {
      return false
    }
  }
  const path = [words.join(' '), ...words.slice(0, 1), ...words.slice(-1)].find(isFile)
  if (path === undefined) return
  feedback.show(`'${path}' is taken as text. To send the file, use --file ${quoteForShell(path)}`)
}

/** Returns a hint if a person's name is also the title of a group that the user is in. */
export async function findGroupOptionHint(
  { ask }: Pick<HomeCalls, 'ask'>,
  name: string,
): Promise<string | undefined> {
  const { groups } = await ask('groups.list', {})
  const group = groupsWithTitle(groups, name).find(({ standing }) => standing === 'open')
  return (
    group &&
    `'${name}' is taken as a person's name. For your group, use --group ${quoteForShell(group.title)}`
  )
}

/**
 * Normalizes the name in a command that also takes `--group`. Many titles are not valid names.
 * @throws ClientError `invalid-name`
 */
export function normalizePeerName(typed: string): string {
  try {
    return normalizeName(typed)
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
    throw new ClientError(error.code, `${error.message} For a group, use --group.`, error.details)
  }
}
