import { hkdfSync, type KeyObject } from 'node:crypto'
import {
  type EncryptionKeyPair,
  encryptionKeyPair,
} from '../../../client/mixnet/wire/sphinx/keys.js'
import type { NymEpoch } from '../../../proto/nym-api/epochs.js'
import type { EpochSchedule } from './epochs.js'

interface ActiveKeys {
  readonly epoch: NymEpoch
  readonly primary: EncryptionKeyPair
  readonly any: readonly KeyObject[]
  readonly odd: readonly KeyObject[]
  readonly even: readonly KeyObject[]
}

/** Up to and including this rotation, a node's key is its root key, because older versions never rotated it. */
const lastStaticRotationId = 1

/**
 * The Sphinx keys with which a node decrypts packets, one for each rotation. A key is accepted from one epoch before
 * its rotation until one epoch after it. All are derived from the node's root key, so none has to be stored.
 */
export class MixKeys {
  readonly #root: EncryptionKeyPair
  readonly #epochs: EpochSchedule
  #active: ActiveKeys

  constructor(root: EncryptionKeyPair, epochs: EpochSchedule) {
    this.#root = root
    this.#epochs = epochs
    this.#active = this.#activeKeysForEpoch(epochs.current())
  }

  /** Returns the 32-byte public key to which clients encrypt packets in the given rotation. */
  publicKey({ rotationId }: Pick<NymEpoch, 'rotationId'>): Buffer {
    const { epoch, primary } = this.#currentActiveKeys()
    const pair = epoch.rotationId === rotationId ? primary : this.#deriveRotationKeyPair(rotationId)
    return pair.rawPublicKey
  }

  /**
   * Returns the private keys to try on a packet, in order. The list is empty if the key that the frame names has
   * expired.
   * @param keyRotation From the packet's frame: 1 for odd rotations, 2 for even ones, 0 if unknown.
   */
  candidatePrivateKeys(keyRotation: number): readonly KeyObject[] {
    const { any, odd, even } = this.#currentActiveKeys()
    if (keyRotation === 0) return any
    return keyRotation === 1 ? odd : even
  }

  #currentActiveKeys(): ActiveKeys {
    const epoch = this.#epochs.current()
    if (epoch !== this.#active.epoch) this.#active = this.#activeKeysForEpoch(epoch)
    return this.#active
  }

  #activeKeysForEpoch(epoch: NymEpoch): ActiveKeys {
    const { rotationId, isFirst, isLast } = epoch
    const primary = this.#deriveRotationKeyPair(rotationId)
    const secondaryId = isFirst ? rotationId - 1 : isLast ? rotationId + 1 : undefined
    const first = [primary.privateKey]
    const second =
      secondaryId === undefined ? [] : [this.#deriveRotationKeyPair(secondaryId).privateKey]
    const isOdd = rotationId % 2 === 1
    return {
      epoch,
      primary,
      any: [...first, ...second],
      odd: isOdd ? first : second,
      even: isOdd ? second : first,
    }
  }

  #deriveRotationKeyPair(rotationId: number): EncryptionKeyPair {
    if (rotationId <= lastStaticRotationId) return this.#root
    const { rawPrivateKey } = this.#root
    const info = `rookery localnet mix key ${rotationId}`
    return encryptionKeyPair(Buffer.from(hkdfSync('sha256', rawPrivateKey, '', info, 32)))
  }
}
