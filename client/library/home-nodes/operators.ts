/** Implements `rookery.operators`. It is loaded on first use. */
import { contextOf } from '../../core/client-context.js'
import type { CallOptions } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { fetchMemberLabels } from '../../core/nodes/member-labels.js'
import { findReportRecipient } from '../../core/nodes/report-recipient.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import type { Operators } from '../interface/home-nodes.js'
import type { ActiveName } from '../messenger/active-name.js'

export async function findOperators(
  activeName: ActiveName,
  { timeoutMs = activeName.timeoutMs, signal }: CallOptions,
): Promise<Operators> {
  const { federation, clock } = contextOf(activeName.requireClient())
  const deadline = deadlineIn(clock, timeoutMs, signal)
  const [members, reportsTo] = await Promise.all([
    fetchMemberLabels(federation, deadline),
    findReportRecipient(federation, deadline).catch((error: unknown) => {
      // The labels are useful even if too few members answer to agree on a name.
      if (!isUnreachableError(error)) throw error
    }),
  ])
  return { members, ...(reportsTo && { reportsTo }) }
}
