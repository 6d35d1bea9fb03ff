/**
 * Tracks which home database in this browser belongs to a federation. Restoring a backup or setting a passphrase
 * switches to a new one.
 */
import { loadPageValue } from './page-store.js'

/**
 * Returns the page store key that holds the name of a federation's current home.
 * @param federation The short form of the federation's id.
 */
export const currentHomeKey = (federation: string) => `home ${federation}`

/** Returns the name of the initial home database, which is used until a backup is restored or a passphrase is set. */
export const firstHomeName = (federation: string) => `chat-${federation}`

export async function loadCurrentHomeName(federation: string): Promise<string> {
  return (await loadPageValue<string>(currentHomeKey(federation))) ?? firstHomeName(federation)
}

/** Returns a name for a new home database that no other home has had. */
export function newHomeName(federation: string): string {
  return `${firstHomeName(federation)}-${Date.now().toString(36)}`
}
