/** Loads the code for typed keys on first use, because most runs change no name. */
import type { withTypedKeys } from './paper-key.js'

/** Runs a change of a name with the stored keys and those of the options. See `withTypedKeys`. */
export const asOwner: typeof withTypedKeys = async (owner, options, work) =>
  (await import('./paper-key.js')).withTypedKeys(owner, options, work)
