/**
 * Renders a message with a poll or a secret vote as a card. The message's text is shown until the card's code has
 * loaded.
 */
import type { RefObject } from 'preact'
import type { OpenPoll } from '../../../messaging/conversations/open-poll.js'
import type { Message } from '../../../messaging/events.js'
import { pollLinkIn } from '../links.js'
import { later } from './later.js'
import { MessageText } from './message-text.js'
import type { MessageActions } from './use-message-actions.js'

const OpenPollCard = later(
  async () => (await import('./open-poll-card.js')).OpenPollCard,
  MessageText,
)
const SecretPollCard = later(
  async () => (await import('./secret-poll-card.js')).SecretPollCard,
  MessageText,
)

export interface PollCardProps {
  readonly message: Message
  readonly text: string
  readonly ownName: string
  /** Whether the user has accepted this conversation, and so can react and vote. */
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}

export function PollCard(props: PollCardProps & { readonly poll: OpenPoll | undefined }) {
  const { poll, ...others } = props
  const link = pollLinkIn(props.text)
  if (poll !== undefined) return <OpenPollCard {...others} poll={poll} />
  return link === undefined ? null : <SecretPollCard {...others} link={link} />
}
