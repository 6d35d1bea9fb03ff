/** Summarises a node's status in one sentence, which is the first thing that its operator reads. */
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import type { NodeState } from '../../proto/members/presence.js'
import type { CheckpointState } from './checkpoint-status.js'
import type { Health } from './health.js'
import type { PeerStatus } from './peer-status.js'
import type { QuorumAssessment } from './quorum.js'

export interface SummaryInput {
  readonly state: NodeState
  readonly health: Health
  readonly peers: readonly Pick<PeerStatus, 'member' | 'agrees'>[]
  readonly quorum: QuorumAssessment
  /** The number of certificates that this node is known to be missing. */
  readonly lag: number
  readonly epochChange: string | undefined
  readonly checkpoint: CheckpointState
  readonly pendingRecovery?: 'approved' | 'announced' | undefined
}

export function summariseStatus(input: SummaryInput): string {
  const { state, health, peers, quorum, lag, epochChange } = input
  if (state === 'starting') return 'The node is starting.'
  if (state === 'stopping') return 'The node is stopping.'
  if (input.pendingRecovery === 'announced')
    return 'The federation was recovered without this node.'
  if (input.pendingRecovery === 'approved')
    return 'This node has approved a recovery, and has not installed it yet.'
  if (!health.healthy) return health.reasons.join(' ')
  if (quorum.cause === 'lost') return 'The quorum is lost: names and members cannot change.'
  if (epochChange !== undefined) return epochChange
  if (quorum.cause === 'unreachable') return 'This node reaches no quorum that can vote.'
  if (quorum.cause === 'waiting') return 'No quorum can vote yet, so registrations wait.'
  if (state === 'synchronising') {
    const missing =
      lag === 0
        ? ''
        : `: ${countWithNoun(lag, 'registration is', 'registrations are')} missing here`
    return `The node is catching up${missing}.`
  }
  if (input.checkpoint === 'stale')
    return 'The node has no fresh checkpoint, so clients cannot confirm its answers.'
  if (input.checkpoint === 'late') return 'The node is running, but its next checkpoint is overdue.'
  const { agreeing, others } = countAgreeingMembers(peers)
  if (others === 0) return 'The node is running.'
  const doubt = quorum.canVote === 'unknown' ? ' It is unknown whether a quorum can vote.' : ''
  return `The node is running and has the same names as ${agreeing} of ${countWithNoun(others, 'other member')}.${doubt}`
}

export function countAgreeingMembers(peers: SummaryInput['peers']) {
  const members = peers.filter(({ member }) => member !== null)
  const agreeing = members.filter(({ agrees }) => agrees === true)
  return { agreeing: agreeing.length, others: members.length }
}
