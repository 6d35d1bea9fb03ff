/** Assembles the `Mail` interface, which sends envelopes to the mailboxes of other names. */
import type { Context } from '../../core/context.js'
import { fetchDeliveryState } from './delivery-status.js'
import { encodeDirectEnvelope } from './direct-envelope.js'
import { EnvelopeSender } from './envelope-sender.js'
import { fetchKeyPackages } from './fetch-key-packages.js'
import type { Mail } from './mail.js'
import { readCommit } from './read-commit.js'
import { createRecipientDirectory, type RecipientDirectory } from './recipient-directory.js'

/**
 * Creates the `Mail` of a client.
 * @param context The result of `contextOf(client)`.
 */
export function createMail(
  context: Context,
  recipients: RecipientDirectory = createRecipientDirectory(context),
): Mail {
  const sender = new EnvelopeSender(context, recipients)
  return {
    addressee: (name, deadline, { isFresh = false } = {}) =>
      isFresh ? recipients.findNewest(name, deadline) : recipients.find(name, deadline),
    suspensions: context.suspensions,
    remembered: recipients.remembered,
    post: (outgoing, deadline) => sender.post(outgoing, deadline),
    postInOrder: (...ordered) => sender.postInOrder(...ordered),
    readCommit: (...slot) => readCommit(context, ...slot),
    stateOf: (...outgoing) => fetchDeliveryState(context, recipients, ...outgoing),
    takeKeyPackages: (...wanted) => fetchKeyPackages(context, recipients, ...wanted),
    sendDirect: (address, outgoing) => context.sendForeign(address, encodeDirectEnvelope(outgoing)),
    get address() {
      return context.address
    },
  }
}
