/** Targeted message loss: removes selected kinds of messages on their way to selected nodes. */
import type { PeerMessage } from '../../cluster/messages.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { type ProvenVote, provenVotesOf, type Vote } from '../../proto/decisions/votes.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'

/** The kinds of messages that the network can drop selectively. */
export type DroppedKind =
  | 'claims'
  | 'name-prevotes'
  | 'name-precommits'
  | 'manifest-votes'
  | 'proposal'
  | 'certificate'
  | 'closing'
  | 'ranges'
  | 'voucher'

/**
 * Removes the dropped kinds from a message.
 * @returns the rest of the message, or undefined if nothing remains
 */
export function withoutDropped(
  message: PeerMessage,
  dropped: ReadonlySet<DroppedKind>,
): PeerMessage | undefined {
  switch (message.kind) {
    case 'batch': {
      const { votes } = message.batch
      if (!votes.some((vote) => dropped.has(kindOfVote(vote)))) return message
      return messageOfUndroppedVotes(provenVotesOf(markAsVerified(message.batch)), dropped)
    }
    case 'votes':
      if (!message.votes.some(({ vote }) => dropped.has(kindOfVote(vote)))) return message
      return messageOfUndroppedVotes(message.votes, dropped)
    case 'polka':
      return dropped.has('name-prevotes') ? undefined : message
    case 'claim':
      return message.claim.kind === 'registration' && dropped.has('claims') ? undefined : message
    case 'proposal':
    case 'certificate':
    case 'closing':
    case 'ranges':
    case 'voucher':
      return dropped.has(message.kind) ? undefined : message
    case 'certificates':
      return dropped.has('certificate') ? undefined : message
    case 'want-ranges':
      return dropped.has('ranges') ? undefined : message
    default:
      return message
  }
}

function messageOfUndroppedVotes(
  votes: readonly ProvenVote[],
  dropped: ReadonlySet<DroppedKind>,
): PeerMessage | undefined {
  const left = votes.filter(({ vote }) => !dropped.has(kindOfVote(vote)))
  return left.length === 0 ? undefined : { kind: 'votes', votes: left }
}

/** A cache of the manifest slots of the most recent world, by the epoch that decides them. */
let manifestSlotCache:
  | { readonly federationId: Uint8Array; readonly slots: Uint8Array[] }
  | undefined

function kindOfVote({ federationId, epoch, slot, phase }: Vote): DroppedKind {
  if (
    manifestSlotCache === undefined ||
    !equalBytes(manifestSlotCache.federationId, federationId)
  ) {
    manifestSlotCache = { federationId, slots: [] }
  }
  manifestSlotCache.slots[epoch] ??= manifestSlotId(federationId, epoch + 1)
  if (equalBytes(slot, manifestSlotCache.slots[epoch])) return 'manifest-votes'
  return phase === 'prevote' ? 'name-prevotes' : 'name-precommits'
}
