/** Finds the name that receives users' reports of abuse. See docs/protocol/requests.md, "The recipient of reports". */
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { discoverMemberAddresses } from './discover-members.js'
import type { Federation } from './federation.js'

/**
 * Asks all members, and returns the name that more than half of them announce. A single dishonest member could
 * otherwise collect the reports under a name of its own. Mirrors do not count, because anybody can run one.
 * @returns Undefined if no name has such a majority.
 * @throws ClientError `timeout` if the result depends on members that did not answer; `aborted`, `closed`
 */
export async function findReportRecipient(
  federation: Federation,
  deadline: Deadline,
): Promise<string | undefined> {
  await discoverMemberAddresses(federation, federation.quickRequestDeadline(deadline))
  const { members, epoch } = federation.newest
  const majority = Math.floor(members.length / 2) + 1
  const votes = new Map<string, number>()
  let unanswered = members.length
  const leader = () => [...votes].sort(([, a], [, b]) => b - a)[0] ?? ([undefined, 0] as const)
  const isDecided = () => leader()[1] >= majority || leader()[1] + unanswered < majority

  const decided = new AbortController()
  const signal = AbortSignal.any([decided.signal, ...(deadline.signal ? [deadline.signal] : [])])
  const share = federation.deadlineShareForNode({ ...deadline, signal })
  const asking = members.map(async (member) => {
    try {
      // The cached answer to an earlier Hello may be hours old.
      const { reportsTo } = await federation.withMemberNode(member, share, ({ address }) =>
        federation.answers.hello(address, share),
      )
      unanswered -= 1
      if (reportsTo !== undefined) votes.set(reportsTo, (votes.get(reportsTo) ?? 0) + 1)
      if (isDecided()) decided.abort()
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      if (error.code === 'closed' || deadline.signal?.aborted) throw error
    }
  })
  await Promise.all(asking)

  // A Hello has brought a newer manifest, whose members decide.
  if (federation.newest.epoch !== epoch) return findReportRecipient(federation, deadline)
  if (!isDecided()) {
    throw new ClientError('timeout', 'Too few nodes answered to tell who receives reports.')
  }
  const [name, count] = leader()
  return count >= majority ? name : undefined
}
