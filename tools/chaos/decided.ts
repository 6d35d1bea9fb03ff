/** Reads a node's decided registrations from its store on disk. */
import { dataPaths } from '../../node/keys/data-directory.js'
import { openStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { decodeCertificate } from '../../proto/names/certificate.js'
import type { Decided } from './ledger.js'

/**
 * Returns the registrations in a node's store. The store can be read while the node runs.
 * @param directory the node's data directory
 */
export function readDecidedRegistrations(directory: string): Decided[] {
  const store = openStore(dataPaths(directory).store, { readonly: true })
  try {
    return [...store.certificates()].map((bytes) => {
      const { name, sequence, id } = decodeCertificate(bytes).registration
      return { name, sequence, id: bytesToHex(id) }
    })
  } finally {
    store.close()
  }
}
