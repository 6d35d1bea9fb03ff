import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { ClientError } from '../../../core/errors.js'
import { isNodeUnresponsive } from '../../../core/requests/failures.js'
import type { OrderedPostResult } from '../../mail/mail.js'
import { hasKey, loadMlsState } from '../../membership/group-states.js'
import { describeGroup } from '../../mls/group.js'
import { supportsMessageStates } from '../../mls/leaf-capabilities.js'
import {
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from '../../runtime/messenger-deps.js'
import { standbyNodesOf } from '../../send/log-copies.js'
import { outgoingEnvelopeOf } from '../../send/outgoing-envelopes.js'
import type { GroupRow, PendingCommitRow, UnprovenCommitRow } from '../../store/rows/group-rows.js'
import { commitSlotOf } from './commit-order.js'

/** How long after its last answer a replacement is asked first. */
const catchingUpMs = 30_000

interface LastAnswer {
  readonly node: Uint8Array
  /** The time by the monotonic clock. */
  readonly atMs: number
}

/** The replacement that has last supplied a commit, for each group of a messenger. */
const lastReplacements = new WeakMap<MessengerDeps, Map<string, LastAnswer>>()

/**
 * Posts a commit to the sequencer, which either gives it the slot or returns the commit that holds it. The group's
 * original sequencer is asked first, even if it is no longer a home node of the creator, because it still knows
 * the slots that it has given out.
 */
export async function postToSequencer(
  deps: MessengerDeps,
  group: GroupRow,
  commit: PendingCommitRow | UnprovenCommitRow,
): Promise<OrderedPostResult> {
  const envelope = outgoingEnvelopeOf(group.creator, commit)
  return askSequencer(
    deps,
    group,
    (sequencer) =>
      deps.mail.postInOrder(envelope, commitSlotOf(commit), sequencer, newRequestDeadline(deps)),
    'before' in commit ? ({ outcome }) => outcome === 'conflict' : undefined,
  )
}

/**
 * Sends a request to the group's original sequencer, and then to its replacement if it has one.
 * @param hasCommit Given for a slot that is probably taken. If the replacement has just supplied the commit before, it is
 *   asked first, which saves two of three round trips. Only an answer with a commit then counts.
 */
export async function askSequencer<Answer>(
  deps: MessengerDeps,
  group: GroupRow,
  ask: (sequencer: Uint8Array) => Promise<Answer>,
  hasCommit?: (answer: Answer) => boolean,
): Promise<Answer> {
  const replacements = lastReplacements.get(deps) ?? new Map<string, LastAnswer>()
  lastReplacements.set(deps, replacements)
  const key = `${group.key} ${group.creator} ${bytesToHex(group.sequencer)}`
  const askReplacement = async (node: Uint8Array): Promise<Answer> => {
    const answer = await ask(node)
    if (hasCommit?.(answer)) replacements.set(key, { node, atMs: deps.clock.elapsedMs() })
    return answer
  }
  const last = replacements.get(key)
  replacements.delete(key)
  if (hasCommit && last && deps.clock.elapsedMs() - last.atMs < catchingUpMs) {
    const answer = await askReplacement(last.node).catch(
      (error: unknown) => void rethrowIfFault(error),
    )
    if (answer !== undefined && hasCommit(answer)) return answer
  }
  try {
    return await ask(group.sequencer)
  } catch (error) {
    const next = await replacementSequencerAfterError(deps, group, error)
    if (next === undefined) throw error
    return askReplacement(next)
  }
}

/** Returns the node that replaces the group's original sequencer after this error, or undefined if none does. */
async function replacementSequencerAfterError(
  deps: MessengerDeps,
  { key, creator, sequencer }: GroupRow,
  error: unknown,
): Promise<Uint8Array | undefined> {
  const isRefused = isNotHome(error)
  const { transactions } = deps
  if (!(isRefused || isNodeUnresponsive(error))) return undefined
  const { homeNodes } = await deps.nameCache.lookUpAndNotify(creator, newRequestDeadline(deps), {
    isFresh: isRefused,
  })
  if (hasKey(homeNodes, sequencer)) return undefined
  // Older clients know only the original sequencer, so switching would split the group.
  const allSupportFailover = await transactions.step(async (transaction) => {
    const group = await loadMlsState(deps, transaction, key)
    return describeGroup(group).members.every(({ leafIndex }) =>
      supportsMessageStates(group, leafIndex),
    )
  })
  return allSupportFailover ? standbyNodesOf(homeNodes, key, sequencer)[0] : undefined
}

/** Returns the node that orders a group whose members read logs, if it is not the group's own. It changes whenever the creator leaves it. */
export function replacementOf({ mail }: MessengerDeps, group: GroupRow): Uint8Array | undefined {
  const homeNodes = mail.remembered(group.creator)?.addressee?.homeNodes ?? []
  if (group.upkeep === undefined || hasKey(homeNodes, group.sequencer)) return undefined
  return standbyNodesOf(homeNodes, group.key, group.sequencer)[0]
}

export function isNotHome(error: unknown): boolean {
  return error instanceof ClientError && error.details.refusal?.code === 'not-home'
}
