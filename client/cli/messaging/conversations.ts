/** Conversations as a user names them: a name for two, a title or a few digits of its key for a group. */

import { brief } from '../../../proto/basics/brief.js'
import type { Conversation } from '../../library/index.js'
import { UsageError } from '../../rpc/failures.js'
import { shortKeyOf } from '../../tui/text/show-messages.js'
import { seenAs } from './titles.js'

const keyDigitsMin = 4

/** What tells a group from others. */
interface Named extends Pick<Conversation, 'key' | 'title' | 'standing'> {
  readonly successor?: string | undefined
}

/** @throws UsageError when none or several are meant */
export function groupMeant<Group extends Named>(groups: readonly Group[], asked: string): Group {
  const alike = groups.filter(({ title }) => folded(title) === folded(asked))
  const same = alike.filter(({ title }) => title === asked)
  // A stranger may call a group like one of ours, but for the letter case that somebody is used to type.
  const titled = same.some(({ standing }) => standing !== 'request') ? same : alike
  // A group that goes on in another one is meant only when nothing else is.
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

/** As people compare titles: whatever their letter case. */
function folded(title: string): string {
  return seenAs(title.normalize('NFKC')).toLowerCase()
}

function hasKey({ key }: Named, asked: string): boolean {
  return asked.length >= keyDigitsMin && key.startsWith(asked.toLowerCase())
}
