/** Draws a ticket: members note one for each name and day, and sign it without seeing it. docs/protocol/polls.md, "Tickets". */
import type { Manifest } from '../../../proto/members/manifest.js'
import { type Ticket, ticketMessage } from '../../../proto/polls/ballot.js'
import {
  blind,
  combineAnswers,
  isAnswerOf,
  scalarSeedBytes,
  unblind,
} from '../../../proto/polls/blind-signatures.js'
import { type DrawNote, noteSigningBytes } from '../../../proto/polls/drawing.js'
import { isTicketOf } from '../../../proto/polls/poll-checks.js'
import { hasKeysIn, type PollFile } from '../../../proto/polls/poll-file.js'
import { drawSigningBytes, type SignTicketBody } from '../../../proto/requests/polls.js'
import type { Refusal } from '../../../proto/requests/requests.js'
import { ed25519Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { ClientError } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import type { RandomBytes } from '../ports.js'
import { shuffled } from '../shuffled.js'
import type { Deadline } from '../waiting.js'
import { askMembers, askWithFile, isFinalRefusal, type Outcome } from './ask-members.js'

/** Secret. It is kept before any member is asked: they never note another one. */
export interface Draw {
  /** Days since the first one of a pass; 0 for a vote. */
  readonly day: number
  /** Of the Ed25519 key that only this ticket has. */
  readonly seed: Uint8Array
  readonly point: Uint8Array
  readonly factor: Uint8Array
  /** Words of members that they know no other ticket of the name. */
  readonly notes: readonly DrawNote[]
  /** Right ones. */
  readonly answers: readonly DrawAnswer[]
  readonly refusals: readonly DrawRefusal[]
}

export interface DrawAnswer {
  /** Its place in the manifest. */
  readonly member: number
  readonly signed: Uint8Array
}

export interface DrawRefusal {
  readonly member: number
  /** Absent: it has signed something else. */
  readonly refusal?: Refusal
}

/** A member treats us in another way than others do, and may know our ballot by that. */
export interface BallotWarning {
  /** It has signed something else; it refuses what others grant; or it refuses for another reason than others. */
  readonly code: 'lied' | 'refused' | 'other-reason'
  /** Places in the manifest. */
  readonly members: readonly number[]
  /** For people. */
  readonly sentence: string
}

export function beginDraw(file: PollFile, random: RandomBytes, day = 0): Draw {
  const seed = random(32)
  const { publicKey: key } = ed25519Signer(seed)
  const { point, factor } = blind(ticketMessage(file, { key, day }), random(scalarSeedBytes))
  return { day, seed, point, factor, notes: [], answers: [], refusals: [] }
}

export interface Drawing {
  readonly file: PollFile
  readonly draw: Draw
  readonly name: string
  /** The device that the name lists first. */
  readonly device: Signer
}

/**
 * Asks members to note the ticket, and once a quorum has, each that has not signed yet to sign it.
 * @returns what is known then; as it was, where nobody has answered @throws ClientError `aborted`, `closed`
 */
export async function goOnDrawing(
  context: Pick<Context, 'federation'>,
  manifest: Manifest,
  drawing: Drawing,
  deadline: Deadline,
): Promise<Draw> {
  const { draw } = drawing
  const noted = isNoted(draw, manifest)
    ? draw
    : await collectNotes(context, manifest, drawing, deadline)
  if (!isNoted(noted, manifest)) return noted
  const answered = await collectAnswers(context, manifest, { ...drawing, draw: noted }, deadline)
  if (isDrawn(answered, manifest)) return answered
  return collectShares(context, manifest, { ...drawing, draw: answered }, deadline)
}

function isNoted({ notes }: Draw, { quorum }: Pick<Manifest, 'quorum'>): boolean {
  return notes.length >= quorum
}

async function collectNotes(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  { file, draw, name, device }: Drawing,
  deadline: Deadline,
): Promise<Draw> {
  const drawn = { pollId: file.head.id, day: draw.day, name, blinded: draw.point }
  const unsigned = { ...drawn, device: device.publicKey }
  const signature = device.sign(drawSigningBytes(unsigned))
  const request = { kind: 'draw-ballot', ...unsigned, signature } as const
  const signed = noteSigningBytes(drawn)
  const asked = await askMembers(
    federation,
    manifest,
    {
      members: manifest.members.flatMap((_, member) => {
        return draw.notes.some((one) => one.member === member) ? [] : [member]
      }),
      async ask({ address }, share, member) {
        const note = async () => (await federation.ask(address, request, share)).body.note
        if (hasKeysIn(file, member)) return note()
        return askWithFile(federation, { address, file }, share, note)
      },
    },
    deadline,
  )
  const { good, refusals } = sorted(asked, draw, (member, note) => {
    const { nodeKey } = manifest.members[member] ?? {}
    return nodeKey !== undefined && portableSignatures.verifyEd25519(nodeKey, signed, note)
  })
  const notes = good.map(({ member, answer }) => ({ member, signature: answer }))
  // A member without a key signs no ticket, so it cannot mark one. Older versions refuse everybody there.
  const ofSigners = refusals.filter(({ member }) => hasKeysIn(file, member))
  return { ...draw, notes: [...draw.notes, ...notes], refusals: ofSigners }
}

function signRequest({ file, draw, name }: Drawing, { quorum }: Manifest): SignTicketBody {
  const { day, point: blinded } = draw
  const notes = draw.notes.slice(0, quorum).sort((a, b) => a.member - b.member)
  return { kind: 'sign-ticket', pollId: file.head.id, day, name, blinded, notes }
}

async function collectAnswers(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  drawing: Drawing,
  deadline: Deadline,
): Promise<Draw> {
  const { file, draw } = drawing
  const request = signRequest(drawing, manifest)
  const asked = await askMembers(
    federation,
    manifest,
    {
      members: membersWithout(file, draw.answers),
      ask: async ({ address }, share) =>
        (await federation.ask(address, request, share)).body.signed,
    },
    deadline,
  )
  const { good, refusals } = sorted(asked, draw, (member, signed) => {
    return isGoodAnswer(drawing, { member, signed })
  })
  const answers = good.map(({ member, answer }) => ({ member, signed: answer }))
  return { ...draw, answers: [...draw.answers, ...answers], refusals }
}

/**
 * Gets the answer of the only signer that is missing from all other members, each of which has a share of its key. The result is
 * the answer that the signer itself would give. docs/protocol/polls.md, "A member that is away".
 */
async function collectShares(
  { federation }: Pick<Context, 'federation'>,
  manifest: Manifest,
  drawing: Drawing,
  deadline: Deadline,
): Promise<Draw> {
  const { file, draw } = drawing
  const [absentMember, ...further] = membersWithout(file, draw.answers)
  if (absentMember === undefined || further.length > 0) return draw
  const members = [...manifest.members.keys()].filter((member) => member !== absentMember)
  if (members.length < manifest.quorum) return draw
  const request = { ...signRequest(drawing, manifest), absentMember }
  const ask = async ({ address, hasKeyShares }: IntroducedNode, share: Deadline) => {
    if (!hasKeyShares) return undefined
    const sign = () => federation.ask(address, request, share)
    return (await askWithFile(federation, { address, file }, share, sign)).body.signed
  }
  const asked = await askMembers(federation, manifest, { members, ask }, deadline)
  const shares = asked.flatMap(({ answer }) => answer ?? [])
  const signed = shares.length === members.length ? combineAnswers(shares) : undefined
  if (signed === undefined) return draw
  const answer = { member: absentMember, signed }
  return isGoodAnswer(drawing, answer) ? { ...draw, answers: [...draw.answers, answer] } : draw
}

function isGoodAnswer({ file, draw }: Drawing, { member, signed }: DrawAnswer): boolean {
  const key = file.members.find((one) => one.member === member)?.keys[draw.day]?.key
  return key !== undefined && isAnswerOf(key, draw.point, signed)
}

function membersWithout(
  { members }: PollFile,
  those: readonly { readonly member: number }[],
): readonly number[] {
  return members.flatMap(({ member }) => {
    return those.some((one) => one.member === member) ? [] : [member]
  })
}

/** Whoever answers rightly refuses no more. */
function sorted(
  asked: readonly Outcome<Uint8Array>[],
  { refusals: before }: Draw,
  isGood: (member: number, answer: Uint8Array) => boolean,
) {
  const refusals = new Map(before.map((one) => [one.member, one]))
  const good: { readonly member: number; readonly answer: Uint8Array }[] = []
  for (const { member, answer, error } of asked) {
    if (answer !== undefined && isGood(member, answer)) {
      good.push({ member, answer })
      refusals.delete(member)
    } else if (answer !== undefined) refusals.set(member, { member })
    else if (error !== undefined && isFinalRefusal(error)) {
      const { refusal } = error.details
      if (refusal !== undefined && !isBehind(refusal)) refusals.set(member, { member, refusal })
    }
  }
  return { good, refusals: [...refusals.values()] }
}

/** It has not heard of the newest registration yet, which was looked up just now: it may give a ballot soon. */
function isBehind({ code }: Refusal): boolean {
  return code === 'unknown-name' || code === 'other-device'
}

/** Whether a quorum has signed it. */
export function isDrawn({ answers }: Draw, { quorum }: Pick<Manifest, 'quorum'>): boolean {
  return answers.length >= quorum
}

/** Whether so many refuse that the others are no quorum. */
export function isRefused(
  { refusals }: Draw,
  { members }: Pick<PollFile, 'members'>,
  { quorum }: Pick<Manifest, 'quorum'>,
): boolean {
  return members.length - refusals.length < quorum
}

/**
 * Adds up the answers of a quorum that is drawn at random: by a fixed one, a member could mark people whom it does not answer.
 * @throws ClientError `misbehaviour` @throws RangeError when it is not drawn
 */
export function ticketOf(
  file: PollFile,
  draw: Draw,
  { quorum }: Pick<Manifest, 'quorum'>,
  random: RandomBytes,
): { readonly ticket: Ticket; readonly signer: Signer } {
  if (!isDrawn(draw, { quorum })) throw new RangeError('Too few members signed this ballot.')
  const { day, seed, point, factor } = draw
  const signer = ed25519Signer(seed)
  const chosen = shuffled(draw.answers, random)
    .slice(0, quorum)
    .sort((a, b) => a.member - b.member)
  const signature = unblind(
    chosen.map(({ signed }) => signed),
    { point, factor },
  )
  const signers = chosen.map(({ member }) => member)
  const ticket = { key: signer.publicKey, day, signers, signature }
  if (isTicketOf(file, ticket, quorum)) return { ticket, signer }
  throw new ClientError('memory', 'The ballot saved on this device is damaged.')
}

/** Undefined: no member treats us in another way than others do. */
export function oddityOf(
  draw: Draw,
  file: Pick<PollFile, 'members'>,
  manifest: Pick<Manifest, 'quorum'>,
): BallotWarning | undefined {
  const { refusals } = draw
  const liars = refusals.filter(({ refusal }) => refusal === undefined)
  if (liars.length > 0) {
    return oddity('lied', liars, 'signed something other than your ballot, and was left out.')
  }
  const isGranted = !isRefused(draw, file, manifest)
  if (isGranted && draw.answers.length === 0) return undefined
  const common = isGranted ? undefined : commonRefusal(draw)
  const others = refusals.filter(({ refusal }) => refusal?.code !== common?.code)
  const [first] = others
  if (first === undefined) return undefined
  const reason = first.refusal?.sentence
  return isGranted
    ? oddity('refused', others, `refuses you a ballot, but others do not: ${reason}`)
    : oddity('other-reason', others, `gives a different reason than the others: ${reason}`)
}

function oddity(
  code: BallotWarning['code'],
  those: readonly DrawRefusal[],
  does: string,
): BallotWarning {
  const members = those.map(({ member }) => member)
  const who =
    members.length === 1 ? `Member ${members[0]}` : `Each of members ${members.join(', ')}`
  return { code, members, sentence: `${who} ${does}` }
}

/** Why there is no ballot, as most members say it. Undefined: they sign something else. */
export function commonRefusal({ refusals }: Pick<Draw, 'refusals'>): Refusal | undefined {
  const all = refusals.flatMap(({ refusal }) => refusal ?? [])
  const countOf = ({ code }: Refusal) => all.filter((one) => one.code === code).length
  return all.toSorted((a, b) => countOf(b) - countOf(a))[0]
}

/** What to tell whoever wanted a ballot that too many members refuse. */
export function refusedDraw(draw: Pick<Draw, 'refusals'>): ClientError {
  const refusal = commonRefusal(draw)
  const sentence = refusal?.sentence ?? 'Too many members signed something other than your ballot.'
  return new ClientError('refused', sentence, refusal && { refusal })
}
