/** Assembles the `Mail` interface, which sends envelopes to the mailboxes of other names. */
import type { Context } from '../../core/context.js'
import { type Addressees, createAddressees } from './addressees.js'
import { stateOf } from './delivery-status.js'
import { encodeDirectLetter } from './direct-letter.js'
import { takeKeyPackages } from './fetch-key-packages.js'
import type { Mail } from './mail.js'
import { LetterSender } from './send-letters.js'

/**
 * Creates the `Mail` of a client.
 * @param context The result of `contextOf(client)`.
 */
export function createMail(
  context: Context,
  addressees: Addressees = createAddressees(context),
): Mail {
  const sender = new LetterSender(context, addressees)
  return {
    addressee: (name, deadline, { isFresh = false } = {}) =>
      isFresh ? addressees.findNewest(name, deadline) : addressees.find(name, deadline),
    remembered: addressees.remembered,
    post: (letter, deadline) => sender.post(letter, deadline),
    postInOrder: (...ordered) => sender.postInOrder(...ordered),
    stateOf: (...letter) => stateOf(context, addressees, ...letter),
    takeKeyPackages: (...wanted) => takeKeyPackages(context, addressees, ...wanted),
    sendDirect: (address, letter) => context.sendForeign(address, encodeDirectLetter(letter)),
    get address() {
      return context.address
    },
  }
}
