/** What waits for a member's next turns. It is bounded: owners together, and each sender, have a share of it. */
import { wantedSlotsMax } from '../proto/limits.js'
import type { Voucher } from '../proto/members/voucher.js'
import type { PeerMessage } from './messages.js'
import type { Answer, NodeId } from './ports.js'
import type { Hex, Timer, ValidClaim } from './rules/slot.js'

/**
 * What happens once after a while. `recheck`: ask again for what has not come. `interval`: send everyone the slots
 * that the first q members have not decided. `work`: go on with what takes many turns.
 */
export type Once = 'recheck' | 'interval' | 'work'

export type Input =
  | { readonly kind: 'start' | 'tick' | 'reconcile' | Once }
  | {
      readonly kind: 'submit'
      readonly claim: ValidClaim
      readonly answer: (answer: Answer) => void
      readonly voucher: Voucher | undefined
    }
  | {
      readonly kind: 'message'
      readonly from: NodeId
      /** Whose shares of the queue it takes up. */
      readonly sharers: readonly Sharer[]
      readonly message: PeerMessage
      /** Of certificates: which of them were verified on the way here. */
      readonly holds?: readonly boolean[] | undefined
    }
  | { readonly kind: 'timer'; readonly key: Hex; readonly timer: Timer }
  | { readonly kind: 'connected'; readonly peer: NodeId }
  | { readonly kind: 'ask-stored-times'; readonly slot: Uint8Array }

/** All nodes that are no members share one part: identities cost nothing, and members must always find room. */
const others = 'others'
export type Sharer = NodeId | typeof others

/** Inputs of one turn: they share one transaction and the signatures over their votes. */
const turnInputsMax = 256

/** What the messages of one member, or of all others together, may take up: this part of `queueMax`. */
const senderShare = 4
/** One node that is no member may take up this part of the others' share. */
const otherShare = 4
/** Certificates that wait to be verified or taken: twice what is asked for at once, some 50 MB at most. */
const certificatesWaitingMax = 4 * wantedSlotsMax

export interface InputQueueParts {
  readonly queueMax: number
  readonly wasMemberLately: (node: NodeId) => boolean
}

export class InputQueue {
  readonly #parts: InputQueueParts
  #inputs: Input[] = []
  /** Claims of owners, messages of each sender, and certificates in them: in the queue, or on the way into it. */
  #claims = 0
  readonly #messages = new Map<Sharer, number>()
  #certificates = 0

  constructor(parts: InputQueueParts) {
    this.#parts = parts
  }

  get size(): number {
    return this.#inputs.length
  }

  /** Whether one more owner may wait. */
  get takesClaims(): boolean {
    return this.#claims < this.#parts.queueMax
  }

  /** A message must have room: `reserve`. */
  add(input: Input): void {
    if (input.kind === 'submit') this.#claims += 1
    this.#inputs.push(input)
  }

  /** Whether this peer is to be welcomed already. */
  awaits(peer: NodeId): boolean {
    return this.#inputs.some((one) => one.kind === 'connected' && one.peer === peer)
  }

  /** Makes room for a message. @returns whose shares it takes up; undefined when there is none */
  reserve(from: NodeId, message: PeerMessage): readonly Sharer[] | undefined {
    const sharers = this.#sharersFor(from)
    if (sharers === undefined) return undefined
    if (message.kind === 'certificates') {
      const count = this.#certificates + message.certificates.length
      if (count > certificatesWaitingMax) return undefined
      this.#certificates = count
    }
    this.#count(sharers, 1)
    return sharers
  }

  #sharersFor(from: NodeId): readonly Sharer[] | undefined {
    const share = this.#parts.queueMax / senderShare
    const isFree = (sharer: Sharer, most: number) => (this.#messages.get(sharer) ?? 0) < most
    if (this.#parts.wasMemberLately(from)) return isFree(from, share) ? [from] : undefined
    return isFree(from, share / otherShare) && isFree(others, share) ? [from, others] : undefined
  }

  #count(sharers: readonly Sharer[], change: number): void {
    for (const sharer of sharers) {
      const count = (this.#messages.get(sharer) ?? 0) + change
      if (count <= 0) this.#messages.delete(sharer)
      else this.#messages.set(sharer, count)
    }
  }

  /** Hands out the inputs of one turn, in order. @param take returns whether the turn ends with this one */
  takeTurn(take: (input: Input) => boolean): void {
    const inputs = this.#inputs.splice(0, turnInputsMax)
    let taken = 0
    let weight = 0
    for (const input of inputs) {
      taken += 1
      weight += weightOf(input)
      this.#leave(input)
      if (take(input) || weight >= turnInputsMax) break
    }
    if (taken < inputs.length) this.#inputs.unshift(...inputs.slice(taken))
  }

  #leave(input: Input): void {
    if (input.kind === 'submit') this.#claims -= 1
    if (input.kind !== 'message') return
    this.#count(input.sharers, -1)
    if (input.message.kind === 'certificates') {
      this.#certificates -= input.message.certificates.length
    }
  }

  clear(): void {
    this.#inputs = []
  }
}

/** A message of certificates is as much work as many others. */
function weightOf(input: Input): number {
  const isMany = input.kind === 'message' && input.message.kind === 'certificates'
  return isMany ? Math.max(1, input.message.certificates.length) : 1
}
