/** Fetches a poll file from any member, by the hash in the poll's link. See docs/protocol/polls.md, "The poll file". */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { type Manifest, manifestAtEpoch } from '../../../proto/members/manifest.js'
import { verifyPollFile } from '../../../proto/polls/poll-checks.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import { askUntilEnough } from '../names/ask-until-enough.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { isUnreachableError, mostInformativeError } from '../requests/failures.js'
import { shuffled } from '../shuffled.js'
import { askMembersInParallel, isPollsUnsupported } from './ask-members.js'

/** The fraction of a node's timeout after which a further member is asked as well. */
const hedgeFraction = 1 / 5

/**
 * Fetches and verifies a poll file, trying the members in random order.
 * @throws ClientError `unknown-name` if no member has the file, `no-quorum` if no member supports polls,
 *   `invalid-input` if the file is invalid, and the errors of node requests
 */
export async function fetchVerifiedPollFile(
  context: Pick<Context, 'federation' | 'clock' | 'random'>,
  fileHash: Uint8Array,
  deadline: Deadline,
): Promise<Verified<PollFile>> {
  const { federation, clock, random } = context
  const { newest } = federation
  const failures: ClientError[] = []
  let found: Verified<PollFile> | undefined
  await askUntilEnough({
    candidates: shuffled(
      newest.members.map((_, member) => member),
      random,
    ),
    needed: 1,
    hedgeDelayMs: federation.nodeShareMs * hedgeFraction,
    clock,
    async ask(member, stop) {
      const signal = deadline.signal ? AbortSignal.any([deadline.signal, stop]) : stop
      const ask = (node: IntroducedNode, nodeDeadline: Deadline) =>
        fetchPollFileFromNode(context, node, fileHash, nodeDeadline)
      const question = { members: [member], ask }
      const asking = askMembersInParallel(federation, newest, question, { ...deadline, signal })
      const [outcome] = await asking
      if (outcome?.error) failures.push(outcome.error)
      found ??= outcome?.answer
      return outcome?.answer !== undefined
    },
  })
  if (found !== undefined) return found
  if (failures.every(isPollsUnsupported)) {
    throw new ClientError('no-quorum', 'The nodes of this community do not support polls yet.')
  }
  const others = failures.filter((one) => !isPollsUnsupported(one))
  const isUnknown = others.some(({ details }) => details.refusal?.code === 'no-ballot')
  if (isUnknown && !others.some(isUnreachableError)) {
    throw new ClientError('unknown-name', 'Poll not found. It may have ended long ago.')
  }
  throw others.find(({ code }) => code === 'invalid-input') ?? mostInformativeError(others)
}

async function fetchPollFileFromNode(
  { federation }: Pick<Context, 'federation'>,
  { address }: IntroducedNode,
  fileHash: Uint8Array,
  deadline: Deadline,
): Promise<Verified<PollFile>> {
  const request = { kind: 'read-poll', fileHash } as const
  const { file } = (await federation.ask(address, request, deadline)).body
  if (!equalBytes(file.hash, fileHash)) throw misbehaviour(address, 'answer', 'it is another poll.')
  const { epoch } = file.head
  await federation.answers.fetchManifestsUpToEpoch(epoch, address, deadline)
  return requireValidPoll(file, manifestAtEpoch(federation.chain, epoch))
}

/**
 * Verifies a poll file against the manifest of its epoch.
 * @throws ClientError `invalid-input`
 */
export function requireValidPoll(file: PollFile, manifest: Manifest): Verified<PollFile> {
  try {
    return verifyPollFile(file, manifest, portableSignatures)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new ClientError('invalid-input', `This poll is not valid: ${error.message}`)
  }
}
