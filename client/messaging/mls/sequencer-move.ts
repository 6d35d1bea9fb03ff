/**
 * A move is an empty commit after which a home node of its committer orders the group's commits. The old sequencer is gone,
 * so no node decides between two moves, or between a move and another commit. The epoch number does: a move skips ahead to a
 * number of its own, which starts a branch. Devices on a lower branch are then simply behind, and rejoin as usual.
 *
 * An epoch number consists of the count of moves, the rank of the last move (24 bits), and the commits since (16 bits).
 */
import type { ClientState } from 'ts-mls'
import { memberAt, upkeepOf } from './group.js'
import { encodeGroupMetadata, groupMetadataOf, groupMetadataType } from './group-metadata.js'

const epochsPerBranch = 2 ** 16
const leafIndices = 2 ** 8
const epochsPerMove = epochsPerBranch * leafIndices * epochsPerBranch

export function hasMoved(epoch: number): boolean {
  return epoch >= epochsPerMove
}

/** Whether `epoch` follows a move that a device in `ownEpoch` has not applied. */
export function isOnLaterBranch(epoch: number, ownEpoch: number): boolean {
  return (
    hasMoved(epoch) && Math.floor(epoch / epochsPerBranch) > Math.floor(ownEpoch / epochsPerBranch)
  )
}

/** Whether epoch numbers are left for another move. They last for 8,191 moves. */
export function hasMovesLeft(epoch: number): boolean {
  return Number.isSafeInteger(epoch + epochsPerMove)
}

/** Whether all members would follow a move from this state. */
export function isMovable({ groupContext, ratchetTree }: ClientState): boolean {
  const isGroup = groupMetadataOf(groupContext).kind === 'group'
  return isGroup && upkeepOf(ratchetTree) !== undefined && hasMovesLeft(Number(groupContext.epoch))
}

/**
 * Returns the state after a move. Of two moves, the one whose committer has seen more commits ranks higher.
 * @param state The state that MLS has derived from the commit.
 */
export function withMovedSequencer(
  state: ClientState,
  committerLeaf: number,
  sequencerNodeKey: Uint8Array,
): ClientState {
  const before = Number(state.groupContext.epoch) - 1
  const moves = Math.floor(before / epochsPerMove) + 1
  const rank = (before % epochsPerBranch) * leafIndices + committerLeaf
  const extensionData = encodeGroupMetadata({
    ...groupMetadataOf(state.groupContext),
    creatorName: memberAt(state.ratchetTree, committerLeaf)?.name ?? '',
    sequencerNodeKey,
  })
  const groupContext = {
    ...state.groupContext,
    epoch: BigInt(moves * epochsPerMove + rank * epochsPerBranch),
    extensions: [{ extensionType: groupMetadataType, extensionData }],
  }
  return { ...state, groupContext }
}
