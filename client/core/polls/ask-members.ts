/** Sends the same poll request to several members in parallel, and reports the outcome for each. */
import type { Manifest } from '../../../proto/members/manifest.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { discoverMemberAddresses, learnPresencesFromNode } from '../nodes/discover-members.js'
import type { Federation } from '../nodes/federation.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'

export interface MemberOutcome<Answer> {
  /** The member's index in the manifest. */
  readonly member: number
  /** The member's response. Undefined if `error` is set. */
  readonly answer?: Answer
  readonly error?: ClientError
}

export interface MembersRequest<Answer> {
  /** The manifest indexes of the members to ask. */
  readonly members: readonly number[]
  readonly ask: (node: IntroducedNode, deadline: Deadline, member: number) => Promise<Answer>
  /** Returns the deadline for one member. It defaults to the usual deadline for one node. */
  readonly shareOf?: (deadline: Deadline) => Deadline
}

/**
 * Asks the members in parallel, and returns each member's response or error.
 * @throws ClientError `aborted`, `closed`
 */
export async function askMembersInParallel<Answer>(
  federation: Federation,
  manifest: Pick<Manifest, 'members'>,
  {
    members,
    ask,
    shareOf = (deadline) => federation.deadlineShareForNode(deadline),
  }: MembersRequest<Answer>,
  deadline: Deadline,
): Promise<readonly MemberOutcome<Answer>[]> {
  const isUnknown = members.some((member) => {
    const key = manifest.members[member]?.nodeKey
    return key !== undefined && federation.addressOf(key) === undefined
  })
  if (isUnknown)
    await discoverMemberAddresses(federation, federation.quickRequestDeadline(deadline))
  const addressOf = (member: number): string | undefined => {
    const key = manifest.members[member]?.nodeKey
    return key && federation.addressOf(key)
  }
  const askedAt = members.map(addressOf)
  const askMember = async (member: number): Promise<MemberOutcome<Answer>> => {
    const entry = manifest.members[member]
    if (entry === undefined) throw new RangeError(`There is no member ${member}`)
    try {
      const answer = await federation.withMemberNode(
        entry,
        shareOf(deadline),
        (node, nodeDeadline) => {
          if (!node.supportsPolls) throw pollsUnsupportedError(node)
          return ask(node, nodeDeadline, member)
        },
      )
      return { member, answer }
    } catch (error) {
      if (!(error instanceof ClientError) || isAbortedOrClosed(error)) throw error
      return { member, error }
    }
  }
  const outcomes = await Promise.all(members.map(askMember))
  const isSilent = outcomes.some(({ error }) => error?.code === 'timeout')
  const helper = outcomes.find(({ answer }) => answer !== undefined)
  const address = helper && addressOf(helper.member)
  // An unresponsive member may have moved. Fetch the addresses from a member that responded, and ask again.
  if (isSilent && address !== undefined) {
    await learnPresencesFromNode(
      federation,
      address,
      federation.quickRequestDeadline(deadline),
      () => false,
    )
  }
  return Promise.all(
    outcomes.map((outcome, i) =>
      outcome.error?.code === 'timeout' && addressOf(outcome.member) !== askedAt[i]
        ? askMember(outcome.member)
        : outcome,
    ),
  )
}

/** Asks a member about a poll. If the member missed the poll's file, sends it the file and asks again. */
export async function askWithFile<Answer>(
  federation: Federation,
  { address, file }: { readonly address: string; readonly file: PollFile },
  deadline: Deadline,
  ask: () => Promise<Answer>,
): Promise<Answer> {
  try {
    return await ask()
  } catch (error) {
    if (!(error instanceof ClientError) || error.details.refusal?.code !== 'no-ballot') throw error
    await federation.ask(address, { kind: 'keep-poll', file }, deadline)
    return ask()
  }
}

function isAbortedOrClosed({ code }: ClientError): boolean {
  return code === 'aborted' || code === 'closed'
}

const unsupportedCode = 'unsupported-version'

/**
 * Creates the refusal for a member that does not support polls. Such a member is not asked, since it would reject the
 * request as malformed.
 */
function pollsUnsupportedError({ address: node }: IntroducedNode): ClientError {
  const sentence = 'This member runs an older version without polls.'
  const refusal = { code: unsupportedCode, sentence, retry: false, retryAfterMs: 0 } as const
  return new ClientError('refused', sentence, { node, refusal })
}

/** Whether the error means that the member does not support polls. */
export function isPollsUnsupported({ details }: ClientError): boolean {
  return details.refusal?.code === unsupportedCode
}

/** Whether the error is a refusal that the member does not expect to change on a retry. */
export function isFinalRefusal({ code, details: { refusal } }: ClientError): boolean {
  return code === 'refused' && refusal !== undefined && !refusal.retry
}
