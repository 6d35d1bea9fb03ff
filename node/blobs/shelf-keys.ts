/**
 * What stands for files and names on disk. Whoever has a file's id finds the file again, and whoever only has the disk
 * learns neither the id nor for whom it is.
 */
import { createHmac } from 'node:crypto'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

const keyBytes = 16
const fileLabel = asciiBytes('rookery file on a shelf\n')
const ownerLabel = 'rookery owner of files\n'

/** Ids are random, so nobody can find one by trying. */
export function fileKey(fileId: Uint8Array): Uint8Array {
  return sha256OfParts(fileLabel, fileId).slice(0, keyBytes)
}

/**
 * Names can be tried, so a secret of the node goes with them: its key, which may be under a passphrase.
 * @returns 16 bytes for a name, the same after each start
 */
export function ownerKeys(nodeSeed: Uint8Array): (name: string) => Uint8Array {
  const secret = createHmac('sha256', nodeSeed).update(ownerLabel).digest()
  return (name) => sha256OfParts(secret, asciiBytes(name)).slice(0, keyBytes)
}
