/** Summarises a node's status in one sentence, which is the first thing that its operator reads. */
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import type { NodeState } from '../../proto/members/presence.js'
import type { Health } from './health.js'
import type { PeerStatus } from './peer-status.js'

export interface SummaryInput {
  readonly state: NodeState
  readonly health: Health
  readonly peers: readonly Pick<PeerStatus, 'member' | 'agrees'>[]
  /** The number of names that this node is known to be missing. */
  readonly lag: number
  readonly epochChange: string | undefined
}

export function summariseStatus({ state, health, peers, lag, epochChange }: SummaryInput): string {
  if (state === 'starting') return 'The node is starting.'
  if (state === 'stopping') return 'The node is stopping.'
  if (!health.healthy) return health.reasons.join(' ')
  if (epochChange !== undefined) return epochChange
  if (state === 'synchronising') {
    const missing = lag === 0 ? '' : `: ${countWithNoun(lag, 'name is', 'names are')} missing here`
    return `The node is catching up${missing}.`
  }
  const { agreeing, others } = countAgreeingMembers(peers)
  if (others === 0) return 'The node is running.'
  return `The node is running and has the same names as ${agreeing} of ${countWithNoun(others, 'other member')}.`
}

export function countAgreeingMembers(peers: SummaryInput['peers']) {
  const members = peers.filter(({ member }) => member !== null)
  const agreeing = members.filter(({ agrees }) => agrees === true)
  return { agreeing: agreeing.length, others: members.length }
}
