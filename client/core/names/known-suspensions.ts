/**
 * Remembers the newest verified order about each name. A node can withhold an order or send an older one, so only a
 * newer order changes what this client believes. See docs/protocol/orders.md, "Proofs".
 */

import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { firstValidEpochOf, type ManifestChain } from '../../../proto/members/manifest.js'
import type { NameEntry } from '../../../proto/orders/entry.js'
import { supersedes } from '../../../proto/orders/header.js'
import type { OrderedEntry } from '../../../proto/orders/proof.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { ClientError } from '../errors.js'
import type { Memory, StoredNameOrder } from '../ports.js'
import type { Suspension } from './suspension.js'

export type NameOrder = Verified<OrderedEntry<NameEntry>> & Pick<StoredNameOrder, 'recoveryId'>

/** Returns the field that ties an order to a chain. The epoch cannot, because a recovery may reuse a discarded one. */
export function recoveryFieldOf(chain: ManifestChain): Pick<StoredNameOrder, 'recoveryId'> {
  const id = chain[firstValidEpochOf(chain)]?.recovery?.id
  return id ? { recoveryId: bytesToHex(id) } : {}
}

interface ChainSource {
  readonly chain: ManifestChain
}

export class KnownSuspensions {
  readonly #memory: Memory
  readonly #federation: ChainSource
  readonly #orders: Map<string, StoredNameOrder>
  readonly #listeners = new Set<(name: string) => void>()

  static async load(memory: Memory, federation: ChainSource): Promise<KnownSuspensions> {
    return new KnownSuspensions(memory, federation, (await memory.loadNameOrders?.()) ?? [])
  }

  private constructor(memory: Memory, federation: ChainSource, orders: readonly StoredNameOrder[]) {
    this.#memory = memory
    this.#federation = federation
    this.#orders = new Map(orders.map((order) => [order.name, order]))
  }

  /** Returns the stored order about a name, unless a recovery of the federation has invalidated it. */
  #validOrder(name: string): StoredNameOrder | undefined {
    const order = this.#orders.get(name)
    return order && this.#isValid(order) ? order : undefined
  }

  #isValid({ recoveryId }: NameOrder | StoredNameOrder): boolean {
    return recoveryId === recoveryFieldOf(this.#federation.chain).recoveryId
  }

  /** Returns the name's suspension, if the newest known order suspends it. */
  of(name: string): Suspension | undefined {
    const order = this.#validOrder(name)
    return order?.reason && { reason: order.reason, sinceMs: order.issuedAtMs }
  }

  /** Returns the time of the newest known order about the name, if that order lifts a suspension. */
  liftedAtMs(name: string): number | undefined {
    const order = this.#validOrder(name)
    return order?.reason ? undefined : order?.issuedAtMs
  }

  /** @throws ClientError `suspended` */
  assertNone(name: string): void {
    const suspension = this.of(name)
    if (suspension !== undefined) throw suspendedError(name, suspension)
  }

  /** Whether the order replaces the one that is known about its name. */
  isNew(order: NameOrder): boolean {
    const known = this.#validOrder(order.name)
    return supersedes(order, known && { ...known, id: hexToBytes(known.id) })
  }

  /** Stores the newest of several orders about one name, unless a newer one is known. */
  async remember(orders: readonly (NameOrder | undefined)[]): Promise<void> {
    let newest: NameOrder | undefined
    for (const order of orders)
      if (order && this.#isValid(order) && supersedes(order, newest)) newest = order
    if (newest === undefined || !this.isNew(newest)) return
    const { name, epoch, issuedAtMs } = newest
    const reason = newest.kind === 'suspend' && { reason: newest.reason }
    const recovery = recoveryFieldOf(this.#federation.chain)
    this.#orders.set(name, {
      name,
      epoch,
      issuedAtMs,
      id: bytesToHex(newest.id),
      ...recovery,
      ...reason,
    })
    await this.#notifyAndSave([name])
  }

  /** Deletes the stored order about a name if it is of a closed epoch, and outranks the one that a checkpoint has. */
  async forgetIfForged(name: string, proven: NameOrder | undefined): Promise<void> {
    const known = this.#validOrder(name)
    if (known === undefined || known.epoch >= this.#federation.chain.length - 1) return
    if (!supersedes({ ...known, id: hexToBytes(known.id) }, proven)) return
    this.#orders.delete(name)
    await this.#notifyAndSave([name])
  }

  /** Deletes the orders that an accepted recovery has invalidated, and notifies the listeners. */
  async forgetInvalid(): Promise<void> {
    const names = [...this.#orders.keys()].filter((name) => !this.#validOrder(name))
    for (const name of names) this.#orders.delete(name)
    await this.#notifyAndSave(names)
  }

  async #notifyAndSave(names: readonly string[]): Promise<void> {
    for (const name of names) for (const listener of this.#listeners) listener(name)
    await this.#memory.saveNameOrders?.([...this.#orders.values()])
  }

  /** Subscribes to new and invalidated orders, and returns a function that unsubscribes. */
  onChange(listener: (name: string) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}

/** Creates the error for something that a suspension prevents. */
export function suspendedError(
  name: string,
  suspension: Suspension,
  { isOwn = false } = {},
): ClientError {
  const code = isOwn ? 'own-name-suspended' : 'name-suspended'
  return new ClientError('suspended', { code, name }, { suspension })
}
