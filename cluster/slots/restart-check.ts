/**
 * Detects a restore from an old backup. After every start, a member asks the others for the last votes that they have
 * seen from it. If any is later than those on its disk, the disk is an old copy, and the member must not vote where it
 * may have voted before. See docs/protocol/deciding.md, "After a restart".
 */
import type { Manifest } from '../../proto/members/manifest.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { MessageOf } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { BatchNumbers } from '../state/batch-numbers.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import { verifyPeerVote } from './signature-checks.js'

export interface LastVotesDeps {
  readonly membership: OwnMembership
  readonly numbers: BatchNumbers
  readonly signatures: SignatureVerifier
  /** Called when q members have answered for this epoch and none has shown a later vote. */
  readonly onSure: (asked: Manifest, turn: Turn) => void
}

export class RestartCheck {
  readonly #deps: LastVotesDeps

  constructor(deps: LastVotesDeps) {
    this.#deps = deps
  }

  /**
   * Asks for this member's last votes in each epoch in which it is not yet sure of them.
   * @param to One peer, or undefined for all.
   */
  askPeersForOwnLastVotes(turn: Turn, to?: NodeId): void {
    const { membership } = this.#deps
    for (const manifest of membership.asking) {
      const member = membership.ownMemberIndexIn(manifest)
      const { epoch } = manifest
      if (member !== undefined) turn.queueSend({ kind: 'want-batch-number', epoch, member }, to)
    }
  }

  /** Answers another member's request with the last vote that this node has seen from it. */
  answerWithLastSeenVote(
    { epoch, member }: MessageOf<'want-batch-number'>,
    from: NodeId,
    turn: Turn,
  ): void {
    const vote = this.#deps.numbers.highestKnownOf(epoch, member)?.vote
    turn.queueSend({ kind: 'batch-number', epoch, member, vote }, from)
  }

  /**
   * Compares the vote in a peer's answer with the last batch number on this member's disk.
   * @throws RefusedError if the vote is invalid.
   */
  compareAnswerWithDisk(
    { epoch, member, vote }: MessageOf<'batch-number'>,
    from: NodeId,
    turn: Turn,
  ): void {
    const { membership, numbers, signatures, onSure } = this.#deps
    const asked = membership.asking.find((manifest) => manifest.epoch === epoch)
    if (asked === undefined || member !== membership.ownMemberIndexIn(asked)) return
    if (vote !== undefined && vote.proof.member === member && vote.vote.epoch === epoch) {
      verifyPeerVote(vote, { chain: membership.chain, signatures })
      const theirs = vote.proof.batchNumber
      const ours = numbers.highestKnownOf(epoch, member)?.number ?? 0
      if (theirs > ours) {
        membership.onLaterVote(epoch, theirs, ours)
        return
      }
    }
    membership.recordRestartCheckAnswer(epoch, from)
    if (membership.isSureOfOwnVotes(epoch)) onSure(asked, turn)
  }
}
