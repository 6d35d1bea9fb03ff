/**
 * The scenario of a world, as plain data. `make-scenario.ts` generates it from a seed, and `world.ts` plays it. It
 * stays valid when any list entry is removed, so a failing scenario can be shrunk.
 */

import type { LinkQuality } from './network.js'
import type { DroppedKind } from './targeted-drops.js'

/** The lies of Byzantine members. A member may use several. */
export const lies = [
  'two-faced-votes',
  'contrary-votes',
  'votes-to-one',
  'withheld-votes',
  'echoed-votes',
  'silence',
  'two-faced-proposals',
  'contrary-proposals',
  'hidden-certificates',
  'forgeries',
  'bare-closings',
  'two-faced-closings',
  'unfetchable-closings',
  'replays',
  'far-rounds',
  'false-batch-numbers',
] as const

/** Additional lies for the case in which one member gathers the votes of a slot. */
export const gatheringLies = [
  'withheld-prevotes',
  'divided-members',
  'false-prevotes',
  'two-votes-for-one',
] as const

export type Lie = (typeof lies)[number] | (typeof gatheringLies)[number]

export interface NodePlan {
  /** The node's lies, or undefined if it is honest. */
  readonly lies: readonly Lie[] | undefined
  /** The offset of the node's clock from the world's true time. */
  readonly clockOffsetMs: number
  readonly clockRate: number
  /** The mean time to make a commit durable, or undefined if commits are durable at once. */
  readonly syncMs: number | undefined
  /**
   * Whether the node behaves like an older version: it refuses a retired name during the quarantine even to its former
   * owner, and does not gather and distribute prevotes.
   */
  readonly isOfEarlierVersion: boolean
}

export type OwnerStep = 'claim' | 'update' | 'rotate' | 'retire'

export interface OwnerPlan {
  readonly name: string
  readonly label: string
  readonly atMs: number
  /** The node to which the owner submits first. */
  readonly node: number
  readonly steps: readonly OwnerStep[]
  /** The pause between the certification of one step and the next step. */
  readonly pauseMs: number
  /** How long the owner waits for an answer before asking another node. */
  readonly patienceMs: number
  /**
   * Whether the owner signs two conflicting registrations for each step that builds on an earlier one, and submits both
   * at once.
   */
  readonly torn: boolean
  /** Whether the owner waits for the name to be retired, and then claims it. */
  readonly follows: boolean
}

export type Change =
  | { readonly kind: 'add'; readonly node: number }
  | { readonly kind: 'remove'; readonly node: number }
  | { readonly kind: 'replace'; readonly node: number; readonly by: number }
  | { readonly kind: 'grammar' | 'quarantine' | 'invitations' | 'none' }

export interface ChangePlan {
  readonly atMs: number
  readonly change: Change
  /** A competing change for the same epoch, which the operators have also approved. */
  readonly rival: Change | undefined
  /** A member that announces no voting key for this epoch, if any. */
  readonly keyless: number | undefined
}

export type ScenarioEvent =
  | { readonly kind: 'crash'; readonly atMs: number; readonly node: number; readonly forMs: number }
  | {
      readonly kind: 'cut'
      readonly atMs: number
      readonly forMs: number
      /** Messages from each of these nodes to each node in `to` are lost. */
      readonly from: readonly number[]
      readonly to: readonly number[]
      readonly oneWay: boolean
    }
  | {
      readonly kind: 'slow-disk'
      readonly atMs: number
      readonly node: number
      readonly forMs: number
    }
  | { readonly kind: 'back-up'; readonly atMs: number; readonly node: number }
  | { readonly kind: 'restore'; readonly atMs: number; readonly node: number }
  | {
      readonly kind: 'drop'
      readonly atMs: number
      readonly forMs: number
      readonly what: readonly DroppedKind[]
      readonly from: readonly number[]
      readonly to: readonly number[]
      /** The fraction of matching messages to drop, in [0, 1]. */
      readonly share: number
    }
  | { readonly kind: 'look-up'; readonly atMs: number; readonly name: string }

/** The settings of a world in which names are by invitation. */
export interface InvitationPlan {
  /** Whether invitations are required from the genesis on, rather than only after a policy change. */
  readonly isFromStart: boolean
  /** The labels of the owners for whom no member vouches. */
  readonly uninvited: readonly string[]
  /** Whether liars vouch for several registrations under one number. */
  readonly areNumbersShared: boolean
}

/** The settings of a world in which members do not all have their operator's approval for a manifest. */
export interface ApprovalPlan {
  /** The times at which a thief of all backups sends a manifest that replaces every member. */
  readonly theftsAtMs: readonly number[]
  /** The number of changes that too few operators approve, and that are submitted before each planned change. */
  readonly stalledChanges: number
}

/** The loss of disks in a world, after which the operators try to recover it. */
export interface DisasterPlan {
  readonly backupsAtMs: number
  /** The disaster comes `delayMs` after this many slots have been decided. */
  readonly atDecision: number
  readonly delayMs: number
  /** The nodes whose disks take no part in the recovery. */
  readonly lost: readonly number[]
  /** Those of them whose backups take part. */
  readonly restored: readonly number[]
}

export interface Scenario {
  readonly seed: number
  readonly family: string
  /** The number of members in the genesis, which are nodes 0 to `members` - 1. */
  readonly members: number
  readonly nodes: readonly NodePlan[]
  readonly quality: LinkQuality
  /** The time at which all faults heal: message loss, partitions, slow disks and crashes end. Liars keep lying. */
  readonly healedAtMs: number
  readonly quarantineMs: number
  /** Undefined if names need no invitation. */
  readonly invitations: InvitationPlan | undefined
  /** Undefined if all operators approve every change, and no backup is stolen. */
  readonly approvals: ApprovalPlan | undefined
  readonly disaster?: DisasterPlan
  readonly owners: readonly OwnerPlan[]
  readonly changes: readonly ChangePlan[]
  readonly acts: readonly ScenarioEvent[]
}
