/**
 * Derives the database keys that replace file ids and names on disk. A client with a file's id can find the file, but
 * the disk alone reveals neither the id nor the recipient.
 */
import { createHmac } from 'node:crypto'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

const keyBytes = 16
const fileLabel = asciiBytes('rookery file on a shelf\n')
const ownerLabel = 'rookery owner of files\n'

/** Returns the database key for a file id. A plain hash is enough, because ids are random and cannot be guessed. */
export function databaseKeyOfFileId(fileId: Uint8Array): Uint8Array {
  return sha256OfParts(fileLabel, fileId).slice(0, keyBytes)
}

/**
 * Creates a function that maps a name to a 16-byte database key, which is the same after every restart. Names can be
 * guessed, so the hash includes a secret derived from the node key, which may be protected by a passphrase.
 */
export function createOwnerKeyDeriver(nodeSeed: Uint8Array): (name: string) => Uint8Array {
  const secret = createHmac('sha256', nodeSeed).update(ownerLabel).digest()
  return (name) => sha256OfParts(secret, asciiBytes(name)).slice(0, keyBytes)
}
