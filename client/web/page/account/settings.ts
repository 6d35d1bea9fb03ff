/** The user's settings in this browser. */
import { type Signal, signal } from '@preact/signals'
import type { TrafficMode } from '../../../library/browser.js'
import { isQuotaExceeded } from '../../../library/browser-storage.js'
import { loadPageValue, savePageValue } from './page-store.js'

export interface Settings {
  /** The language tag. If it is absent, the browser's language is used. */
  readonly language?: string
  /** `plain` notifications show a generic text. `names` notifications show the sender and the message. */
  readonly notifications: 'off' | 'plain' | 'names'
  /** True if the user has chosen `off`, so that notifications are not offered again. */
  readonly hasDeclinedNotifications?: boolean
  readonly isDirect: boolean
  /** Undefined until the user has chosen one. */
  readonly trafficMode?: TrafficMode
  /** Whether small pictures are downloaded automatically. Undefined means yes. */
  readonly downloadsPictures?: boolean
}

const settingsKey = 'settings'

export const settings: Signal<Settings> = signal({ notifications: 'off', isDirect: false })

export async function loadSettingsIntoSignal(): Promise<void> {
  settings.value = { ...settings.value, ...(await loadPageValue<Partial<Settings>>(settingsKey)) }
}

export async function updateAndSaveSettings(changed: Partial<Settings>): Promise<void> {
  settings.value = { ...settings.value, ...changed }
  await savePageValue(settingsKey, settings.value).catch((error: unknown) => {
    // If the disk is full, the settings apply until the page closes. The page shows its own warning about the disk.
    if (!isQuotaExceeded(error)) throw error
  })
}
