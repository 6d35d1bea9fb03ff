/**
 * Makes and follows checkpoints, and proves answers against the newest one. Checkpoints are kept only in memory. See
 * docs/protocol/checkpoints.md.
 */

import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type Checkpoint, encodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { encodeInclusion } from '../../proto/checkpoints/inclusion.js'
import { encodeNameProof, nextSlotOf } from '../../proto/checkpoints/name-proof.js'
import { catchRefusal } from '../../proto/errors.js'
import { checkpointFreshMs } from '../../proto/limits.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { nameSlotId } from '../../proto/names/registration.js'
import type { MessageOf, PeerMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import { answerRangeRequest, readRangeRequest } from '../rules/reconciliation.js'
import type { CheckpointContext, CheckpointServiceDeps, CheckpointWithSets } from './context.js'
import { CheckpointFollower } from './follower.js'
import type { FrozenSet } from './frozen-set.js'
import { OwnSets } from './own-sets.js'
import { CheckpointProposer } from './proposer.js'
import { costOfRequest, RangeAllowances } from './range-allowances.js'
import { SetSearch } from './set-search.js'
import { CheckpointVoter } from './voter.js'

const messageKinds = [
  'checkpoint',
  'checkpoint-proposal',
  'checkpoint-vote',
  'want-checkpoint-ranges',
  'checkpoint-ranges',
] as const

export type CheckpointMessage = MessageOf<(typeof messageKinds)[number]>

export function isAboutCheckpoints(message: PeerMessage): message is CheckpointMessage {
  return messageKinds.some((kind) => kind === message.kind)
}

/** The checkpoint that a node serves to clients. */
export interface ServedCheckpoint {
  readonly checkpoint: Checkpoint
  readonly encoded: Uint8Array
  /**
   * Returns the encoded NameProof for an answer, or undefined if the checkpoint has a later registration.
   * @param sequence That of the name's newest certificate, or undefined if it has none.
   */
  prove(name: string, sequence: number | undefined): Uint8Array | undefined
  /** Returns the proof that the checkpoint includes a certificate, if it does and the certificate is of a closed epoch. */
  proveInclusion(certificate: Certificate): Uint8Array | undefined
}

export class CheckpointService {
  readonly #context: CheckpointContext
  readonly #proposer: CheckpointProposer
  readonly #voter: CheckpointVoter
  readonly #follower: CheckpointFollower
  readonly #timers = new Set<() => void>()
  #newest: (ServedCheckpoint & CheckpointWithSets) | undefined
  /** The set of the previous checkpoint, about which peers may still ask. */
  #previousSet: FrozenSet | undefined
  #allowances = new RangeAllowances([])
  #isStopped = false

  constructor(deps: CheckpointServiceDeps) {
    this.#context = {
      ...deps,
      timers: { now: () => deps.timers.now(), after: (ms, run) => this.#after(deps, ms, run) },
      own: new OwnSets(deps),
      newestTimeMs: () => this.newest?.checkpoint.timeMs ?? Number.NEGATIVE_INFINITY,
      memberIndexOf: (peer) => this.#memberIndexOf(peer),
      knownSet: (root) => this.#knownSet(root),
      startSearch: (peer, own, root) => this.#startSearch(peer, own, root),
      adopt: (newest) => this.#adopt(newest),
    }
    this.#proposer = new CheckpointProposer(this.#context)
    this.#voter = new CheckpointVoter(this.#context)
    this.#follower = new CheckpointFollower(this.#context)
    this.#context.timers.after(0, () => this.#tick())
    this.#context.timers.after(deps.settings.intervalMs, () => this.#renewAllowances())
  }

  /** The newest checkpoint of the current epoch, however old. One that the clock has fallen far behind does not count. */
  get newest(): ServedCheckpoint | undefined {
    const checkpoint = this.#newest?.checkpoint
    return checkpoint && this.#isUsable(checkpoint) ? this.#newest : undefined
  }

  /** Whether the last valid checkpoint from a peer was ignored because it lies too far ahead of this node's clock. */
  get isClockBehind(): boolean {
    return this.#follower.isClockBehind
  }

  /**
   * Handles a peer's message. An invalid one is ignored.
   * @throws The faults of the store
   */
  receive(from: NodeId, message: CheckpointMessage): void {
    if (this.#isStopped) return
    // The driver relies on checkpoints for the certificates of closed epochs.
    if (message.kind === 'checkpoint' || message.kind === 'checkpoint-ranges')
      this.#context.driver.receive(from, message)
    catchRefusal(() => {
      switch (message.kind) {
        case 'checkpoint':
          return this.#follower.onCheckpoint(from, message.checkpoint)
        case 'checkpoint-proposal':
          return this.#voter.onProposal(from, message.checkpoint)
        case 'checkpoint-vote':
          if (this.#memberIndexOf(from) !== undefined) this.#proposer.onVote(message.checkpoint)
          return
        case 'want-checkpoint-ranges':
          return this.#answerRanges(from, message)
        case 'checkpoint-ranges':
          this.#voter.onRanges(from, message)
          return this.#follower.onRanges(from, message)
      }
    })
  }

  connected(peer: NodeId): void {
    this.#announceTo(peer)
    this.#proposer.connected(peer)
  }

  stop(): void {
    this.#isStopped = true
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  #tick(): void {
    const { own, timers } = this.#context
    // This records the orders before they change again, because the next checkpoint may still have these.
    own.orders()
    this.#follower.tryOffers()
    this.#voter.dropOutdated()
    timers.after(this.#proposer.tick(), () => this.#tick())
  }

  #renewAllowances(): void {
    const { overlay, timers, settings } = this.#context
    this.#allowances = new RangeAllowances(overlay.peers())
    timers.after(settings.intervalMs, () => this.#renewAllowances())
  }

  #isUsable({ epoch, timeMs }: Checkpoint): boolean {
    const { driver, timers } = this.#context
    return (
      epoch === newestManifestOf(driver.chain).manifest.epoch &&
      timeMs <= timers.now() + checkpointFreshMs
    )
  }

  #adopt({ checkpoint, names, orders }: CheckpointWithSets): void {
    const { driver, overlay, newestTimeMs } = this.#context
    if (!this.#isUsable(checkpoint) || checkpoint.timeMs <= newestTimeMs()) return
    const { federationId } = driver.chain[0].manifest
    const prove: ServedCheckpoint['prove'] = (name, sequence) => {
      const slot = nextSlotOf({ federationId, name, sequence })
      const nextSlot = names.prove(slot)
      if (nextSlot.before && equalBytes(nextSlot.before.slot, slot)) return undefined
      const order =
        sequence === undefined ? undefined : orders.prove(nameSlotId(federationId, name, 0))
      return encodeNameProof({ nextSlot, order })
    }
    const proveInclusion: ServedCheckpoint['proveInclusion'] = ({ epoch, registration }) => {
      const proof = epoch < checkpoint.epoch ? names.prove(registration.slot) : undefined
      return proof?.before && equalBytes(proof.before.id, registration.id)
        ? encodeInclusion(proof)
        : undefined
    }
    this.#previousSet = this.#newest?.names
    this.#newest = {
      checkpoint,
      names,
      orders,
      encoded: encodeCheckpoint(checkpoint),
      prove,
      proveInclusion,
    }
    this.#voter.dropOutdated()
    driver.onOwnCheckpoint(checkpoint)
    for (const peer of overlay.peers()) this.#announceTo(peer)
  }

  #announceTo(peer: NodeId): void {
    const checkpoint = this.newest?.checkpoint
    if (checkpoint) this.#context.overlay.send(peer, { kind: 'checkpoint', checkpoint })
  }

  #knownSet(root: Uint8Array): FrozenSet | undefined {
    const sets = [
      this.#newest?.names,
      this.#previousSet,
      this.#proposer.proposedSet,
      ...this.#voter.signedSets,
    ]
    return sets.find((set) => set !== undefined && equalBytes(set.root, root))
  }

  #startSearch(peer: NodeId, own: FrozenSet, namesRoot: Uint8Array): SetSearch {
    return new SetSearch({
      own,
      root: namesRoot,
      ask: (ranges) => {
        if (!this.#charge(peer, ranges.ranges.length)) return false
        this.#context.overlay.send(peer, { kind: 'want-checkpoint-ranges', namesRoot, ranges })
        return true
      },
    })
  }

  #answerRanges(peer: NodeId, { namesRoot, ranges }: MessageOf<'want-checkpoint-ranges'>): void {
    const asked = readRangeRequest(ranges)
    const set = this.#knownSet(namesRoot)
    if (set === undefined || !this.#charge(peer, costOfRequest(asked))) return
    this.#context.overlay.send(peer, {
      kind: 'checkpoint-ranges',
      namesRoot,
      ranges: answerRangeRequest(set, asked),
    })
  }

  #charge(peer: NodeId, ranges: number): boolean {
    return this.#allowances.charge(peer, ranges, {
      isMember: this.#memberIndexOf(peer) !== undefined,
    })
  }

  #memberIndexOf(peer: NodeId): number | undefined {
    const { members } = newestManifestOf(this.#context.driver.chain).manifest
    const index = members.findIndex(({ nodeKey }) => bytesToHex(nodeKey) === peer)
    return index === -1 ? undefined : index
  }

  /** Starts a timer that `stop` cancels. */
  #after({ timers }: CheckpointServiceDeps, ms: number, run: () => void): () => void {
    const cancelTimer = timers.after(ms, () => {
      this.#timers.delete(cancel)
      run()
    })
    const cancel = () => {
      this.#timers.delete(cancel)
      cancelTimer()
    }
    this.#timers.add(cancel)
    return cancel
  }
}
