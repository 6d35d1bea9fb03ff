/**
 * Creates a poll, or the passes of a service, together with all members. See docs/protocol/polls.md, "The poll file".
 */
import { type Manifest, manifestAtEpoch } from '../../../proto/members/manifest.js'
import { isValidPollKey, verifyPollFile } from '../../../proto/polls/poll-checks.js'
import {
  encodePollFile,
  encodePollHead,
  keysPerMember,
  type PollFile,
  type PollHead,
  type PollHeadContent,
  type PollKey,
  type PollMember,
  pollSigningBytes,
  type SignedPollHead,
} from '../../../proto/polls/poll-file.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Signer, Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import {
  askMembersInParallel,
  isFinalRefusal,
  isPollsUnsupported,
  type MemberOutcome,
} from './ask-members.js'

/**
 * A signed poll that the members have not stored yet. A member keeps only the first poll file that it receives, so
 * retries must send the same file.
 */
export interface PendingPoll extends SignedPollHead {
  /** The poll file, if an earlier attempt has already built it. */
  readonly file?: PollFile | undefined
  /** Persists a newly built poll file. It is called before any member receives the file. */
  readonly onFile?: (file: PollFile) => Promise<void>
}

export type PollHeadOptions = Omit<PollHeadContent, 'federationId' | 'epoch' | 'device' | 'random'>

/**
 * Builds and signs the head of a poll. Store the head until `buildAndPublishPollFile` succeeds, and reuse it for retries: members
 * count each head against the organiser's quota.
 * @param device The signer of a device of the organiser's name.
 * @throws RefusedError `malformed` for an invalid question or invalid choices
 */
export function createSignedPollHead(
  { federation, random }: Pick<Context, 'federation' | 'random'>,
  options: PollHeadOptions,
  device: Signer,
): SignedPollHead {
  const head = encodePollHead({
    ...options,
    federationId: federation.id,
    epoch: federation.newest.epoch,
    device: device.publicKey,
    random: random(32),
  })
  return { head, signature: device.sign(pollSigningBytes(head)) }
}

/**
 * Collects the members' keys for a poll, builds the poll file, and stores it at the members.
 * @throws ClientError `no-quorum` if too few members take part, `refused` if too many refuse, `aborted`, `closed`
 */
export async function buildAndPublishPollFile(
  context: Pick<Context, 'federation'>,
  pending: PendingPoll,
  deadline: Deadline,
): Promise<Verified<PollFile>> {
  const { federation } = context
  const manifest = manifestAtEpoch(federation.chain, pending.head.epoch)
  const made = pending.file ?? (await buildPollFile(context, manifest, pending, deadline))
  const file = verifyPollFile(made, manifest, portableSignatures)
  if (pending.file === undefined) await pending.onFile?.(file)
  const ask = async ({ address }: IntroducedNode, nodeDeadline: Deadline) => {
    await federation.ask(address, { kind: 'keep-poll', file }, nodeDeadline)
    return true
  }
  const members = file.members.map(({ member }) => member)
  const stored = await askMembersInParallel(federation, manifest, { members, ask }, deadline)
  // One member is enough, because voters forward the file to the members that missed it.
  if (stored.some(({ answer }) => answer)) return file
  throw stored[0]?.error ?? new ClientError('timeout', 'No member accepted the poll.')
}

/**
 * Asks all members for their keys, and builds the poll file from them.
 * @throws ClientError `no-quorum`, `refused`
 */
async function buildPollFile(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  signed: SignedPollHead,
  deadline: Deadline,
): Promise<PollFile> {
  const outcomes = await askMembersInParallel(
    federation,
    manifest,
    {
      members: manifest.members.map((_, member) => member),
      ask: (node, nodeDeadline) => fetchPollKeys({ federation }, node, signed, nodeDeadline),
    },
    deadline,
  )
  const members = outcomes.flatMap(({ member, answer }): PollMember[] => {
    return answer === undefined ? [] : [{ member, keys: answer }]
  })
  if (members.length < manifest.quorum) throw tooFewMembersError(outcomes, manifest.quorum)
  return encodePollFile(signed, members)
}

async function fetchPollKeys(
  { federation }: Pick<Context, 'federation'>,
  { address, presence }: IntroducedNode,
  { head, signature }: SignedPollHead,
  deadline: Deadline,
): Promise<readonly PollKey[]> {
  const keys: PollKey[] = []
  while (keys.length < keysPerMember(head)) {
    const request = { kind: 'open-poll', head, signature, day: keys.length } as const
    const { body } = await federation.ask(address, request, deadline)
    if (body.keys.length === 0) throw misbehaviour(address, 'answer', 'it has no key for the poll.')
    for (const key of body.keys)
      keys.push(verifyPollKey(address, presence.nodeKey, head, keys, key))
  }
  return keys
}

function verifyPollKey(
  address: string,
  nodeKey: Uint8Array,
  head: PollHead,
  before: readonly PollKey[],
  key: PollKey,
): PollKey {
  const day = before.length
  if (day < keysPerMember(head) && isValidPollKey(nodeKey, head, day, key, portableSignatures))
    return key
  throw misbehaviour(address, 'answer', 'its key for the poll is not valid.')
}

function tooFewMembersError(
  outcomes: readonly MemberOutcome<unknown>[],
  quorum: number,
): ClientError {
  const errors = outcomes.flatMap(({ error }) => error ?? [])
  const olderCount = errors.filter(isPollsUnsupported).length
  const all = outcomes.length
  const needed = `and ${quorum} are needed`
  if (all - olderCount < quorum) {
    const message = `Only ${all - olderCount} of ${all} members support polls, ${needed}. The others run an older version.`
    return new ClientError('no-quorum', message)
  }
  const refused = errors.filter((one) => isFinalRefusal(one) && !isPollsUnsupported(one))
  const [first] = refused
  if (first !== undefined && all - refused.length < quorum) return first
  const answered = all - errors.length
  const [other] = errors.filter((one) => !isPollsUnsupported(one))
  const message = `Only ${answered} of ${all} members answered, ${needed}. Try again later. ${other?.message ?? ''}`
  return new ClientError('no-quorum', message.trim())
}
