/** Determines the delivery state of a message from this node's mailboxes and its relay. */
import type { DeliveryState } from '../../proto/requests/messages.js'
import type { Mailboxes } from '../mailboxes/mailboxes.js'
import type { RelayPort } from '../relay/relay-port.js'

export interface DeliveryStateSources {
  readonly mailboxes: Pick<Mailboxes, 'stateOf'>
  readonly relay: Pick<RelayPort, 'stateOf'>
}

/** Returns the delivery state of a message. A wrong receipt key gives `unknown`, just as an unknown message does. */
export function lookUpDeliveryState(
  { mailboxes, relay }: DeliveryStateSources,
  recipient: string,
  messageId: Uint8Array,
  receiptKey: Uint8Array,
): DeliveryState {
  const mailboxState = mailboxes.stateOf(recipient, messageId, receiptKey)
  const relayState = relay.stateOf(recipient, messageId, receiptKey)
  // A name may have moved away and back. If a device fetched the message before that, it still counts as fetched.
  return mailboxState === 'unknown' || relayState === 'fetched' ? relayState : mailboxState
}
