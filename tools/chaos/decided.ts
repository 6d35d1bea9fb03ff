/** Reads a node's decided registrations from its store on disk. */
import { dataPaths } from '../../node/keys/data-directory.js'
import { openNameStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { decodeCertificate } from '../../proto/names/certificate.js'
import type { DecidedRegistration } from './ledger.js'

/**
 * Returns the registrations in a node's store. The store can be read while the node runs.
 * @param directory the node's data directory
 */
export function readDecidedRegistrations(directory: string): DecidedRegistration[] {
  const store = openNameStore(dataPaths(directory).store, { readonly: true })
  try {
    return [...store.certificates()].map((bytes) => {
      const { name, sequence, id } = decodeCertificate(bytes).registration
      return { name, sequence, id: bytesToHex(id) }
    })
  } finally {
    store.close()
  }
}
