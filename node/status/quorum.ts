/**
 * Determines whether a quorum of members can vote, as far as this node can see. Members that are online may still be
 * unable to vote, for example after a restore from a backup, which contains no voting key.
 */
import type { VotingState } from '../../cluster/messages.js'
import type { DriverStatus } from '../../cluster/ports.js'
import type { Manifest, Member } from '../../proto/members/manifest.js'
import type { StatusReport } from '../peers/peer-reports.js'
import type { ReceivedPresence } from '../peers/presences.js'
import { memberSilenceGraceMs } from '../settings.js'

/**
 * Whether a member can vote in this node's epoch.
 * - `yes`: it can.
 * - `no-key`: it has no voting key, as after a restore from a backup.
 * - `old-copy`: it runs from an old copy of its data directory, and must not vote.
 * - `waiting`: it is changing the epoch or checking its last votes, and votes once enough members have answered.
 * - `unreachable`: this node has no contact with it.
 * - `unknown`: it has not reported on this epoch. It may run an older version, or have no direct connection.
 */
export type MemberVoting = 'yes' | 'no-key' | 'old-copy' | 'waiting' | 'unreachable' | 'unknown'

export interface Voter {
  /** The node key in hex. */
  readonly nodeKey: string
  readonly voting: MemberVoting
}

export interface QuorumAssessment {
  readonly canVote: 'yes' | 'no' | 'unknown'
  /** The number of members that are known to be able to vote. */
  readonly voters: number
  /**
   * Why no quorum can vote: too many members have `lost` their ability for good, too many are `unreachable`, or enough
   * are only `waiting`. Undefined unless `canVote` is `no`.
   */
  readonly cause: 'lost' | 'unreachable' | 'waiting' | undefined
  /** The explanation for the operator, with advice. Undefined if a quorum can vote. */
  readonly reason: string | undefined
}

/** Returns the voting state that this node reports to its peers. */
export function ownVotingState({ voting }: Pick<DriverStatus, 'voting'>): VotingState {
  if (voting === true) return 'yes'
  const states = {
    mirror: 'no-key',
    unlisted: 'no-key',
    'no-key': 'no-key',
    restored: 'old-copy',
    settling: 'waiting',
    asking: 'waiting',
  } as const
  return states[voting.code]
}

/** The information that this node has about another member. */
export interface MemberObservation {
  readonly isConnected: boolean
  readonly report: StatusReport | undefined
  readonly received: ReceivedPresence | undefined
  readonly nowMs: number
}

/** Returns whether another member can vote in the given epoch. */
export function votingOfMember(
  { votingKey }: Member,
  epoch: number,
  { isConnected, report, received, nowMs }: MemberObservation,
): MemberVoting {
  if (votingKey === undefined) return 'no-key'
  if (report?.epoch === epoch) return report.voting
  // Gossip carries the votes of a member that has no direct connection to this node, just as it carries its presence.
  const isHeard =
    received !== undefined &&
    received.presence.state !== 'stopping' &&
    Math.abs(nowMs - received.heardAtMs) < memberSilenceGraceMs
  if (!isConnected && !isHeard) return 'unreachable'
  const theirEpoch = report?.epoch ?? received?.presence.epoch ?? epoch
  return theirEpoch < epoch ? 'waiting' : 'unknown'
}

/** Whether a member needs a change of the manifest before it can vote again. */
export function hasLostVote({ voting }: { readonly voting: MemberVoting | null }): boolean {
  return voting === 'no-key' || voting === 'old-copy'
}

/** @param members All members of the epoch, including this node if it is one. */
export function assessQuorum(
  members: readonly Voter[],
  { quorum }: Pick<Manifest, 'quorum'>,
): QuorumAssessment {
  const count = (state: MemberVoting) => members.filter(({ voting }) => voting === state).length
  const voters = count('yes')
  if (voters >= quorum) return { canVote: 'yes', voters, cause: undefined, reason: undefined }
  const tally = `${voters} of ${members.length}, and ${quorum} are needed`
  const details = describeNonVoters(members)
  if (voters + count('unknown') >= quorum) {
    const reason =
      `It is unknown whether a quorum can vote. Members known to vote: ${tally}. ${details} ` +
      'Members report once they run a current version and are connected to this node.'
    return { canVote: 'unknown', voters, cause: undefined, reason }
  }
  const isLost = members.length - members.filter(hasLostVote).length < quorum
  const isWaiting = voters + count('unknown') + count('waiting') >= quorum
  const cause = isLost ? 'lost' : isWaiting ? 'waiting' : 'unreachable'
  const { problem, advice } = explanations[cause]
  const reason = `${problem} Members known to vote: ${tally}. ${details} ${advice}`
  return { canVote: 'no', voters, cause, reason }
}

const explanations = {
  lost: {
    problem: 'The quorum is lost: names and members cannot change.',
    advice:
      'No proposal can repair this. Keep all data directories and backups, and use rookery-node recover: see docs/when-things-go-wrong.md.',
  },
  unreachable: {
    problem: 'This node reaches no quorum that can vote, so it cannot register or change names.',
    advice:
      'Start the unreachable members from their own data directories, not from backups, or repair the connections. If their disks are lost, use rookery-node recover.',
  },
  waiting: {
    problem: 'No quorum can vote yet, so registrations wait.',
    advice: 'If this lasts for minutes, start all members, including those that were just removed.',
  },
} as const

const nonVoterLabels = [
  ['no-key', 'No voting key'],
  ['old-copy', 'Running from an old copy'],
  ['unreachable', 'Unreachable'],
  ['waiting', 'Waiting for other members'],
  ['unknown', 'No report'],
] as const

function describeNonVoters(members: readonly Voter[]): string {
  const sentences = nonVoterLabels.flatMap(([state, label]) => {
    const keys = members.flatMap((one) => (one.voting === state ? one.nodeKey.slice(0, 8) : []))
    return keys.length === 0 ? [] : `${label}: ${keys.join(', ')}.`
  })
  return sentences.join(' ')
}
