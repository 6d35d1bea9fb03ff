/**
 * Records the precommits and checkpoint signatures of honest members, whether or not any node received them. Liars count
 * as having signed everything, so the ledger knows every certificate and checkpoint that could be assembled.
 */
import { FrozenSet } from '../../../cluster/checkpoints/frozen-set.js'
import type { Hex } from '../../../cluster/rules/slot.js'
import { bytesToHex, uint32BigEndianBytes } from '../../../proto/basics/bytes.js'
import type { Checkpoint, CheckpointHeader } from '../../../proto/checkpoints/checkpoint.js'
import type { CertifiedSlot } from '../../../proto/decisions/epoch-close.js'
import type { Registration } from '../../../proto/names/registration.js'
import type { OrderApproval } from '../../../proto/orders/header.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { VirtualTime } from '../../clock/virtual-time.js'
import { worldStartMs } from '../node-identity.js'
import type { CheckpointScenario } from './checkpoint-scenario.js'

const largeSetSlots = 40

export interface ClaimedSlot {
  readonly registration: Registration
  /** The true time from which q precommits existed. */
  certifiedAtMs: number
  /** The true time at which the first honest node stored the certificate. */
  storedAtMs: number
}

export interface SignedHeader {
  readonly header: CheckpointHeader
  /** The signatures of honest members, by member. */
  readonly signatures: Map<number, OrderApproval>
}

export interface WorldOfLedger {
  readonly scenario: CheckpointScenario
  readonly time: VirtualTime
  /** The number of honest members that form a quorum together with the liars. It is the same in both epochs. */
  readonly honestQuorum: number
}

export class CheckpointLedger {
  readonly #world: WorldOfLedger
  readonly #slots = new Map<Hex, ClaimedSlot>()
  readonly #precommits = new Map<string, Set<number>>()
  readonly #headers = new Map<string, SignedHeader>()
  readonly #setsByRoot = new Map<Hex, FrozenSet>()
  readonly #setsByPairs = new Map<string, FrozenSet>()
  readonly #oldSet: FrozenSet
  /** The slots that every node had before the world began. The drivers do not see them. */
  readonly oldSlots: readonly CertifiedSlot[]
  /** The headers that have q signatures together with those of the liars, in the order in which they got them. */
  readonly checkpoints: SignedHeader[] = []

  constructor(world: WorldOfLedger) {
    this.#world = world
    this.oldSlots = Array.from({ length: world.scenario.isLarge ? largeSetSlots : 0 }, (_, i) => {
      const slot = sha256(uint32BigEndianBytes(world.scenario.seed + i))
      return { slot, id: slot }
    })
    this.#oldSet = FrozenSet.of(this.oldSlots)
  }

  get slots(): ClaimedSlot[] {
    return [...this.#slots.values()]
  }

  isClaimed(key: Hex): boolean {
    return this.#slots.has(key)
  }

  claimed(registration: Registration): void {
    const key = bytesToHex(registration.slot)
    if (this.#slots.has(key)) return
    this.#slots.set(key, { registration, certifiedAtMs: Infinity, storedAtMs: Infinity })
  }

  /** @returns Whether the precommit is new. */
  precommitted(
    node: number,
    key: Hex,
    { epoch, round, value }: { epoch: number; round: number; value: Hex },
  ): boolean {
    const vote = `${key} ${epoch} ${round} ${value}`
    const voters = this.#precommits.get(vote) ?? new Set()
    if (voters.has(node)) return false
    this.#precommits.set(vote, voters.add(node))
    if (voters.size >= this.#world.honestQuorum) this.certified(key)
    return true
  }

  /** Records that q precommits exist. It does nothing for the slot of a manifest. */
  certified(key: Hex): void {
    const claimed = this.#slots.get(key)
    if (claimed) claimed.certifiedAtMs = Math.min(claimed.certifiedAtMs, this.#nowMs)
  }

  stored({ slot }: Registration): void {
    const claimed = this.#slots.get(bytesToHex(slot))
    if (claimed) claimed.storedAtMs = Math.min(claimed.storedAtMs, this.#nowMs)
  }

  /** Records the signatures of honest members in a proposal, a vote or a checkpoint. */
  signed({ signatures, ...header }: Checkpoint): void {
    const { honestQuorum, scenario } = this.#world
    const { epoch, timeMs, namesRoot, ordersRoot } = header
    const key = `${epoch} ${timeMs} ${bytesToHex(namesRoot)} ${bytesToHex(ordersRoot)}`
    const signed = this.#headers.get(key) ?? { header, signatures: new Map() }
    this.#headers.set(key, signed)
    for (const one of signatures) {
      if (scenario.liars.includes(one.member) || signed.signatures.has(one.member)) continue
      signed.signatures.set(one.member, one)
      if (signed.signatures.size === honestQuorum) this.checkpoints.push(signed)
    }
  }

  /** Returns the set of the old slots and these pairs, and remembers it by its digest. */
  setOf(pairs: readonly CertifiedSlot[]): FrozenSet {
    const key = pairs.map(({ id }) => bytesToHex(id)).join()
    const known = this.#setsByPairs.get(key)
    if (known !== undefined) return known
    const set = this.#oldSet.withChanges({ added: pairs, removed: [] })
    this.#setsByPairs.set(key, set)
    this.#setsByRoot.set(bytesToHex(set.root), set)
    return set
  }

  /** @throws Error if no node or liar has ever had such a set */
  setWithRoot(root: Uint8Array): FrozenSet {
    const set = this.#setsByRoot.get(bytesToHex(root))
    if (set === undefined) throw new Error('A digest belongs to no set')
    return set
  }

  get #nowMs(): number {
    return worldStartMs + this.#world.time.nowMs
  }
}
