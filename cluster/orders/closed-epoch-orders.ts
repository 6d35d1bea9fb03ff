/**
 * Decides which orders of closed epochs count, since their voting keys may be in a thief's hands. See
 * docs/protocol/old-keys.md, "Orders".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import { orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { catchRefusal } from '../../proto/errors.js'
import {
  type Manifest,
  type ManifestChain,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import { supersedes } from '../../proto/orders/header.js'
import { type Order, verifyOrder } from '../../proto/orders/order.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { FrozenSet } from '../checkpoints/frozen-set.js'
import type { Driver, DriverDeps, NodeId } from '../ports.js'
import { estimatedBytesOf, type OrderBook } from './order-book.js'

/** A book of this size takes no more orders on one member's word, so that a holder of old keys cannot fill the disk. */
const handoverBytesMax = 16 * 1_048_576
/** The size of the orders that are remembered as sent by one member. That is more than it serves in one interval. */
const sentBytesMax = 4 * 1_048_576

export interface ClosedEpochOrdersDeps extends Pick<DriverDeps, 'onForgery'> {
  readonly book: OrderBook
  readonly chain: () => ManifestChain
  readonly driver: Pick<Driver, 'acceptsInHandover' | 'announcedCheckpoint' | 'seal'>
  readonly signatures: SignatureVerifier
}

export class ClosedEpochOrders {
  readonly #deps: ClosedEpochOrdersDeps
  /** The unknown orders that each recent member has sent, by id. */
  readonly #sentBy = new Map<NodeId, { readonly orders: Map<string, Order>; bytes: number }>()
  /** The newest epoch with a checkpoint that had exactly this node's orders about names. */
  #confirmedEpoch = 0
  #compared: Checkpoint | undefined

  constructor(deps: ClosedEpochOrdersDeps) {
    this.#deps = deps
  }

  /** Whether an unknown order counts, provided that its approvals are valid. */
  admits(order: Order, from: NodeId): boolean {
    const { book, chain, driver, signatures } = this.#deps
    const current = this.#current
    if (order.epoch >= current.epoch) return true
    const closed = chain().at(-2)?.manifest ?? current
    if ([current, closed].some((manifest) => nodeIdsOf(manifest).includes(from)))
      this.#recordSender(order, from)
    if ((driver.announcedCheckpoint ?? driver.seal) !== this.#compared) this.compareWithCheckpoint()
    if (order.epoch < this.#confirmedEpoch && this.#changesName(order)) {
      if (!catchRefusal(() => verifyOrder(order, chain(), signatures))) this.#report(order, from)
      return false
    }
    const id = bytesToHex(order.id)
    // Only members that have just signed something are witnesses. One that has been away may have been misled.
    const hasWitnesses = (
      manifest: Manifest,
      signers: readonly { readonly member: number }[] = [],
    ) =>
      includesHonestMember(
        manifest,
        (node, index) =>
          signers.some(({ member }) => member === index) &&
          this.#sentBy.get(node)?.orders.has(id) === true,
      )
    if (hasWitnesses(current, driver.announcedCheckpoint?.signatures)) return true
    if (!driver.acceptsInHandover(closed.epoch, from)) return false
    // Only one member may have assembled an order just before its epoch ended.
    if (order.epoch === closed.epoch && book.sizeBytes < handoverBytesMax) return true
    return hasWitnesses(closed, newestManifestOf(chain()).precommits)
  }

  /** Checks whether the newest checkpoint has this node's orders. No order of a closed epoch is missing then. */
  compareWithCheckpoint(): void {
    const { book, driver } = this.#deps
    const { seal, announcedCheckpoint } = driver
    this.#compared = announcedCheckpoint ?? seal
    const confirm = ({ epoch, ordersRoot }: Checkpoint, orders: readonly Order[]) => {
      if (epoch > this.#confirmedEpoch && equalBytes(ordersRootOf(orders), ordersRoot))
        this.#confirmedEpoch = epoch
    }
    if (announcedCheckpoint) confirm(announcedCheckpoint, book.orders)
    // After a restart or a change of epoch, this node may know only the stored checkpoint.
    if (seal) confirm(seal, issuedBy(seal, book.orders))
  }

  /** Returns the refused orders of a member that the checkpoint has, if it matches this node's orders only with them. */
  provenOrdersOf(member: NodeId): Order[] {
    const { book, driver } = this.#deps
    const checkpoint = driver.announcedCheckpoint ?? driver.seal
    const refused = [...(this.#sentBy.get(member)?.orders.values() ?? [])].filter(
      ({ id }) => !book.has(id),
    )
    if (checkpoint === undefined || refused.length === 0) return []
    const all = [...book.orders, ...refused]
    const proven = [all, issuedBy(checkpoint, all)].find((some) =>
      equalBytes(ordersRootOf(some), checkpoint.ordersRoot),
    )
    const applied = new Set(appliedOrdersOf(proven ?? []).values())
    return refused.filter((order) => applied.has(order))
  }

  /**
   * Discards the orders of closed epochs that a member lacks, if the checkpoint matches this node's orders only without
   * them. This node has then accepted them before it knew that their epoch had ended.
   */
  discardIfDisproved(lacking: readonly Order[]): void {
    const { book, driver } = this.#deps
    const suspects = new Set(lacking.filter(({ epoch }) => epoch < this.#current.epoch))
    const checkpoint = driver.announcedCheckpoint
    if (suspects.size === 0 || checkpoint === undefined) return
    this.compareWithCheckpoint()
    if (this.#isConfirmed) return
    const others = book.orders.filter((order) => !suspects.has(order))
    if (!equalBytes(ordersRootOf(others), checkpoint.ordersRoot)) return
    book.discard(suspects)
    this.#confirmedEpoch = checkpoint.epoch
    for (const order of suspects) this.#report(order, undefined)
  }

  get #current(): Manifest {
    return newestManifestOf(this.#deps.chain()).manifest
  }

  get #isConfirmed(): boolean {
    return this.#confirmedEpoch === this.#current.epoch
  }

  #changesName(order: Order): boolean {
    return namesOf(order).some((name) => supersedes(order, this.#deps.book.appliedTo(name)?.order))
  }

  #recordSender(order: Order, member: NodeId): void {
    const known = this.#sentBy.get(member)
    const sent = known && known.bytes < sentBytesMax ? known : { orders: new Map(), bytes: 0 }
    const id = bytesToHex(order.id)
    if (!sent.orders.has(id)) sent.bytes += estimatedBytesOf(order)
    sent.orders.set(id, order)
    this.#sentBy.set(member, sent)
  }

  #report(order: Order, from: NodeId | undefined): void {
    this.#deps.onForgery?.({ kind: 'order', epoch: order.epoch, name: namesOf(order)[0], from })
  }
}

/** Whether more members of a manifest pass a test than can be faulty. */
export function includesHonestMember(
  manifest: Manifest,
  test: (member: NodeId, index: number) => boolean,
): boolean {
  return nodeIdsOf(manifest).filter(test).length > faultsTolerated(manifest.members.length)
}

export function nodeIdsOf({ members }: Manifest): NodeId[] {
  return members.map(({ nodeKey }) => bytesToHex(nodeKey))
}

function namesOf({ entries }: Order): string[] {
  return entries.flatMap((entry) => (entry.kind === 'label' ? [] : entry.name))
}

function issuedBy({ epoch, timeMs }: Checkpoint, orders: readonly Order[]): Order[] {
  return orders.filter((one) => one.epoch < epoch || one.issuedAtMs <= timeMs)
}

/** Returns the order that applies to each name. */
function appliedOrdersOf(orders: readonly Order[]): Map<string, Order> {
  const applied = new Map<string, Order>()
  for (const order of orders) {
    for (const name of namesOf(order))
      if (supersedes(order, applied.get(name))) applied.set(name, order)
  }
  return applied
}

function ordersRootOf(orders: readonly Order[]): Uint8Array {
  return FrozenSet.of(
    [...appliedOrdersOf(orders)].map(([name, order]) =>
      orderLeafOf(order.federationId, name, order),
    ),
  ).root
}
