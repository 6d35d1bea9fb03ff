import { createContactsApi } from '../../client/library/chats/contacts.js'
import type { Contacts } from '../../client/library/interface/contacts.js'
import type { Messenger } from '../../client/messaging/messenger.js'

/** Returns `rookery.contacts` for a bare messenger. Abuse reports fail, because they need a whole Rookery. */
export function contactsOf(messenger: Messenger): Contacts {
  const open = async () => messenger
  return createContactsApi(open, open, {
    get activeName(): never {
      throw new Error('This test has no active name.')
    },
    get sender(): never {
      throw new Error('This test has no message sender.')
    },
  })
}
