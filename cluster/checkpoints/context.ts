/** What the proposer, the voter and the follower of checkpoints share. */
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { Driver, NodeId, Overlay, Timers } from '../ports.js'
import type { FrozenSet } from './frozen-set.js'
import type { OwnSets, OwnSetsDeps } from './own-sets.js'
import type { SetSearch } from './set-search.js'
import type { CheckpointSettings } from './settings.js'

export interface CheckpointServiceDeps extends OwnSetsDeps {
  readonly driver: Pick<
    Driver,
    'chain' | 'signingState' | 'dateOfSlot' | 'receive' | 'onOwnCheckpoint' | 'mayDiscard'
  >
  /** Whether this node is still copying the orders of closed epochs, and must not sign yet. */
  readonly isInheritingOrders?: () => boolean
  /** The overlay sends messages about checkpoints only to peers that understand them. */
  readonly overlay: Pick<Overlay, 'send' | 'peers'>
  readonly timers: Pick<Timers, 'now' | 'after'>
  readonly signatures: SignatureVerifier
  readonly settings: CheckpointSettings
}

/** A checkpoint with the sets that it describes. */
export interface CheckpointWithSets {
  readonly checkpoint: Checkpoint
  readonly names: FrozenSet
  readonly orders: FrozenSet
}

export interface CheckpointContext extends CheckpointServiceDeps {
  readonly own: OwnSets
  /** Returns the time of the checkpoint that this node serves, or minus infinity if it has none. */
  newestTimeMs(): number
  /** Returns a peer's index among the current members, or undefined if it is none. */
  memberIndexOf(peer: NodeId): number | undefined
  /** Returns a set of names with this digest that the node has already built, if there is one. */
  knownSet(root: Uint8Array): FrozenSet | undefined
  startSearch(peer: NodeId, own: FrozenSet, root: Uint8Array): SetSearch
  /** Serves and announces a checkpoint that has q valid signatures, unless a newer one is known. */
  adopt(newest: CheckpointWithSets): void
}
