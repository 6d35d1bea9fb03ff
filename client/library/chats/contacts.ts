/** Implements `rookery.contacts`. */
import { ClientError } from '../../core/errors.js'
import { normalName } from '../../core/names/lookup.js'
import { lookAlikesOf } from '../../messaging/contacts/look-alikes.js'
import type { Contact } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Contacts } from '../rookery.js'

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function contactsOf(
  messenger: () => Promise<Messenger>,
  reading: () => Promise<Messenger>,
): Contacts {
  return {
    list: async () => (await reading()).contacts(),
    async check(text) {
      const name = normalName(text)
      return (await (await messenger()).checkContact(name)) ?? noContact(name)
    },
    lookAlikes: async (name) => lookAlikesOf(await reading(), normalName(name)),
    safetyNumber: async (name) => (await messenger()).safetyNumber(normalName(name)),
    async accept(text) {
      const name = normalName(text)
      const one = await messenger()
      contactIn(one, name)
      await one.accept(name)
      await one.acceptRequest(`@${name}`)
      return contactIn(one, name)
    },
    async block(text) {
      return (await messenger()).block(normalName(text))
    },
    async unblock(text) {
      return (await messenger()).unblock(normalName(text))
    },
    async dismiss(text) {
      const name = normalName(text)
      const one = await messenger()
      const conversation = one.conversation(`@${name}`)
      if (conversation?.standing === 'request') return one.dismissRequest(conversation.key)
      const sentence = `There is no message request from '${name}'.`
      throw new ClientError('unknown-name', sentence)
    },
  }
}

/**
 * Returns the contact with this name.
 * @throws ClientError `unknown-name`
 */
function contactIn(one: Pick<Messenger, 'contacts'>, name: string): Contact {
  return one.contacts().find((contact) => contact.name === name) ?? noContact(name)
}

function noContact(name: string): never {
  throw new ClientError('unknown-name', `'${name}' is not a contact yet.`)
}
