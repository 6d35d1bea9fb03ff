/** Detects names that the user is about to invite and could mistake for the names of contacts. */
import { useState } from 'preact/hooks'
import { type ContactLookup, findLookAlikeContacts } from '../../../library/browser.js'
import type { ChatListStore } from '../account/chats.js'
import { translations } from '../i18n/translations.js'

export function contactLookupFromChats(chats: ChatListStore): ContactLookup {
  return {
    contacts: () => [...chats.contacts.value.values()],
    conversation: (key) => chats.byKey.value.get(key)?.conversation,
  }
}

export interface LookAlikeWarnings {
  /** One warning for each look-alike name. */
  readonly shown: readonly string[]
  /**
   * Shows the warnings for these names. Returns true if there are none, or if all were already shown when the user
   * pressed the button.
   */
  confirmNames(names: readonly string[]): boolean
}

export function useLookAlikeWarnings(chats: ChatListStore): LookAlikeWarnings {
  const [shown, setShown] = useState<readonly string[]>([])
  const confirmNames = (names: readonly string[]) => {
    const known = contactLookupFromChats(chats)
    const found = names.flatMap((name) => {
      const [similarContact] = findLookAlikeContacts(known, name)
      return similarContact === undefined
        ? []
        : [translations.value.request.lookAlike(name, similarContact)]
    })
    setShown(found)
    return found.every((warning) => shown.includes(warning))
  }
  return { shown, confirmNames }
}
