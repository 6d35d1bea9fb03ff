/** What the user has chosen in this browser. */
import { type Signal, signal } from '@preact/signals'
import type { TrafficMode } from '../../../library/browser.js'
import { isNoRoom } from '../../../library/browser-storage.js'
import { loadFact, saveFact } from './page-facts.js'

export interface Settings {
  /** undefined: that of the browser. */
  readonly language?: string
  /** names: with who wrote, and what. */
  readonly notifications: 'off' | 'plain' | 'names'
  readonly isDirect: boolean
  /** Undefined until the user has chosen one. */
  readonly trafficMode?: TrafficMode
}

const fact = 'settings'

export const settings: Signal<Settings> = signal({ notifications: 'off', isDirect: false })

export async function loadSettings(): Promise<void> {
  settings.value = { ...settings.value, ...(await loadFact<Partial<Settings>>(fact)) }
}

export async function changeSettings(changed: Partial<Settings>): Promise<void> {
  settings.value = { ...settings.value, ...changed }
  await saveFact(fact, settings.value).catch((error: unknown) => {
    // They hold until the page ends, which says itself that the disk is full.
    if (!isNoRoom(error)) throw error
  })
}
