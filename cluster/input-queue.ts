/**
 * The bounded queue of inputs for a member's next turns. Each sending peer has its own quota, and all owners that
 * submit claims share one.
 */
import { wantedSlotsMax } from '../proto/limits.js'
import type { Voucher } from '../proto/members/voucher.js'
import { turnInputsMax } from './limits.js'
import type { PeerMessage } from './messages.js'
import type { ClaimOutcome, NodeId } from './ports.js'
import type { Hex, RoundTimer, ValidClaim } from './rules/slot.js'

/**
 * The inputs of which at most one each is pending at a time.
 * - `recheck`: repeat unanswered sync requests.
 * - `interval`: broadcast the slots that their first quorum has not decided.
 * - `work`: resume a task that spans several turns.
 */
export type SingletonInput = 'recheck' | 'interval' | 'work'

export type DriverInput =
  | { readonly kind: 'start' | 'tick' | 'reconcile' | SingletonInput }
  | {
      readonly kind: 'submit'
      readonly claim: ValidClaim
      readonly answer: (answer: ClaimOutcome) => void
      readonly voucher: Voucher | undefined
    }
  | {
      readonly kind: 'message'
      readonly from: NodeId
      /** The quotas that this message counts against. */
      readonly sharers: readonly QuotaKey[]
      readonly message: PeerMessage
      /** For a `certificates` message, which of the certificates were verified before it was queued. */
      readonly holds?: readonly boolean[] | undefined
    }
  | { readonly kind: 'timer'; readonly key: Hex; readonly timer: RoundTimer }
  | { readonly kind: 'connected'; readonly peer: NodeId }
  | { readonly kind: 'ask-stored-times'; readonly slot: Uint8Array }

/**
 * The quota key that all non-members share. Identities cost nothing, and members must always find space in the queue.
 */
const nonMembersKey = 'others'
export type QuotaKey = NodeId | typeof nonMembersKey

/** One member, or all non-members together, may queue `queueMax` divided by this number of messages. */
const senderQuotaDivisor = 4
/** A single non-member may use the shared quota of non-members divided by this number. */
const nonMemberQuotaDivisor = 4
/**
 * The maximum number of certificates awaiting verification or handling: twice as many as are requested at once, and at
 * most about 50 MB.
 */
const certificatesWaitingMax = 4 * wantedSlotsMax

export interface InputQueueDeps {
  readonly queueMax: number
  readonly wasMemberLately: (node: NodeId) => boolean
}

export class InputQueue {
  readonly #deps: InputQueueDeps
  #inputs: DriverInput[] = []
  /**
   * The counts of owners' claims, of messages per quota, and of the certificates in those messages. They include
   * messages that have reserved space but are not queued yet.
   */
  #claims = 0
  readonly #messages = new Map<QuotaKey, number>()
  #certificates = 0

  constructor(deps: InputQueueDeps) {
    this.#deps = deps
  }

  get size(): number {
    return this.#inputs.length
  }

  /** Whether there is space for one more claim from an owner. */
  get hasSpaceForClaim(): boolean {
    return this.#claims < this.#deps.queueMax
  }

  /** Queues an input. For a message, call `reserve` first. */
  add(input: DriverInput): void {
    if (input.kind === 'submit') this.#claims += 1
    this.#inputs.push(input)
  }

  /** Whether a `connected` input for this peer is already queued. */
  hasConnectedInput(peer: NodeId): boolean {
    return this.#inputs.some((one) => one.kind === 'connected' && one.peer === peer)
  }

  /**
   * Reserves space for a message.
   * @returns The quotas that it counts against, or undefined if there is no space.
   */
  tryReserveQuota(from: NodeId, message: PeerMessage): readonly QuotaKey[] | undefined {
    const quotaKeys = this.#quotaKeysFor(from)
    if (quotaKeys === undefined) return undefined
    if (message.kind === 'certificates') {
      const count = this.#certificates + message.certificates.length
      if (count > certificatesWaitingMax) return undefined
      this.#certificates = count
    }
    this.#adjustQuotaUsage(quotaKeys, 1)
    return quotaKeys
  }

  #quotaKeysFor(from: NodeId): readonly QuotaKey[] | undefined {
    const share = this.#deps.queueMax / senderQuotaDivisor
    const isFree = (quotaKey: QuotaKey, most: number) => (this.#messages.get(quotaKey) ?? 0) < most
    if (this.#deps.wasMemberLately(from)) return isFree(from, share) ? [from] : undefined
    return isFree(from, share / nonMemberQuotaDivisor) && isFree(nonMembersKey, share)
      ? [from, nonMembersKey]
      : undefined
  }

  #adjustQuotaUsage(quotaKeys: readonly QuotaKey[], change: number): void {
    for (const quotaKey of quotaKeys) {
      const count = (this.#messages.get(quotaKey) ?? 0) + change
      if (count <= 0) this.#messages.delete(quotaKey)
      else this.#messages.set(quotaKey, count)
    }
  }

  /**
   * Dequeues the inputs of one turn and passes them to `handle` in order.
   * @param handle Returns true to end the turn after this input.
   */
  dequeueInputsOfOneTurn(handle: (input: DriverInput) => boolean): void {
    const inputs = this.#inputs.splice(0, turnInputsMax)
    let taken = 0
    let weight = 0
    for (const input of inputs) {
      taken += 1
      weight += turnBudgetCostOf(input)
      this.#releaseQuota(input)
      if (handle(input) || weight >= turnInputsMax) break
    }
    if (taken < inputs.length) this.#inputs.unshift(...inputs.slice(taken))
  }

  #releaseQuota(input: DriverInput): void {
    if (input.kind === 'submit') this.#claims -= 1
    if (input.kind !== 'message') return
    this.#adjustQuotaUsage(input.sharers, -1)
    if (input.message.kind === 'certificates') {
      this.#certificates -= input.message.certificates.length
    }
  }

  clear(): void {
    this.#inputs = []
  }
}

/** Returns how much of a turn an input uses up. A `certificates` message counts once per certificate. */
function turnBudgetCostOf(input: DriverInput): number {
  const isCertificateList = input.kind === 'message' && input.message.kind === 'certificates'
  return isCertificateList ? Math.max(1, input.message.certificates.length) : 1
}
