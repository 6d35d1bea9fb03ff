/**
 * Handles the messages of peers about epochs: their epoch status, manifests and epoch closes. See
 * docs/protocol/epochs.md.
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  extendChain,
  firstValidEpochOf,
} from '../../proto/members/manifest.js'
import type { EpochStatusMessage, MessageOf } from '../messages.js'
import type { DriverDeps, NodeId } from '../ports.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { EpochChange } from './epoch-change.js'

export interface EpochMessagesDeps {
  readonly membership: OwnMembership
  readonly epochChange: EpochChange
  readonly driver: Pick<DriverDeps, 'signatures' | 'onForgery'>
}

export class EpochMessages {
  readonly #deps: EpochMessagesDeps
  /**
   * The nodes that were sent manifests and epoch closes since the last tick, with the epoch that each reported. These
   * are large answers to a small message, so each node gets them only once per tick.
   */
  readonly #answered = new Map<NodeId, number>()

  constructor(deps: EpochMessagesDeps) {
    this.#deps = deps
  }

  /**
   * Allows manifests and epoch closes to be sent again: to all nodes at the resend tick, or to one that has just
   * connected.
   */
  allowAnsweringAgain(to?: NodeId): void {
    if (to === undefined) this.#answered.clear()
    else this.#answered.delete(to)
  }

  /** Sends a node the manifests that it lacks, and the epoch closes that it may need to settle. */
  onEpochStatus({ epoch, settled }: EpochStatusMessage, from: NodeId, turn: Turn): void {
    const { membership, epochChange } = this.#deps
    if (!membership.hasManifestElseAskPeer(epoch, from, turn)) return
    // Only its operator can take a node across a recovery.
    if (epoch < firstValidEpochOf(membership.chain)) return
    if (epoch <= (this.#answered.get(from) ?? -1)) return
    this.#answered.set(from, epoch)
    const { chain, current } = membership
    for (const manifest of chain.slice(epoch + 1))
      turn.queueSend({ kind: 'manifest', manifest }, from)
    if (epoch === current.epoch && settled) return
    epochChange.sendEpochCloses(turn, from)
  }

  /**
   * Verifies the next manifest. Its epoch begins at the end of the turn.
   * @throws RefusedError
   */
  onManifest(next: CertifiedManifest, from: NodeId, turn: Turn): void {
    const { membership, driver } = this.#deps
    const { epoch } = next.manifest
    this.#reportIfRival(next, from)
    if (epoch <= membership.current.epoch || turn.manifest !== undefined) return
    if (!membership.hasManifestElseAskPeer(epoch - 1, from, turn)) return
    extendChain(membership.chain, next, driver.signatures)
    turn.manifest = next
  }

  /**
   * Reports a valid manifest that differs from ours. One of the two was signed with stolen keys.
   * @throws RefusedError if it is invalid
   */
  #reportIfRival(rival: CertifiedManifest, from: NodeId): void {
    const { membership, driver } = this.#deps
    const { chain } = membership
    const { epoch, id } = rival.manifest
    const ours = chain[epoch]?.manifest
    if (ours === undefined || epoch <= firstValidEpochOf(chain) || equalBytes(ours.id, id)) return
    extendChain([chain[0], ...chain.slice(1, epoch)], rival, driver.signatures)
    driver.onForgery?.({ kind: 'manifest', epoch: epoch - 1, from })
  }

  /**
   * Handles an epoch close, with or without its content.
   * @throws RefusedError
   */
  onEpochClose({ closing, cover }: MessageOf<'closing'>, from: NodeId, turn: Turn): void {
    const { membership, epochChange } = this.#deps
    if (!membership.hasManifestElseAskPeer(closing.epoch + 1, from, turn)) return
    if (cover === undefined) epochChange.onEpochClose(closing, from, turn)
    else epochChange.onCloseContent(closing, cover, from, turn)
  }
}
