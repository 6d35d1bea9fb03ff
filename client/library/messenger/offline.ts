/**
 * Stand-ins for the mail service and the mailbox when offline. Every request fails as `unreachable`, so outgoing
 * messages wait in the home.
 */
import { ClientError } from '../../core/errors.js'
import type { Mail, Mailbox } from '../../messaging/mail/mail.js'

async function throwUnreachable(): Promise<never> {
  throw new ClientError('unreachable', 'No node can be reached right now.')
}

export const offlineMail: Mail = {
  addressee: throwUnreachable,
  remembered: () => undefined,
  post: throwUnreachable,
  postInOrder: throwUnreachable,
  stateOf: throwUnreachable,
  takeKeyPackages: throwUnreachable,
  sendDirect: throwUnreachable,
  address: '',
}

export const offlineMailbox: Mailbox = {
  homes: [],
  fetch: throwUnreachable,
  follow: throwUnreachable,
  ringAt: () => {},
  onChange: () => () => {},
  close: async () => {},
}
