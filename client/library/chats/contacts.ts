/** Implements `rookery.contacts`. */

import { ClientError } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import { findLookAlikeContacts } from '../../messaging/contacts/look-alikes.js'
import type { Contact } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Contacts } from '../interface/contacts.js'
import type { ActiveName } from '../messenger/active-name.js'
import { withMessengerWithin } from '../messenger/call-limits.js'
import type { MessageSender } from './message-sender.js'

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function createContactsApi(
  messenger: () => Promise<Messenger>,
  readOnlyMessenger: () => Promise<Messenger>,
  sending: { readonly activeName: ActiveName; readonly sender: MessageSender },
): Contacts {
  const loadReports = () => import('./abuse-reports.js')
  return {
    list: async () => (await readOnlyMessenger()).contacts(),
    async check(text, call = {}) {
      const name = normalizeName(text)
      const contact = await withMessengerWithin(messenger, call, (opened) =>
        opened.checkContact(name, call.timeoutMs),
      )
      return contact ?? throwUnknownContact(name)
    },
    lookAlikes: async (name) =>
      findLookAlikeContacts(await readOnlyMessenger(), normalizeName(name)),
    safetyNumber: async (name) => (await messenger()).safetyNumber(normalizeName(name)),
    async accept(text) {
      const name = normalizeName(text)
      const activeMessenger = await messenger()
      requireContact(activeMessenger, name)
      await activeMessenger.accept(name)
      await activeMessenger.acceptRequest(`@${name}`)
      return requireContact(activeMessenger, name)
    },
    async block(text) {
      return (await messenger()).block(normalizeName(text))
    },
    async unblock(text) {
      return (await messenger()).unblock(normalizeName(text))
    },
    reportRecipient: async (call = {}) =>
      (await loadReports()).askForReportRecipient(sending.activeName, call),
    report: async (name, to, options = {}) =>
      (await loadReports()).sendAbuseReport(sending, name, to, options),
    async dismiss(text) {
      const name = normalizeName(text)
      const activeMessenger = await messenger()
      const conversation = activeMessenger.conversation(`@${name}`)
      if (conversation?.standing === 'request')
        return activeMessenger.dismissRequest(conversation.key)
      const errorMessage = `There is no message request from '${name}'.`
      throw new ClientError('unknown-name', errorMessage)
    },
  }
}

/**
 * Returns the contact with this name.
 * @throws ClientError `unknown-name`
 */
function requireContact(activeMessenger: Pick<Messenger, 'contacts'>, name: string): Contact {
  return (
    activeMessenger.contacts().find((contact) => contact.name === name) ?? throwUnknownContact(name)
  )
}

function throwUnknownContact(name: string): never {
  throw new ClientError('unknown-name', `'${name}' is not a contact yet.`)
}
