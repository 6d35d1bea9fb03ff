/** Finds the group that the user refers to by its title or by the first digits of its key. */

import { brief } from '../../../proto/basics/brief.js'
import type { Conversation } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { shortKeyOf } from '../../tui/text/show-messages.js'
import { seenAs } from './titles.js'

const keyDigitsMin = 4

/** The fields by which a group is told apart from others. */
interface Named extends Pick<Conversation, 'key' | 'title' | 'standing'> {
  readonly successor?: string | undefined
}

/**
 * Returns the group with this title, or else the one whose key begins with these digits.
 * @throws UsageError if no group or several match
 */
export function groupMeant<Group extends Named>(groups: readonly Group[], asked: string): Group {
  const alike = groups.filter(({ title }) => folded(title) === folded(asked))
  const same = alike.filter(({ title }) => title === asked)
  // An exact match counts only if the user has accepted that group. A stranger could otherwise copy the title of one of
  // the user's groups, in the letter case that the user tends to type.
  const titled = same.some(({ standing }) => standing !== 'request') ? same : alike
  // A group that was replaced by a successor is chosen only if no current group matches.
  const current = titled.filter(({ successor }) => successor === undefined)
  const matches = current.length > 0 ? current : titled
  const found = matches.length > 0 ? matches : groups.filter((group) => hasKey(group, asked))
  const [group, ...others] = found
  if (group === undefined) {
    throw new UsageError(`No group '${brief(asked)}' found. To see all, run: rookery group list`)
  }
  if (others.length === 0) return group
  const choices = found.map(({ title, key }) => `${shortKeyOf(key)} (${title})`).join(', ')
  throw new UsageError(
    `'${brief(asked)}' matches several groups: ${choices}. Use the number of one.`,
  )
}

/** Normalises a title for a comparison that ignores letter case and invisible differences. */
function folded(title: string): string {
  return seenAs(title.normalize('NFKC')).toLowerCase()
}

function hasKey({ key }: Named, asked: string): boolean {
  return asked.length >= keyDigitsMin && key.startsWith(asked.toLowerCase())
}
