/** Proposes this member's set when it is its turn, and collects the signatures. */
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  type Checkpoint,
  checkpointSigningBytes,
  verifyCheckpoint,
} from '../../proto/checkpoints/checkpoint.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { OrderApproval } from '../../proto/orders/header.js'
import type { NodeId, SigningState } from '../ports.js'
import type { CheckpointContext, CheckpointWithSets } from './context.js'
import type { FrozenSet } from './frozen-set.js'
import { recheckMs } from './settings.js'
import { omitsOldSlot, signCheckpoint } from './signing.js'

interface OpenProposal extends CheckpointWithSets {
  readonly votes: Map<number, OrderApproval>
}

/** A member that has never had a checkpoint checks this often whether it may vote yet. */
const startupCheckMs = 4 * recheckMs

export class CheckpointProposer {
  readonly #context: CheckpointContext
  #open: OpenProposal | undefined
  /** The time from which this member waits for its turn if the epoch has no checkpoint. */
  #votingSince: { readonly epoch: number; readonly atMs: number } | undefined

  constructor(context: CheckpointContext) {
    this.#context = context
  }

  /** The set of the last proposal, about which voters may still ask. */
  get proposedSet(): FrozenSet | undefined {
    return this.#open?.names
  }

  /**
   * Proposes if that is due.
   * @returns The time until the next call, in milliseconds.
   */
  tick(): number {
    const { driver, timers, settings } = this.#context
    const state = driver.signingState()
    if (state === undefined) return Math.min(settings.takeoverMs, startupCheckMs)
    const nowMs = timers.now()
    const waitMs = this.#dueAtMs(state, nowMs) - nowMs
    if (waitMs > 0) return Math.min(settings.takeoverMs, waitMs)
    // A slot that is still being decided usually holds up a proposal only for a moment.
    return this.#propose(state, nowMs)
      ? settings.takeoverMs
      : Math.min(settings.takeoverMs, startupCheckMs)
  }

  /** Sends the open proposal to a member that has just connected. */
  connected(peer: NodeId): void {
    const { overlay, memberIndexOf, newestTimeMs } = this.#context
    const checkpoint = this.#open?.checkpoint
    if (checkpoint === undefined || checkpoint.timeMs <= newestTimeMs()) return
    if (memberIndexOf(peer) !== undefined)
      overlay.send(peer, { kind: 'checkpoint-proposal', checkpoint })
  }

  /** @throws RefusedError if the vote is invalid */
  onVote(vote: Checkpoint): void {
    const { driver, signatures } = this.#context
    const open = this.#open
    const [signature] = vote.signatures
    if (open === undefined || signature === undefined || open.votes.has(signature.member)) return
    const { federationId } = driver.chain[0].manifest
    const [theirs, ours] = [
      checkpointSigningBytes(federationId, vote),
      checkpointSigningBytes(federationId, open.checkpoint),
    ]
    if (!equalBytes(theirs, ours) || vote.timeMs <= this.#context.newestTimeMs()) return
    verifyCheckpoint(vote, driver.chain, signatures, 1)
    this.#addVote(open, signature)
  }

  /** The members take turns, and after a round without a checkpoint each tries again. */
  #dueAtMs({ epoch, member }: SigningState, nowMs: number): number {
    const { driver, settings, newestTimeMs } = this.#context
    const { intervalMs, lagMs, takeoverMs } = settings
    const { length } = newestManifestOf(driver.chain).manifest.members
    if (this.#votingSince?.epoch !== epoch || this.#votingSince.atMs > nowMs)
      this.#votingSince = { epoch, atMs: nowMs }
    const newestMs = newestTimeMs()
    const [beginsAtMs, first] = Number.isFinite(newestMs)
      ? [newestMs + lagMs + intervalMs, Math.floor(newestMs / intervalMs) % length]
      : [this.#votingSince.atMs, 0]
    const turnAtMs = beginsAtMs + ((member - first + length) % length) * takeoverMs
    const last = this.#open?.checkpoint
    // A proposal from the future is left over from a clock that has been corrected.
    if (last?.epoch !== epoch || last.timeMs + lagMs > nowMs) return turnAtMs
    return Math.max(turnAtMs, last.timeMs + lagMs + length * takeoverMs)
  }

  /** @returns False if this member may not sign its own set. */
  #propose(state: SigningState, nowMs: number): boolean {
    const { driver, overlay, own, settings } = this.#context
    if (this.#context.isInheritingOrders?.()) return false
    const [names, orders] = [own.names(), own.orders()]
    const timeMs = Math.floor(nowMs - settings.lagMs)
    if (timeMs <= 0 || omitsOldSlot(driver, names, state.unstoredSlots(), timeMs)) return false
    const header = { epoch: state.epoch, timeMs, namesRoot: names.root, ordersRoot: orders.root }
    const checkpoint = signCheckpoint(driver.chain, header, state)
    const open: OpenProposal = { checkpoint, names, orders, votes: new Map() }
    this.#open = open
    for (const signature of checkpoint.signatures) this.#addVote(open, signature)
    for (const peer of overlay.peers()) this.connected(peer)
    return true
  }

  #addVote({ checkpoint, names, orders, votes }: OpenProposal, signature: OrderApproval): void {
    const { driver, adopt } = this.#context
    votes.set(signature.member, signature)
    if (votes.size !== newestManifestOf(driver.chain).manifest.quorum) return
    const signatures = [...votes.values()].sort((a, b) => a.member - b.member)
    adopt({ checkpoint: { ...checkpoint, signatures }, names, orders })
  }
}
