/** Detects names that the user is about to invite and could mistake for the names of contacts. */
import { useState } from 'preact/hooks'
import { type Acquaintances, lookAlikesOf } from '../../../library/browser.js'
import type { Chats } from '../account/chats.js'
import { words } from '../i18n/words.js'

export function acquaintancesIn(chats: Chats): Acquaintances {
  return {
    contacts: () => [...chats.contacts.value.values()],
    conversation: (key) => chats.byKey.value.get(key)?.conversation,
  }
}

export interface Likenesses {
  /** One warning for each look-alike name. */
  readonly shown: readonly string[]
  /**
   * Shows the warnings for these names. Returns true if there are none, or if all were already shown when the user
   * pressed the button.
   */
  areHeeded(names: readonly string[]): boolean
}

export function useLikenesses(chats: Chats): Likenesses {
  const [shown, setShown] = useState<readonly string[]>([])
  const areHeeded = (names: readonly string[]) => {
    const known = acquaintancesIn(chats)
    const found = names.flatMap((name) => {
      const [meant] = lookAlikesOf(known, name)
      return meant === undefined ? [] : [words.value.request.lookAlike(name, meant)]
    })
    setShown(found)
    return found.every((one) => shown.includes(one))
  }
  return { shown, areHeeded }
}
