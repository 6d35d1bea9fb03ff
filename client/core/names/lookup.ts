/**
 * Looks up the owner of a name, normally at a single node. See docs/protocol/names.md, "Certificates", and
 * docs/protocol/checkpoints.md, "Clients".
 */

import { RefusedError } from '../../../proto/errors.js'
import { firstValidEpochOf } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { parseTypedName } from '../../../proto/names/names.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import type { Assurance } from './freshness.js'
import {
  isFromUnsettledNode,
  lookupAtNodeRejectingStale,
  nodeNotUpToDateError,
} from './lookup-at-node.js'
import { type FoundName, isFinal, type LookupResult } from './lookup-result.js'

export { type Assurance, assurances } from './freshness.js'

/** Returns the normal form of a typed name: `bob` for `@Bob`. @throws ClientError `invalid-name` */
export function normalizeName(text: string): string {
  try {
    return parseTypedName(text)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-name', error.message)
    throw error
  }
}

/**
 * Looks up a name. One request suffices if the node proves that its answer is fresh. Otherwise the lookup falls back to
 * other nodes, and the result's `freshness` says whether that has helped.
 */
export async function lookup(
  context: Context,
  name: string,
  deadline: Deadline,
  assurance: Assurance = context.assurance,
): Promise<LookupResult> {
  const lookupName =
    assurance === 'quorum'
      ? (await import('../federation-recovery/pins.js')).lookupWithQuorumKeepingPins
      : lookupWithFallback
  const found = await lookupName(context, name, deadline)
  // Undecided names and federation recoveries have notices of their own.
  const isSpecial = found.status === 'pending' || 'pinned' in found
  if (isSpecial) return found
  const { freshness } = context
  // A search for checkpoints may have ended since the answer was labelled.
  const mayBeOlder = found.freshness.state === 'unconfirmed' && !freshness.expectsCheckpoints
  const label = mayBeOlder ? freshness.unconfirmed() : found.freshness
  await freshness.report(label)
  return { ...found, freshness: label }
}

async function lookupWithFallback(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<LookupResult> {
  const { freshness, memory } = context
  const stored = await memory.loadCertificate(name)
  const first = await lookupAtFirstNode(context, name, stored, deadline).catch(returnIfOutdated)
  if (!(first instanceof ClientError)) {
    if (isFinal(first) || !(freshness.expectsCheckpoints || freshness.isSearchDue)) return first
  }
  const { confirmLookup } = await import('./lookup-fallback.js')
  return confirmLookup(context, { name, first, isNewName: stored === undefined }, deadline)
}

function returnIfOutdated(error: unknown): ClientError {
  if (error instanceof ClientError && error.code === 'outdated') return error
  throw error
}

/**
 * Looks up a name at one node after another, until one responds. In a federation without checkpoints, a certificate from
 * a node that has not settled in its epoch is returned only if no other node gives a better response.
 * @returns The error `outdated` if the response is older than the stored certificate, and the fallback can use that one.
 */
async function lookupAtFirstNode(
  context: Context,
  name: string,
  stored: Certificate | undefined,
  deadline: Deadline,
): Promise<LookupResult | ClientError> {
  let unsettled: FoundName | undefined
  try {
    // A client prefers one node, which could keep a name suspended by withholding the lift.
    const isSuspended = context.suspensions.of(name) !== undefined
    const federation = isSuspended ? context.federation.inRandomOrder() : context.federation
    // The name's first home node sees its messages anyway. Any other node would learn from the lookup when one is sent.
    // Only checkpoints limit how long a single node can withhold a change.
    const home =
      context.freshness.expectsCheckpoints && !isSuspended
        ? stored?.registration.homeNodes[0]
        : undefined
    const lookUpAt = async (
      node: IntroducedNode,
      nodeDeadline: Deadline,
    ): Promise<LookupResult | ClientError> => {
      const share = federation.quickRequestDeadline(nodeDeadline)
      const found = await lookupAtNodeRejectingStale(context, node, name, share, {
        withProofs: true,
      }).catch(returnIfOutdated)
      // The fallback also asks other nodes, but limits the time that they may take.
      const { expectsCheckpoints } = context.freshness
      if (found instanceof ClientError) {
        const hasStored = stored && stored.epoch >= firstValidEpochOf(federation.chain)
        if (expectsCheckpoints && hasStored && !unsettled) return found
        throw found
      }
      const hasFallback = expectsCheckpoints && !('pinned' in found)
      if (hasFallback || !isFromUnsettledNode(found)) return withFormerHolder(found, unsettled)
      // This certificate is at least as new as an earlier one, or `lookupAtNodeRejectingStale` would have thrown `outdated`.
      unsettled = withFormerHolder(found, unsettled)
      throw nodeNotUpToDateError(found)
    }
    return await federation.withNodeFailover(deadline, lookUpAt, [], home)
  } catch (error) {
    const isCancelled = error instanceof ClientError && ['aborted', 'closed'].includes(error.code)
    if (unsettled === undefined || isCancelled) throw error
    return unsettled
  }
}

/**
 * Carries `formerHolder` over from an earlier response, because only the first certificate that shows a key change
 * reports it.
 */
function withFormerHolder<Found extends LookupResult>(
  found: Found,
  earlier: FoundName | undefined,
): Found {
  if (!('formerHolder' in found)) return found
  return { ...found, formerHolder: found.formerHolder ?? earlier?.formerHolder }
}
