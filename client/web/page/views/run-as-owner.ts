/** Wraps operations that need the owner key. */

import { useEffect, useState } from 'preact/hooks'
import { ClientError, type OwnerKeyLocation, type WordsOptions } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { paperKeyTranslations } from '../i18n/paper-key-translations.js'
import { askForWords } from './paper-key-dialogs.js'

/**
 * Runs `work`, and repeats it with the user's 24 words while it lacks an owner key.
 * @param words The phrases that the user has entered so far.
 * @throws Error with a translated message if the user enters none.
 */
export async function runAsOwner<Result>(
  work: (options: WordsOptions) => Promise<Result>,
  words: readonly string[] = [],
): Promise<Result> {
  try {
    return await work({ words })
  } catch (cause) {
    if (!(cause instanceof ClientError && cause.code === 'not-owner')) throw cause
    const typed = await askForWords({ isRepeated: words.length > 0 })
    if (typed !== undefined) return runAsOwner(work, [...words, typed])
    const { elsewhere } = deviceTranslations.value.devices
    throw new Error(cause.details.isOnPaper ? paperKeyTranslations.value.needsWords : elsewhere, {
      cause,
    })
  }
}

/**
 * Returns where the owner key is kept, or undefined while that loads.
 * @param task The location is read again whenever this task starts or ends.
 */
export function useOwnerKeyLocation(
  account: Account,
  { isRunning }: { readonly isRunning: boolean },
): OwnerKeyLocation | undefined {
  const [location, setLocation] = useState<OwnerKeyLocation | undefined>(undefined)
  useEffect(() => {
    // This fails only without a name or while the Rookery is replaced, and the next turn reads it again.
    account
      .rookery()
      .then((rookery) => rookery.ownerKeyLocation())
      .then(setLocation, () => {})
  }, [account, account.turn.value, isRunning])
  return location
}
