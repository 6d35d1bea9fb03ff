/** The orders that a node holds, and the entry that applies to each name and member. See docs/protocol/orders.md. */
import { bytesToHex, compareBytes, concatBytes } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import { firstValidEpochOf, type ManifestChain } from '../../proto/members/manifest.js'
import {
  type LabelEntry,
  type OrderEntry,
  type SuspensionReason,
  subjectOf,
} from '../../proto/orders/entry.js'
import { supersedes } from '../../proto/orders/header.js'
import {
  decodeOrder,
  encodeOrder,
  encodeOrderProof,
  type Order,
  verifyOrder,
} from '../../proto/orders/order.js'
import { suspendedError } from '../../proto/orders/refusal.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'

/** The estimated size of an order's header and approvals. */
const orderOverheadBytes = 512

/** Durable storage for orders. A write is on disk when it returns. */
export interface OrderStore {
  orders(): readonly Uint8Array[]
  saveOrder(id: Uint8Array, encoded: Uint8Array): void
  deleteOrder(id: Uint8Array): void
  /** Returns the signed notices of this operator's approvals. */
  notices(): readonly Uint8Array[]
  replaceNotices(encoded: readonly Uint8Array[]): void
}

export interface OrderBookDeps {
  readonly store: OrderStore
  readonly chain: () => ManifestChain
  readonly signatures: SignatureVerifier
  /** Called when a new order suspends a name. */
  readonly onSuspended: (name: string) => void
}

export interface AppliedEntry {
  readonly entry: OrderEntry
  readonly order: Order
  /** Returns the proof for clients. */
  proof(): Uint8Array
}

export interface Suspension {
  readonly name: string
  readonly reason: SuspensionReason
  readonly sinceMs: number
}

/** The part of the book that the node's services consult. */
export type Suspensions = Pick<OrderBook, 'isSuspended' | 'assertNotSuspended'>

export class OrderBook {
  readonly #deps: OrderBookDeps
  readonly #orders = new Map<string, Order>()
  readonly #applied = new Map<string, AppliedEntry>()
  /** The entries that applied until a recovery invalidated their orders. They only inform the operator. */
  readonly #voided = new Map<string, Pick<AppliedEntry, 'entry' | 'order'>>()
  #sizeBytes = 0
  #index: { readonly sorted: readonly Order[]; readonly digest: Uint8Array } | undefined

  /**
   * Loads the stored orders that are valid for the chain. A peer's copy later replaces a damaged one. They are checked
   * only here, because a recovery is installed while the node is stopped.
   */
  constructor(deps: OrderBookDeps) {
    this.#deps = deps
    for (const encoded of deps.store.orders()) {
      catchRefusal(() => {
        const order = decodeOrder(encoded)
        if (order.epoch < firstValidEpochOf(deps.chain())) this.#recordVoided(order)
        else this.#apply(verifyOrder(order, deps.chain(), deps.signatures))
      })
    }
  }

  /** All orders, sorted by id. */
  get orders(): readonly Order[] {
    return this.#currentIndex().sorted
  }

  /** The SHA-256 of the sorted ids. */
  get digest(): Uint8Array {
    return this.#currentIndex().digest
  }

  /** An estimate of the size of all orders. */
  get sizeBytes(): number {
    return this.#sizeBytes
  }

  has(id: Uint8Array): boolean {
    return this.#orders.has(bytesToHex(id))
  }

  /**
   * Verifies, stores and applies an order.
   * @returns False if the book already has it.
   * @throws RefusedError as `verifyOrder` does
   */
  add(order: Order): boolean {
    const { store, chain, signatures, onSuspended } = this.#deps
    if (this.has(order.id)) return false
    verifyOrder(order, chain(), signatures)
    store.saveOrder(order.id, encodeOrder(order))
    for (const entry of this.#apply(order)) if (entry.kind === 'suspend') onSuspended(entry.name)
    return true
  }

  /** Deletes forged orders. The entries that they had replaced apply again. */
  discard(forged: ReadonlySet<Order>): void {
    const kept = this.orders.filter((order) => !forged.has(order))
    for (const { id } of forged) this.#deps.store.deleteOrder(id)
    this.#orders.clear()
    this.#applied.clear()
    this.#sizeBytes = 0
    this.#index = undefined
    for (const order of kept) this.#apply(order)
    for (const { name } of this.suspensions()) this.#deps.onSuspended(name)
  }

  /** Returns the entry that applies to a subject: a name, or the result of `subjectOf`. */
  appliedTo(subject: string): AppliedEntry | undefined {
    return this.#applied.get(subject)
  }

  /** Returns each name that has been suspended, with the order that applies to it. That may be a lift. */
  appliedToNames(): { readonly name: string; readonly order: Order }[] {
    return [...this.#applied.values()].flatMap(({ entry, order }) =>
      entry.kind === 'label' ? [] : { name: entry.name, order },
    )
  }

  isSuspended(name: string): boolean {
    return this.appliedTo(name)?.entry.kind === 'suspend'
  }

  /** @throws RefusedError with `suspendedRefusalCode` */
  assertNotSuspended(name: string): void {
    const entry = this.appliedTo(name)?.entry
    if (entry?.kind === 'suspend') throw suspendedError(name, entry.reason)
  }

  /** Returns the suspended names, the latest first. */
  suspensions(): Suspension[] {
    return suspensionsAmong([...this.#applied.values()])
  }

  /** Returns the suspensions that a recovery has ended, unless the operators have decided on the name since. */
  voidedSuspensions(): Suspension[] {
    return suspensionsAmong([...this.#voided.values()]).filter(
      ({ name }) => !this.#applied.has(name),
    )
  }

  /** Returns the entry that labels a member. It may be one that removes the label. */
  labelOf(nodeKey: Uint8Array): (LabelEntry & Pick<AppliedEntry, 'proof'>) | undefined {
    const applied = this.appliedTo(subjectOf({ kind: 'label', nodeKey, label: '', contact: '' }))
    return applied?.entry.kind === 'label' ? { ...applied.entry, proof: applied.proof } : undefined
  }

  /** Returns the entries that have taken effect. */
  #apply(order: Order): OrderEntry[] {
    this.#orders.set(bytesToHex(order.id), order)
    this.#index = undefined
    this.#sizeBytes += estimatedBytesOf(order)
    const applied: OrderEntry[] = []
    for (const [index, entry] of order.entries.entries()) {
      const subject = subjectOf(entry)
      if (!supersedes(order, this.appliedTo(subject)?.order)) continue
      let proof: Uint8Array | undefined
      const cachedProof = () => {
        proof ??= encodeOrderProof(order, index)
        return proof
      }
      this.#applied.set(subject, { entry, order, proof: cachedProof })
      applied.push(entry)
    }
    return applied
  }

  #recordVoided(order: Order): void {
    for (const entry of order.entries) {
      const subject = subjectOf(entry)
      if (supersedes(order, this.#voided.get(subject)?.order))
        this.#voided.set(subject, { entry, order })
    }
  }

  #currentIndex() {
    if (this.#index !== undefined) return this.#index
    const sorted = [...this.#orders.values()].sort((a, b) => compareBytes(a.id, b.id))
    this.#index = { sorted, digest: sha256(concatBytes(...sorted.map(({ id }) => id))) }
    return this.#index
  }
}

export function estimatedBytesOf({ encodedEntries }: Order): number {
  return encodedEntries.reduce((sum, { length }) => sum + length, orderOverheadBytes)
}

function suspensionsAmong(entries: readonly Pick<AppliedEntry, 'entry' | 'order'>[]): Suspension[] {
  return entries
    .flatMap(({ entry, order }) =>
      entry.kind === 'suspend'
        ? { name: entry.name, reason: entry.reason, sinceMs: order.issuedAtMs }
        : [],
    )
    .sort((a, b) => b.sinceMs - a.sinceMs || (a.name < b.name ? -1 : 1))
}
