/** Wraps operations that only the device with the owner key can perform. */
import { ClientError } from '../../../library/browser.js'
import { words } from '../i18n/words.js'

/**
 * Runs `work`.
 * @throws Error with a translated message if the owner key is on another device.
 */
export async function byOwner<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    const isElsewhere = error instanceof ClientError && error.code === 'not-owner'
    throw isElsewhere ? new Error(words.value.devices.elsewhere, { cause: error }) : error
  }
}
