/**
 * Obtains a ticket, the blind signature that entitles a voter to one ballot. The protocol calls this a draw. Members
 * first acknowledge (`note`) one blinded ticket per name and day, and then sign it without seeing it. See
 * docs/protocol/polls.md, "Tickets".
 */
import type { Manifest } from '../../../proto/members/manifest.js'
import { type PollTicket, ticketBytesToBlindSign } from '../../../proto/polls/ballot.js'
import {
  blind,
  combineAndUnblindSignatures,
  combineBlindSignatureShares,
  isValidBlindSignature,
  scalarSeedBytes,
} from '../../../proto/polls/blind-signatures.js'
import { isValidTicket } from '../../../proto/polls/poll-checks.js'
import { hasKeysIn, type PollFile } from '../../../proto/polls/poll-file.js'
import { type TicketAck, ticketAckSigningBytes } from '../../../proto/polls/ticket-request.js'
import { type SignTicketBody, ticketRequestSigningBytes } from '../../../proto/requests/polls.js'
import type { Refusal } from '../../../proto/requests/requests.js'
import { ed25519Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import type { RandomBytes } from '../ports.js'
import { shuffled } from '../shuffled.js'
import {
  askMembersInParallel,
  askWithFile,
  isFinalRefusal,
  type MemberOutcome,
} from './ask-members.js'

/**
 * The secret state of a ticket request. It must be stored before any member is asked, because members never acknowledge
 * a second ticket for the same name and day.
 */
export interface TicketRequest {
  /** The number of days since the first day of a pass, or 0 for a vote. */
  readonly day: number
  /** The seed of the Ed25519 key that belongs to this ticket alone. */
  readonly seed: Uint8Array
  readonly point: Uint8Array
  readonly factor: Uint8Array
  /** The members' signed acknowledgements that they know no other ticket of this name. */
  readonly notes: readonly TicketAck[]
  /** The members' blind signatures that passed verification. */
  readonly answers: readonly BlindSignature[]
  readonly refusals: readonly TicketRefusal[]
}

export interface BlindSignature {
  /** The member's index in the manifest. */
  readonly member: number
  readonly signed: Uint8Array
}

export interface TicketRefusal {
  readonly member: number
  /** The member's refusal. Absent if the member returned an invalid signature instead. */
  readonly refusal?: Refusal
}

/**
 * A warning that a member treats this voter differently than the other members do, and might use that to recognise the
 * voter's ballot.
 */
export interface BallotWarning {
  /**
   * `lied`: the member signed something other than the ballot. `refused`: it refuses a ballot that others grant.
   * `other-reason`: it refuses for a different reason than the others.
   */
  readonly code: 'lied' | 'refused' | 'other-reason'
  /** The indexes of these members in the manifest. */
  readonly members: readonly number[]
  /** A description of the warning for the user. */
  readonly sentence: string
}

export function beginTicketRequest(file: PollFile, random: RandomBytes, day = 0): TicketRequest {
  const seed = random(32)
  const { publicKey: key } = ed25519Signer(seed)
  const { point, factor } = blind(
    ticketBytesToBlindSign(file, { key, day }),
    random(scalarSeedBytes),
  )
  return { day, seed, point, factor, notes: [], answers: [], refusals: [] }
}

export interface TicketRequestInput {
  readonly file: PollFile
  readonly draw: TicketRequest
  readonly name: string
  /** The signer of the name's first device, the only one that may request tickets. */
  readonly device: Signer
}

/**
 * Advances a ticket request. Asks members to acknowledge the ticket and, once a quorum has, asks for the missing
 * signatures.
 * @returns The updated state, which is unchanged if no member responded.
 * @throws ClientError `aborted`, `closed`
 */
export async function advanceTicketRequest(
  context: Pick<Context, 'federation'>,
  manifest: Manifest,
  input: TicketRequestInput,
  deadline: Deadline,
): Promise<TicketRequest> {
  const { draw } = input
  const acknowledged = hasAcknowledgementQuorum(draw, manifest)
    ? draw
    : await collectAcknowledgements(context, manifest, input, deadline)
  if (!hasAcknowledgementQuorum(acknowledged, manifest)) return acknowledged
  const answered = await collectBlindSignatures(
    context,
    manifest,
    { ...input, draw: acknowledged },
    deadline,
  )
  if (isTicketSigned(answered, manifest)) return answered
  return recoverSignatureFromShares(context, manifest, { ...input, draw: answered }, deadline)
}

function hasAcknowledgementQuorum(
  { notes }: TicketRequest,
  { quorum }: Pick<Manifest, 'quorum'>,
): boolean {
  return notes.length >= quorum
}

async function collectAcknowledgements(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  { file, draw, name, device }: TicketRequestInput,
  deadline: Deadline,
): Promise<TicketRequest> {
  const drawn = { pollId: file.head.id, day: draw.day, name, blinded: draw.point }
  const unsigned = { ...drawn, device: device.publicKey }
  const signature = device.sign(ticketRequestSigningBytes(unsigned))
  const request = { kind: 'draw-ballot', ...unsigned, signature } as const
  const signed = ticketAckSigningBytes(drawn)
  const outcomes = await askMembersInParallel(
    federation,
    manifest,
    {
      members: manifest.members.flatMap((_, member) => {
        return draw.notes.some((one) => one.member === member) ? [] : [member]
      }),
      async ask({ address }, nodeDeadline, member) {
        const note = async () => (await federation.ask(address, request, nodeDeadline)).body.note
        if (hasKeysIn(file, member)) return note()
        return askWithFile(federation, { address, file }, nodeDeadline, note)
      },
    },
    deadline,
  )
  const { good, refusals } = splitAnswersAndRefusals(outcomes, draw, (member, note) => {
    const { nodeKey } = manifest.members[member] ?? {}
    return nodeKey !== undefined && portableSignatures.verifyEd25519(nodeKey, signed, note)
  })
  const notes = good.map(({ member, answer }) => ({ member, signature: answer }))
  // A member without a key signs no ticket, so it cannot mark one. Its refusal is ignored, since older members without
  // a key refuse all voters.
  const signerRefusals = refusals.filter(({ member }) => hasKeysIn(file, member))
  return { ...draw, notes: [...draw.notes, ...notes], refusals: signerRefusals }
}

function signTicketRequestBody(
  { file, draw, name }: TicketRequestInput,
  { quorum }: Manifest,
): SignTicketBody {
  const { day, point: blinded } = draw
  const notes = draw.notes.slice(0, quorum).sort((a, b) => a.member - b.member)
  return { kind: 'sign-ticket', pollId: file.head.id, day, name, blinded, notes }
}

async function collectBlindSignatures(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  input: TicketRequestInput,
  deadline: Deadline,
): Promise<TicketRequest> {
  const { file, draw } = input
  const request = signTicketRequestBody(input, manifest)
  const outcomes = await askMembersInParallel(
    federation,
    manifest,
    {
      members: membersWithoutEntry(file, draw.answers),
      ask: async ({ address }, nodeDeadline) =>
        (await federation.ask(address, request, nodeDeadline)).body.signed,
    },
    deadline,
  )
  const { good, refusals } = splitAnswersAndRefusals(outcomes, draw, (member, signed) => {
    return isValidSignature(input, { member, signed })
  })
  const answers = good.map(({ member, answer }) => ({ member, signed: answer }))
  return { ...draw, answers: [...draw.answers, ...answers], refusals }
}

/**
 * Reconstructs the blind signature of the only missing signer from all other members, each of which has a share of its
 * key. The result equals the signature that the signer itself would give. See docs/protocol/polls.md, "A member that is
 * away".
 */
async function recoverSignatureFromShares(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  input: TicketRequestInput,
  deadline: Deadline,
): Promise<TicketRequest> {
  const { file, draw } = input
  const [absentMember, ...further] = membersWithoutEntry(file, draw.answers)
  if (absentMember === undefined || further.length > 0) return draw
  const members = [...manifest.members.keys()].filter((member) => member !== absentMember)
  if (members.length < manifest.quorum) return draw
  const request = { ...signTicketRequestBody(input, manifest), absentMember }
  const ask = async ({ address, hasKeyShares }: IntroducedNode, nodeDeadline: Deadline) => {
    if (!hasKeyShares) return undefined
    const sign = () => federation.ask(address, request, nodeDeadline)
    return (await askWithFile(federation, { address, file }, nodeDeadline, sign)).body.signed
  }
  const outcomes = await askMembersInParallel(federation, manifest, { members, ask }, deadline)
  const shares = outcomes.flatMap(({ answer }) => answer ?? [])
  const signed = shares.length === members.length ? combineBlindSignatureShares(shares) : undefined
  if (signed === undefined) return draw
  const answer = { member: absentMember, signed }
  return isValidSignature(input, answer) ? { ...draw, answers: [...draw.answers, answer] } : draw
}

function isValidSignature(
  { file, draw }: TicketRequestInput,
  { member, signed }: BlindSignature,
): boolean {
  const key = file.members.find((one) => one.member === member)?.keys[draw.day]?.key
  return key !== undefined && isValidBlindSignature(key, draw.point, signed)
}

function membersWithoutEntry(
  { members }: PollFile,
  entries: readonly { readonly member: number }[],
): readonly number[] {
  return members.flatMap(({ member }) => {
    return entries.some((one) => one.member === member) ? [] : [member]
  })
}

/** Splits outcomes into valid responses and refusals. A valid response clears that member's earlier refusal. */
function splitAnswersAndRefusals(
  outcomes: readonly MemberOutcome<Uint8Array>[],
  { refusals: before }: TicketRequest,
  isGood: (member: number, answer: Uint8Array) => boolean,
) {
  const refusals = new Map(before.map((one) => [one.member, one]))
  const good: { readonly member: number; readonly answer: Uint8Array }[] = []
  for (const { member, answer, error } of outcomes) {
    if (answer !== undefined && isGood(member, answer)) {
      good.push({ member, answer })
      refusals.delete(member)
    } else if (answer !== undefined) refusals.set(member, { member })
    else if (error !== undefined && isFinalRefusal(error)) {
      const { refusal } = error.details
      if (refusal !== undefined && !lacksNewestRegistration(refusal))
        refusals.set(member, { member, refusal })
    }
  }
  return { good, refusals: [...refusals.values()] }
}

/**
 * Whether a refusal only means that the member lacks the name's newest registration, which we have just looked up. Such
 * a member may grant the ticket soon.
 */
function lacksNewestRegistration({ code }: Refusal): boolean {
  return code === 'unknown-name' || code === 'other-device'
}

/** Whether a quorum of members has signed the ticket. */
export function isTicketSigned(
  { answers }: TicketRequest,
  { quorum }: Pick<Manifest, 'quorum'>,
): boolean {
  return answers.length >= quorum
}

/** Whether so many members refuse the ticket that the rest cannot form a quorum. */
export function isTicketRefused(
  { refusals }: TicketRequest,
  { members }: Pick<PollFile, 'members'>,
  { quorum }: Pick<Manifest, 'quorum'>,
): boolean {
  return members.length - refusals.length < quorum
}

/**
 * Combines and unblinds the signatures of a random quorum. With a fixed quorum, a member could mark a voter's ticket by
 * not responding to that voter.
 * @throws ClientError `memory` if the stored signatures do not give a valid ticket
 * @throws RangeError if fewer than a quorum have signed
 */
export function assembleTicket(
  file: PollFile,
  draw: TicketRequest,
  { quorum }: Pick<Manifest, 'quorum'>,
  random: RandomBytes,
): { readonly ticket: PollTicket; readonly signer: Signer } {
  if (!isTicketSigned(draw, { quorum })) throw new RangeError('Too few members signed this ballot.')
  const { day, seed, point, factor } = draw
  const signer = ed25519Signer(seed)
  const chosen = shuffled(draw.answers, random)
    .slice(0, quorum)
    .sort((a, b) => a.member - b.member)
  const signature = combineAndUnblindSignatures(
    chosen.map(({ signed }) => signed),
    { point, factor },
  )
  const signers = chosen.map(({ member }) => member)
  const ticket = { key: signer.publicKey, day, signers, signature }
  if (isValidTicket(file, ticket, quorum)) return { ticket, signer }
  throw new ClientError('memory', 'The ballot saved on this device is damaged.')
}

/** Returns a warning if a member treats this voter differently than the other members do. */
export function unequalTreatmentWarningOf(
  draw: TicketRequest,
  file: Pick<PollFile, 'members'>,
  manifest: Pick<Manifest, 'quorum'>,
): BallotWarning | undefined {
  const { refusals } = draw
  const liars = refusals.filter(({ refusal }) => refusal === undefined)
  if (liars.length > 0) {
    return createWarning(
      'lied',
      liars,
      'signed something other than your ballot, and was left out.',
    )
  }
  const isGranted = !isTicketRefused(draw, file, manifest)
  if (isGranted && draw.answers.length === 0) return undefined
  const common = isGranted ? undefined : mostFrequentRefusal(draw)
  const others = refusals.filter(({ refusal }) => refusal?.code !== common?.code)
  const [first] = others
  if (first === undefined) return undefined
  const reason = first.refusal?.sentence
  return isGranted
    ? createWarning('refused', others, `refuses you a ballot, but others do not: ${reason}`)
    : createWarning('other-reason', others, `gives a different reason than the others: ${reason}`)
}

function createWarning(
  code: BallotWarning['code'],
  entries: readonly TicketRefusal[],
  description: string,
): BallotWarning {
  const members = entries.map(({ member }) => member)
  const who =
    members.length === 1 ? `Member ${members[0]}` : `Each of members ${members.join(', ')}`
  return { code, members, sentence: `${who} ${description}` }
}

/**
 * Returns the refusal whose code most members gave. Undefined if none refused, as when they returned invalid signatures
 * instead.
 */
export function mostFrequentRefusal({
  refusals,
}: Pick<TicketRequest, 'refusals'>): Refusal | undefined {
  const all = refusals.flatMap(({ refusal }) => refusal ?? [])
  const countOf = ({ code }: Refusal) => all.filter((one) => one.code === code).length
  return all.toSorted((a, b) => countOf(b) - countOf(a))[0]
}

/** Creates the error for a voter whose ticket too many members refuse. */
export function ticketRefusedError(draw: Pick<TicketRequest, 'refusals'>): ClientError {
  const refusal = mostFrequentRefusal(draw)
  const sentence = refusal?.sentence ?? 'Too many members signed something other than your ballot.'
  return new ClientError('refused', sentence, refusal && { refusal })
}
