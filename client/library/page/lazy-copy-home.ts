/** Loads the code that copies a home on first use, because few visits to a page change the passphrase. */
import type { CopyHomeOptions } from './copy-home.js'

/**
 * Copies a home under a new key and passphrase, so that the old passphrase opens nothing in the copy. The original stays.
 * @throws HomeError `locked` (a tab has one of them open), `passphrase`, `damaged`, `exists`; the browser's error if the disk is full
 */
export async function copyHomeUnderNewKey(options: CopyHomeOptions): Promise<void> {
  return (await import('./copy-home.js')).copyHomeUnderNewKey(options)
}
