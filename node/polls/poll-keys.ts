/**
 * This member's keys for polls. They are derived from the node key, so they survive a restart, and no secret of them is
 * stored.
 */
import { hkdfSync } from 'node:crypto'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import {
  asciiBytes,
  concatBytes,
  equalBytes,
  uint32BigEndianBytes,
} from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { blsKeyBytes, keyProofBytes, membersMax, signatureBytes } from '../../proto/limits.js'
import {
  type BlindSigner,
  blindSignerFromSeeds,
  proveKeyPossession,
  scalarSeedBytes,
} from '../../proto/polls/blind-signatures.js'
import {
  keyProofContext,
  type PollHead,
  type PollKey,
  pollKeySigningBytes,
} from '../../proto/polls/poll-file.js'
import type { AcknowledgingMembers } from '../../proto/polls/ticket-request.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { cachedSignersMax } from './limits.js'

const keyBytes = blsKeyBytes + keyProofBytes + signatureBytes

export interface PollKeysParts {
  /** The secret seed of the node key. */
  readonly nodeSeed: Uint8Array
  readonly nodeKey: Signer
  readonly federationId: Uint8Array
  readonly membersOf: (epoch: number) => AcknowledgingMembers
}

type PollIdentity = Pick<PollHead, 'id' | 'epoch'>

export class PollKeys {
  readonly #deps: PollKeysParts
  readonly #signers = new RecentEntries<string, BlindSigner>(cachedSignersMax)
  readonly #pairSecrets = new RecentEntries<string, Uint8Array>(2 * membersMax)
  readonly #nameSecret: Uint8Array

  constructor(deps: PollKeysParts) {
    this.#deps = deps
    this.#nameSecret = this.#deriveKeyMaterial(deps.nodeSeed, 'name', 32)
  }

  /**
   * Returns the signer of a key that this member has published.
   * @param day For a pass, the number of days since its first day. For a vote, 0.
   */
  signerForPublishedKey(poll: PollIdentity, day: number, { key }: PollKey): BlindSigner {
    const known = this.#signers.get(bytesToMapKey(key))
    if (known !== undefined) return known
    const shared = this.#deriveSignerFromShares(poll, day)
    // Older versions made keys without shares, and their polls may still be open.
    const signer = equalBytes(shared.publicKey, key)
      ? shared
      : this.#deriveSignerWithoutShares(poll, day)
    this.#signers.set(bytesToMapKey(key), signer)
    return signer
  }

  /** Returns the signer of this member's share of another member's key. */
  share(poll: PollIdentity, day: number, owner: Uint8Array): BlindSigner {
    return blindSignerFromSeeds(this.#derivePairwiseShareSeed(poll, day, { owner, peer: owner }))
  }

  /** Returns this member's public key for a poll and day, with its proof and signature. The result is deterministic. */
  derivePublicKeyWithProof(poll: PollIdentity, day: number): PollKey {
    const { nodeSeed, nodeKey } = this.#deps
    const signer = this.#deriveSignerFromShares(poll, day)
    const key = signer.publicKey
    const seed = this.#deriveKeyMaterial(
      nodeSeed,
      'proof',
      scalarSeedBytes,
      poll.id,
      uint32BigEndianBytes(day),
      key,
    )
    const proof = proveKeyPossession(signer, keyProofContext(poll, day), seed)
    const signature = nodeKey.sign(pollKeySigningBytes(poll, day, { key, proof }))
    return { key, proof, signature }
  }

  /**
   * Derives a key whose secret is the sum of one share for each other member, so that together they can sign while this
   * member is offline.
   */
  #deriveSignerFromShares(poll: PollIdentity, day: number): BlindSigner {
    const { members, quorum } = this.#deps.membersOf(poll.epoch)
    const owner = this.#deps.nodeKey.publicKey
    const [first, ...further] = members
      .filter(({ nodeKey }) => !equalBytes(nodeKey, owner))
      .map(({ nodeKey: peer }) => this.#derivePairwiseShareSeed(poll, day, { owner, peer }))
    // Fewer members than a quorum must never be able to sign for another one.
    if (first === undefined || members.length - 1 < quorum)
      return this.#deriveSignerWithoutShares(poll, day)
    return blindSignerFromSeeds(first, ...further)
  }

  #deriveSignerWithoutShares({ id }: PollIdentity, day: number): BlindSigner {
    const { nodeSeed } = this.#deps
    return blindSignerFromSeeds(
      this.#deriveKeyMaterial(nodeSeed, 'secret', scalarSeedBytes, id, uint32BigEndianBytes(day)),
    )
  }

  /**
   * Derives the seed of a share, which only this member and `peer` can compute. `owner` is the one of the two whose key
   * the share belongs to.
   */
  #derivePairwiseShareSeed(
    { id }: PollIdentity,
    day: number,
    { owner, peer }: { readonly owner: Uint8Array; readonly peer: Uint8Array },
  ): Uint8Array {
    const secret =
      this.#pairSecrets.get(bytesToMapKey(peer)) ?? x25519SharedSecret(this.#deps.nodeSeed, peer)
    this.#pairSecrets.set(bytesToMapKey(peer), secret)
    return this.#deriveKeyMaterial(
      secret,
      'share',
      scalarSeedBytes,
      id,
      uint32BigEndianBytes(day),
      owner,
    )
  }

  /**
   * Returns the 32-byte hash that replaces a name on disk. It includes a secret, because names could otherwise be
   * guessed.
   */
  secretHashOfName({ id }: PollIdentity, name: string): Uint8Array {
    return sha256OfParts(this.#nameSecret, id, asciiBytes(name))
  }

  #deriveKeyMaterial(
    secret: Uint8Array,
    use: string,
    length: number,
    ...about: readonly Uint8Array[]
  ): Uint8Array {
    const { federationId } = this.#deps
    const parts = [asciiBytes(`rookery poll ${use}`), federationId, ...about]
    const info = concatBytes(...parts.flatMap((part) => [uint32BigEndianBytes(part.length), part]))
    return new Uint8Array(hkdfSync('sha256', secret, new Uint8Array(), info, length))
  }
}

/** Computes X25519 between two Ed25519 node keys. */
function x25519SharedSecret(nodeSeed: Uint8Array, peer: Uint8Array): Uint8Array {
  const own = ed25519.utils.toMontgomerySecret(nodeSeed)
  try {
    return x25519.getSharedSecret(own, ed25519.utils.toMontgomery(peer))
  } catch {
    // Only a faulty member has an invalid or low-order key, and it could publish its share anyway.
    return new Uint8Array(32)
  }
}

// ---------------------------------------------------------------- on disk

export function encodePollKeys(keys: readonly PollKey[]): Uint8Array {
  return concatBytes(...keys.flatMap(({ key, proof, signature }) => [key, proof, signature]))
}

export function decodePollKeys(joined: Uint8Array): readonly PollKey[] {
  return Array.from({ length: joined.length / keyBytes }, (_, i) => {
    const one = joined.slice(i * keyBytes, (i + 1) * keyBytes)
    return {
      key: one.slice(0, blsKeyBytes),
      proof: one.slice(blsKeyBytes, blsKeyBytes + keyProofBytes),
      signature: one.slice(blsKeyBytes + keyProofBytes),
    }
  })
}

export function areSameKeys(one: readonly PollKey[], other: readonly PollKey[]): boolean {
  return equalBytes(encodePollKeys(one), encodePollKeys(other))
}
