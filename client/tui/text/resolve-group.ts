/** Finds the group that the user refers to by its title or by the first digits of its key. */

import { truncateMiddle } from '../../../proto/basics/truncate.js'
import type { Conversation } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { shortKeyOf } from './format-messages.js'
import { visualSkeletonOf } from './titles.js'

const keyDigitsMin = 4

/** The fields by which a group is told apart from others. */
interface GroupIdentity extends Pick<Conversation, 'key' | 'title' | 'standing'> {
  readonly successor?: string | undefined
}

/**
 * Returns the group with this title, or else the one whose key begins with these digits.
 * @throws UsageError if no group or several match
 */
export function resolveGroup<Group extends GroupIdentity>(
  groups: readonly Group[],
  input: string,
): Group {
  const alike = groupsWithTitle(groups, input)
  const same = alike.filter(({ title }) => title === input)
  // An exact match counts only if the user has accepted that group. A stranger could otherwise copy the title of one of
  // the user's groups, in the letter case that the user tends to type.
  const titled = same.some(({ standing }) => standing !== 'request') ? same : alike
  // A group that was replaced by a successor is chosen only if no current group matches.
  const current = titled.filter(({ successor }) => successor === undefined)
  const matches = current.length > 0 ? current : titled
  const found =
    matches.length > 0 ? matches : groups.filter((group) => matchesKeyPrefix(group, input))
  const [group, ...others] = found
  if (group === undefined) {
    throw new UsageError(
      `No group '${truncateMiddle(input)}' found. To see all, run: rookery group list`,
    )
  }
  if (others.length === 0) return group
  const choices = found.map(({ title, key }) => `${shortKeyOf(key)} (${title})`).join(', ')
  throw new UsageError(
    `'${truncateMiddle(input)}' matches several groups: ${choices}. Use the number of one.`,
  )
}

export function groupsWithTitle<Group extends GroupIdentity>(
  groups: readonly Group[],
  input: string,
): Group[] {
  const wanted = normalizeTitleForComparison(input)
  return groups.filter(({ title }) => normalizeTitleForComparison(title) === wanted)
}

/** Normalizes a title for a comparison that ignores letter case and invisible differences. */
function normalizeTitleForComparison(title: string): string {
  return visualSkeletonOf(title.normalize('NFKC')).toLowerCase()
}

function matchesKeyPrefix({ key }: GroupIdentity, input: string): boolean {
  return input.length >= keyDigitsMin && key.startsWith(input.toLowerCase())
}
