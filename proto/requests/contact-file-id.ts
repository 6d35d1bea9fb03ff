/**
 * File ids by which a home node recognises the files of a name's contacts. They look random to older nodes and clients.
 * docs/protocol/messages.md, "Files".
 */
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { asciiBytes, concatBytes, equalBytes } from '../basics/bytes.js'
import { fileIdBytes } from '../limits.js'
import type { ContactToken } from './contact-tokens.js'

const label = asciiBytes('rookery file of a contact\n')
/** The rest of the id stays random, so other holders of the contact token cannot guess it. */
const tagBytes = 16

/**
 * Returns the id for a new file in the quota of `name`.
 * @param randomId `fileIdBytes` random bytes, which are the id if the sender has no token
 * @param token the newest contact token of `name` that the sender knows
 */
export function contactFileId(
  randomId: Uint8Array,
  name: string,
  token: ContactToken | undefined,
): Uint8Array {
  if (token === undefined) return randomId
  const nonce = randomId.subarray(0, fileIdBytes - tagBytes)
  const tag = hmac(sha256, token.word, concatBytes(label, asciiBytes(name), nonce))
  return concatBytes(nonce, tag.subarray(0, tagBytes))
}

/** Whether `name` has contact tokens and the id was made with none of them. */
export function isFileFromStranger(
  fileId: Uint8Array,
  name: string,
  tokens: readonly ContactToken[],
): boolean {
  const fits = (token: ContactToken) => equalBytes(contactFileId(fileId, name, token), fileId)
  return tokens.length > 0 && !tokens.some(fits)
}
