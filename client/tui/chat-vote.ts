/** The `/vote` command of the terminal chat: shows a poll whose link was sent in a message, and votes in it. */
import { withUsageErrors } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { formatOwnVote, formatPollCard, resolveChoiceIndex } from './text/poll-lines.js'

/**
 * Creates the handler of `/vote`. It takes the message with the link and the typed choice, if any, and returns the text
 * to show.
 */
export function createVoteHandler(
  ask: HomeCalls['ask'],
): (text: string, typed: string) => Promise<string> {
  /** The links of the polls that were already shown. The user must have seen the choices before voting by number. */
  const shown = new Set<string>()
  return async (text, typed) => {
    const poll = await withUsageErrors(() => ask('polls.open', { link: text }))
    const { link, isOver, own } = poll
    const canVote = !isOver && (own.state === 'none' || own.state === 'drawn')
    if (canVote && typed !== '' && shown.has(link)) {
      const voted = await ask('polls.vote', { link, choice: resolveChoiceIndex(poll, typed) })
      return formatOwnVote(voted).join('\n')
    }
    shown.add(link)
    const next =
      'To vote, type /vote and the number of a choice. You cannot change your vote later.'
    return [...formatPollCard(poll), ...(canVote ? [next] : formatOwnVote(poll))].join('\n')
  }
}
