/**
 * Continues a lookup whose first answer is not confirmed: at two other nodes, then at a quorum, and otherwise with the
 * highest registration seen. See docs/protocol/checkpoints.md, "Clients".
 */
import { faultsTolerated } from '../../../proto/decisions/quorum.js'
import { checkpointFreshMs } from '../../../proto/limits.js'
import { markAsVerified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { type Deadline, narrowDeadline, remainingMs } from '../deadlines.js'
import { ClientError } from '../errors.js'
import type { Tell } from '../events.js'
import { predatesRecovery } from '../federation-recovery/earlier-pins.js'
import { lookupWithQuorumKeepingPins } from '../federation-recovery/pins.js'
import { fallbackNodesMax } from '../limits.js'
import { askUntilEnough } from './ask-until-enough.js'
import { searchForCheckpoint } from './checkpoint-search.js'
import type { Freshness } from './freshness.js'
import { lookupAtNodeRejectingStale } from './lookup-at-node.js'
import { isFinal, type LookupResult, lookupFieldsOf } from './lookup-result.js'
import { countsTowardsQuorum, type QuorumView } from './quorum-view.js'

export interface UnconfirmedLookup {
  readonly name: string
  /** The first answer, or the error `outdated` if it was older than the stored certificate. */
  readonly first: LookupResult | ClientError
  /** Whether the client had no certificate of the name before this lookup. */
  readonly isNewName: boolean
}

/**
 * Tries to confirm an answer, and returns the best one.
 * @throws ClientError `aborted`, `closed`, `contradiction`, `outdated`
 */
export async function confirmLookup(
  given: Context,
  { name, first, isNewName }: UnconfirmedLookup,
  deadline: Deadline,
): Promise<LookupResult> {
  // If the first node has served a former key of a new name, then the current key is no change for the user.
  const tell: Tell = (event) => {
    if (!(isNewName && event.kind === 'key-changed')) given.tell(event)
  }
  const context = { ...given, tell }
  const { freshness } = context
  const hasFailed = first instanceof ClientError
  const node = (hasFailed ? first.details.node : first.node) ?? ''
  await searchForCheckpoint(context, stepDeadline(context, deadline))
  if (!freshness.expectsCheckpoints) {
    if (hasFailed) throw first
    return first
  }
  const answers = hasFailed ? [] : [first]
  await askOtherNodes(context, name, node, answers, deadline)
  if (!answers.some(isFinal)) await askQuorum(context, name, answers, deadline)
  const found =
    answers.find(isFinal) ??
    answers.find(({ status, quorum }) => status === 'pending' && quorum !== undefined) ??
    (await bestUnconfirmed(context, name, node, answers))
  if (found === undefined) throw first
  if (!('formerHolder' in found)) return found
  const changes = answers.flatMap((one) => ('formerHolder' in one && one.formerHolder) || [])
  return { ...found, formerHolder: isNewName ? undefined : changes[0] }
}

/** Limits one step to a few round trips, and leaves the caller time to use the answer that it already has. */
function stepDeadline({ federation }: Context, deadline: Deadline): Deadline {
  return narrowDeadline(federation.quickRequestDeadline(deadline), remainingMs(deadline) / 3)
}

/** Asks other nodes until one has a fresh answer, and appends their answers. */
async function askOtherNodes(
  context: Context,
  name: string,
  node: string,
  answers: LookupResult[],
  deadline: Deadline,
): Promise<void> {
  const { federation, freshness, clock } = context
  if (freshness.hasFailedRecently('other-nodes')) return
  const step = stepDeadline(context, deadline)
  const others = federation.inRandomOrder().addresses.filter((one) => one !== node)
  const isPending = () => answers.some(({ status }) => status === 'pending')
  await askUntilEnough({
    candidates: others.slice(0, fallbackNodesMax),
    needed: 1,
    hedgeDelayMs: federation.doubtMs,
    clock,
    async ask(address, stop) {
      const signal = step.signal ? AbortSignal.any([step.signal, stop]) : stop
      const found = await federation
        .withNodeAt(address, { ...step, signal }, (other, share) =>
          lookupAtNodeRejectingStale(context, other, name, share, { withProofs: true }),
        )
        .catch(ignoreNodeFailure)
      // A name that is being registered is absent from every checkpoint so far, so only a quorum can settle it.
      if (found === undefined || (found.status === 'absent' && isPending())) return false
      answers.push(found)
      return isFinal(found)
    },
  })
  const fresh = answers.find((one) => one.proof)
  if (fresh) await federation.preferFreshNode(fresh.node, node)
  // A name that is being decided says nothing about the lookups of other names.
  else if (!isPending()) freshness.recordFailure('other-nodes')
}

/** Asks a quorum, unless that is bound to fail, and appends its answer. */
async function askQuorum(
  context: Context,
  name: string,
  answers: LookupResult[],
  deadline: Deadline,
): Promise<void> {
  const { federation, freshness } = context
  if (freshness.hasFailedRecently('quorum')) return
  const { members, quorum } = federation.newest
  const responsive = members.filter(({ nodeKey }) => !federation.timedOutInLastMinute(nodeKey))
  const step = stepDeadline(context, deadline)
  const found =
    responsive.length < quorum
      ? undefined
      : await lookupWithQuorumKeepingPins(context, name, step).catch(ignoreNodeFailure)
  if (found === undefined) return freshness.recordFailure('quorum')
  answers.push(found)
  if (found.quorum && showsDowngrade(context, found.quorum)) await freshness.recordNoCheckpoints()
}

/** Whether a quorum runs a version without checkpoints. The other members are then too few to sign one. */
function showsDowngrade({ federation }: Context, { members, needed }: QuorumView): boolean {
  const older = members
    .filter(countsTowardsQuorum)
    .filter(({ node = '' }) => federation.introductionOf(node)?.supportsCheckpoints === false)
  return older.length >= needed
}

/** Rethrows the errors that must end the lookup, although it already has an answer. */
function ignoreNodeFailure(error: unknown): undefined {
  const isFatal =
    !(error instanceof ClientError) || ['aborted', 'closed', 'contradiction'].includes(error.code)
  if (isFatal) throw error
}

/** Returns the highest registration seen. Every verified certificate was stored, so that is the stored one. */
async function bestUnconfirmed(
  context: Context,
  name: string,
  node: string,
  answers: readonly LookupResult[],
): Promise<LookupResult | undefined> {
  const stored = await context.memory.loadCertificate(name)
  const isUsable = stored !== undefined && !predatesRecovery(context, stored)
  const matching = answers.filter((one) =>
    isUsable ? 'holder' in one && one.holder.sequence === stored.registration.sequence : true,
  )
  const [best] = matching.toSorted((a, b) => (provenUntilMs(b) ?? 0) - (provenUntilMs(a) ?? 0))
  const freshness = labelOf(context, best, answers)
  const suspension = context.suspensions.of(name)
  const suspended = suspension && { suspension }
  if (best) return { ...best, freshness, ...('holder' in best && suspended) }
  if (!isUsable) return undefined
  const fields = { ...lookupFieldsOf(markAsVerified(stored)), ...suspended }
  return {
    name,
    node,
    ...fields,
    quorum: undefined,
    formerHolder: undefined,
    settled: false,
    freshness,
  }
}

function provenUntilMs({ freshness }: LookupResult): number | undefined {
  return freshness.state === 'unconfirmed' ? freshness.sinceMs : freshness.atMs
}

function labelOf(
  context: Context,
  best: LookupResult | undefined,
  answers: readonly LookupResult[],
): Freshness {
  const label = context.freshness.unconfirmed()
  const sinceMs = (best && provenUntilMs(best)) ?? label.sinceMs
  const [byCheckpoint] = answers.flatMap(({ freshness }) =>
    freshness.state === 'unconfirmed' ? (freshness.clockOffsetMs ?? []) : [],
  )
  const clockOffsetMs = clockOffsetByMembers(context) ?? byCheckpoint
  if (clockOffsetMs === undefined) return { ...label, sinceMs }
  return { ...label, sinceMs, cause: 'clock', clockOffsetMs }
}

/**
 * Returns the offset of this device's clock, if more members report it than can be dishonest. A single liar could
 * otherwise talk the user into setting the clock back to the time of an old checkpoint.
 */
function clockOffsetByMembers({ federation }: Context): number | undefined {
  const { members } = federation.newest
  const offsets = members
    .flatMap(({ nodeKey }) => federation.introductionOf(federation.addressOf(nodeKey) ?? '') ?? [])
    .map(({ clockOffsetMs }) => Math.round(clockOffsetMs))
    .sort((a, b) => a - b)
  const faults = faultsTolerated(members.length)
  const [low = 0, high = 0] = [offsets.at(faults), offsets.at(-1 - faults)]
  // A checkpoint is up to two minutes old when it is served, so a clock that is a little less ahead also rejects it.
  if (low < -0.8 * checkpointFreshMs) return low
  return high > checkpointFreshMs ? high : undefined
}
