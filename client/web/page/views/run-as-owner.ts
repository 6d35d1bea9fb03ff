/** Wraps operations that only the device with the owner key can perform. */

import { ClientError } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'

/**
 * Runs `work`.
 * @throws Error with a translated message if the owner key is on another device.
 */
export async function runAsOwner<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    const isNotOwner = error instanceof ClientError && error.code === 'not-owner'
    throw isNotOwner
      ? new Error(deviceTranslations.value.devices.elsewhere, { cause: error })
      : error
  }
}
