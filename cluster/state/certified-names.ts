/** A view of the certified slots within a turn: it consults the turn's own decisions first, and then the store. */
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { type CertifiedManifest, manifestSlotId } from '../../proto/members/manifest.js'
import type { EncodedCertificate, PeerMessage } from '../messages.js'
import type { MemberStore, StoredCertificate } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import type { OwnMembership } from './own-membership.js'
import type { Turn } from './turn.js'

export class CertifiedNames {
  readonly #store: MemberStore
  readonly #membership: OwnMembership
  /** The manifests of the chain by slot, filled in as the chain grows. */
  readonly #manifests = new Map<Hex, CertifiedManifest>()

  constructor(store: MemberStore, membership: OwnMembership) {
    this.#store = store
    this.#membership = membership
  }

  certificateOfSlot(slot: Uint8Array, turn?: Turn): StoredCertificate | undefined {
    return turn?.certificateOf(bytesToHex(slot)) ?? this.#store.certificateOf(slot)
  }

  registrationIdOfSlot(slot: Uint8Array, turn: Turn): Uint8Array | undefined {
    return (
      turn.certificateOf(bytesToHex(slot))?.certificate.registration.id ??
      this.#store.certifiedIdOfSlot(slot)
    )
  }

  /**
   * Returns all certified name slots in ascending order, including those of this turn. Returns undefined if more than
   * `countMax` are stored.
   */
  allSlotsIfWithinLimit(turn: Turn, countMax: number): readonly CertifiedSlot[] | undefined {
    const stored = this.#store.certifiedAfter(undefined, countMax + 1)
    if (stored.length > countMax) return undefined
    const fresh = [...turn.certificates]
      .map(({ certificate }) => certificate.registration)
      .filter(({ slot }) => this.#store.certifiedIdOfSlot(slot) === undefined)
    if (fresh.length === 0) return stored
    const all = [...stored, ...fresh.map(({ slot, id }) => ({ slot, id }))]
    return all.sort((a, b) => compareBytes(a.slot, b.slot))
  }

  /** Whether a slot is decided. This is cheaper than loading its decision. */
  isDecided(slot: Uint8Array, turn: Turn): boolean {
    const isCertified =
      turn.certificateOf(bytesToHex(slot)) ?? this.#store.encodedCertificateOfSlot(slot)
    return isCertified !== undefined || this.manifestAt(slot) !== undefined
  }

  /** Returns the stored encoding of a certificate. The decisions of the current turn are not included. */
  encodedOf(slot: Uint8Array): EncodedCertificate | undefined {
    return this.#store.encodedCertificateOfSlot(slot)
  }

  certificateAtSequence(name: string, sequence: number, turn: Turn): StoredCertificate | undefined {
    return turn.certificateAt(name, sequence) ?? this.#store.certificateAt(name, sequence)
  }

  newestCertificateOf(name: string): StoredCertificate | undefined {
    return this.#store.newest(name)
  }

  manifestAt(slot: Uint8Array): CertifiedManifest | undefined {
    const { chain, federationId } = this.#membership
    for (const one of chain.slice(1 + this.#manifests.size)) {
      this.#manifests.set(bytesToHex(manifestSlotId(federationId, one.manifest.epoch)), one)
    }
    return this.#manifests.get(bytesToHex(slot))
  }

  /** Returns the message with a slot's certificate or manifest, or undefined if the slot is undecided. */
  decisionMessageOf(slot: Uint8Array, turn: Turn): PeerMessage | undefined {
    const stored = this.certificateOfSlot(slot, turn)
    if (stored !== undefined) return certificateMessage(stored)
    const manifest = this.manifestAt(slot)
    return manifest && { kind: 'manifest', manifest }
  }
}

export function certificateMessage({ certificate, storedAtMs }: StoredCertificate): PeerMessage {
  return { kind: 'certificate', certificate, storedAtMs }
}
