/** Creates certified names as members decide them under load: in batches of 48 votes, with real signatures. */

import { emptyWrites } from '../../cluster/ports.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { lockDirectoryAndOpenStores } from '../../node/open-stores.js'
import { defaultSettings } from '../../node/settings.js'
import { ShutdownSequence } from '../../node/shutdown.js'
import { openNameStore } from '../../node/store/store.js'
import { signBatch } from '../../proto/decisions/votes.js'
import { encodeCertificate, precommitVoteOf } from '../../proto/names/certificate.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { makeSignedNameClaims } from './claims.js'

const batchSize = 48

export interface SignedNames {
  /** Adds `count` more names to the store at this path. */
  fill(store: string, count: number): void
  /** Records the last batch number in a member's store, as if the member had cast the generated votes itself. */
  own(member: number, store: string): void
  /** The encoded size of one certificate. */
  readonly certificateBytes: number
}

/**
 * Loads the members' voting keys, and returns a generator of signed names. The members' stores are closed again before
 * it returns: closing the last connection moves all data into the main file, which can then be copied.
 * @param directories the data directories of a quorum, which must be the first members of the genesis
 */
export async function createSignedNames(directories: readonly string[]): Promise<SignedNames> {
  const signers: Signer[] = []
  const shutdown = new ShutdownSequence()
  const [first] = directories.map((directory) => {
    const data = lockDirectoryAndOpenStores(dataPaths(directory), defaultSettings, shutdown)
    const signer = data.votingKeys.signer(0)
    if (signer !== undefined) signers.push(signer)
    return data.federation
  })
  if (first === undefined) throw new RangeError('No members')
  const target = { federationId: first.id, nodeKey: first.nodeKey.publicKey }
  await shutdown.run()
  let batchNumber = 0
  let certificateBytes = 0

  function createNextCertificateBatch(count: number) {
    batchNumber += 1
    const claims = makeSignedNameClaims(count, `name${batchNumber}x`, target)
    const bare = claims.map(({ registration }) => {
      return { registration, epoch: 0, round: 0, precommits: [] }
    })
    const proofs = signers.map((signer, member) => {
      return signBatch(bare.map(precommitVoteOf), member, batchNumber, signer).proofs
    })
    return bare.map((one, i) => {
      const certificate = { ...one, precommits: proofs.flatMap((ofMember) => ofMember[i] ?? []) }
      return { certificate, storedAtMs: Date.now() }
    })
  }

  return {
    fill(path, count) {
      const store = openNameStore(path)
      for (let left = count; left > 0; left -= batchSize) {
        const certificates = createNextCertificateBatch(Math.min(left, batchSize))
        const [one] = certificates
        if (one !== undefined) certificateBytes = encodeCertificate(one.certificate).length
        store.commit({ ...emptyWrites, certificates }, () => undefined)
      }
      store.close()
    },
    own(member, path) {
      const store = openNameStore(path)
      const batchNumbers = [{ epoch: 0, member, number: batchNumber, vote: undefined }]
      store.commit({ ...emptyWrites, batchNumbers }, () => undefined)
      store.close()
    },
    get certificateBytes() {
      return certificateBytes
    },
  }
}
