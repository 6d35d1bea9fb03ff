/** One member's voting keys, including which of them a thief would find. See docs/protocol/epochs.md, "Epoch close". */
import type { VotingKeys } from '../../cluster/ports.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { fakeEd25519Signer } from './signatures.js'

export interface VotingKeyRing extends VotingKeys {
  /** Returns the public key that the member's presence announces for an epoch, creating the key if necessary. */
  announce(epoch: number): Uint8Array
  /** Returns the epochs whose keys the member still holds, and which could therefore be stolen. */
  held(): readonly number[]
}

/**
 * Returns a member's voting key for an epoch.
 * @param member The member's name in this world.
 */
export function votingSigner(member: string, epoch: number): Signer {
  return fakeEd25519Signer(`${member} votes in epoch ${epoch}`)
}

/** @param erases Whether `erase` works. It is false for liars, which keep their keys. */
export function createVotingKeyRing(member: string, erases: boolean): VotingKeyRing {
  const signers = new Map<number, Signer>()
  const erased = new Set<number>()
  return {
    signer: (epoch) => signers.get(epoch),
    erase(epoch) {
      if (!erases) return
      erased.add(epoch)
      signers.delete(epoch)
    },
    announce(epoch) {
      if (erased.has(epoch)) throw new Error(`${member} announces an erased key of epoch ${epoch}`)
      const signer = signers.get(epoch) ?? votingSigner(member, epoch)
      signers.set(epoch, signer)
      return signer.publicKey
    },
    held: () => [...signers.keys()],
  }
}
