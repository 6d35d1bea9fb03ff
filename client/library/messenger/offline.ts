/**
 * Stand-ins for the mail service and the mailbox when offline. Every request fails as `unreachable`, so outgoing
 * messages wait in the home.
 */
import { ClientError } from '../../core/errors.js'
import type { Mail, Mailbox } from '../../messaging/mail/mail.js'

async function outOfReach(): Promise<never> {
  throw new ClientError('unreachable', 'No node can be reached right now.')
}

export const offlineMail: Mail = {
  addressee: outOfReach,
  remembered: () => undefined,
  post: outOfReach,
  postInOrder: outOfReach,
  stateOf: outOfReach,
  takeKeyPackages: outOfReach,
  sendDirect: outOfReach,
  address: '',
}

export const offlineMailbox: Mailbox = {
  homes: [],
  fetch: outOfReach,
  follow: outOfReach,
  ringAt: () => {},
  onChange: () => () => {},
  close: async () => {},
}
