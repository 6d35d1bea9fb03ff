/** What client and node agree on in a Hello. Frames begin with `protocolVersion` in all of them. */
import { protocolVersion } from './framing.js'

/** The node has a shelf for files. */
export const shelfVersion = 2
/** It also knows how sleeping pages are rung. */
export const ringVersion = 3
/** The same of one that keeps room for contacts. */
export const contactWordsVersion = 4
/** The same of one that takes part in polls. */
export const pollVersion = 5
/** The node also signs tickets with its share of an absent member's key. */
export const keySharesVersion = 6
/** What a client offers. */
export const helloVersions: readonly number[] = [
  protocolVersion,
  shelfVersion,
  ringVersion,
  contactWordsVersion,
  pollVersion,
  keySharesVersion,
]
