/**
 * Renders a message with a poll or a secret vote as a card. The message's text is shown until the card's code has
 * loaded.
 */
import type { OpenPoll } from '../../../library/browser.js'
import { findPollLink } from '../links.js'
import { lazyComponent } from './lazy-component.js'
import { CollapsibleMessageText } from './message-text.js'
import type { PollCardProps } from './poll-card-props.js'

const OpenPollCard = lazyComponent(
  async () => (await import('./open-poll-card.js')).OpenPollCard,
  CollapsibleMessageText,
)
const SecretPollCard = lazyComponent(
  async () => (await import('./secret-poll-card.js')).SecretPollCard,
  CollapsibleMessageText,
)

export function PollCard(props: PollCardProps & { readonly poll: OpenPoll | undefined }) {
  const { poll, ...others } = props
  const link = findPollLink(props.text)
  if (poll !== undefined) return <OpenPollCard {...others} poll={poll} />
  return link === undefined ? null : <SecretPollCard {...others} link={link} />
}
