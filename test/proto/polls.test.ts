/** Tests the parts of polls that can be verified offline: keys, tickets, ballots and counting. */
import { sha512 } from '@noble/hashes/sha2.js'
import t from 'tap'
import { asciiBytes, bytesToHex, concatBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import {
  type Ballot,
  ballotId,
  encodeBallot,
  ticketBytesToBlindSign,
} from '../../proto/polls/ballot.js'
import {
  blind,
  blindSignerFromSeeds,
  combineAndUnblindSignatures,
  isKeyProven,
  isSignedBy,
  isValidBlindSignature,
  proveKeyPossession,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import { countBallots, countRules } from '../../proto/polls/counting.js'
import { isValidBallot, isValidTicket, verifyPollFile } from '../../proto/polls/poll-checks.js'
import { decodePollFile, encodePollHead } from '../../proto/polls/poll-file.js'
import {
  isAcknowledgedByQuorum,
  type TicketAck,
  type TicketRequest,
  ticketAckSigningBytes,
} from '../../proto/polls/ticket-request.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { manifestOf, testBallot, testPoll, testTicket } from '../support/polls.js'

const four = testFederation(4)
const poll = testPoll(four)
const { file, quorum } = poll

const group = BigInt('0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001')

/** Returns the seed from which a blind signer derives this secret. */
function seedOf(secret: bigint): Uint8Array {
  return hexToBytes((secret - 1n).toString(16).padStart(96, '0'))
}

t.test('blind signatures aggregate to a known signature', async (t) => {
  const secrets = [0, 1, 3].map((i) => {
    return BigInt(`0x${bytesToHex(sha512(asciiBytes(`member ${i}`)))}`) % group
  })
  const signers = secrets.map((secret) => blindSignerFromSeeds(seedOf(secret)))
  const message = concatBytes(
    asciiBytes('rookery/1/token'),
    Uint8Array.of(0),
    sha256(asciiBytes('node key')),
    Uint8Array.of(0, 0, 0, 7),
    sha256(asciiBytes('nonce')),
  )
  const blinded = blind(message, labelBytes('any', 48))
  const signature = combineAndUnblindSignatures(
    signers.map((one) => signBlinded(one, blinded.point)),
    blinded,
  )
  t.equal(
    bytesToHex(signature),
    'b583368013a15de77700ad030c0e933469cd964aa45b4e1e5b74967ecf248488f8f547005109f42385213d52cde998600411cd0d2de689cf97fcc9b1b2d5c22377f0574c9776a367819e58e184da88121eaca5e56c453c408d5c21f4bbece4f7',
  )
  const keys = signers.map(({ publicKey }) => publicKey)
  t.ok(isSignedBy(keys, message, signature))
  t.notOk(isSignedBy(keys.slice(1), message, signature))
  t.notOk(isSignedBy(keys, asciiBytes('another'), signature))
})

t.test('a key needs its proof of possession, and a point must be in the subgroup', async (t) => {
  const signer = blindSignerFromSeeds(labelBytes('signer', 48))
  const context = asciiBytes('here')
  const proof = proveKeyPossession(signer, context, labelBytes('random', 48))
  t.ok(isKeyProven(signer.publicKey, context, proof))
  t.notOk(isKeyProven(signer.publicKey, asciiBytes('there'), proof))
  t.notOk(isKeyProven(blindSignerFromSeeds(labelBytes('other', 48)).publicKey, context, proof))
  t.notOk(isKeyProven(signer.publicKey, context, proof.with(79, (proof[79] ?? 0) ^ 1)))

  // The point at infinity, invalid encodings, and a curve point outside the subgroup (RFC 9380 would clear its
  // cofactor).
  const zero = new Uint8Array(96)
  zero[0] = 0xc0
  const outside = new Uint8Array(96)
  outside.set([0x80])
  outside[95] = 2
  for (const point of [zero, new Uint8Array(96), outside, new Uint8Array(48)]) {
    t.throws(() => signBlinded(signer, point), RefusedError)
    t.notOk(isValidBlindSignature(signer.publicKey, point, point))
  }
})

t.test('identifies a lying member by its invalid blind signature', async (t) => {
  const [honest, liar] = ['honest', 'liar'].map((name) =>
    blindSignerFromSeeds(labelBytes(name, 48)),
  )
  if (!honest || !liar) return
  const { point } = blind(asciiBytes('ticket'), labelBytes('blind', 48))
  t.ok(isValidBlindSignature(honest.publicKey, point, signBlinded(honest, point)))
  t.notOk(isValidBlindSignature(honest.publicKey, point, signBlinded(liar, point)))
})

t.test('a poll file survives a round trip, and verifies only for its federation', async (t) => {
  const manifest = manifestOf(four)
  const read = decodePollFile(file.bytes)
  t.strictSame(read, file)
  t.ok(verifyPollFile(read, manifest, portableSignatures))
  const other = manifestOf(testFederation(4, undefined, 'other'))
  t.throws(() => verifyPollFile(read, other, portableSignatures), { code: 'wrong-federation' })
  const swapped = {
    ...file,
    members: file.members.map((one) => ({ ...one, member: 3 - one.member })),
  }
  t.throws(() => verifyPollFile(swapped, manifest, portableSignatures), { code: 'bad-signature' })
  const few = { ...file, members: file.members.slice(0, 2) }
  t.throws(() => verifyPollFile(few, manifest, portableSignatures), { code: 'malformed' })
  const forged = { ...file, signature: new Uint8Array(64).fill(1) }
  t.throws(() => verifyPollFile(forged, manifest, portableSignatures), { code: 'bad-signature' })
})

t.test('refuses invalid poll heads', async (t) => {
  const { bytes: _, id: __, ...head } = file.head
  for (const wrong of [
    { question: ' ' },
    { question: 'x'.repeat(301) },
    { choices: ['one'] },
    { choices: ['one', 'one'] },
    { choices: Array.from({ length: 11 }, (_, i) => `${i}`) },
    { choices: ['one', 'y'.repeat(101)] },
    { lastDay: head.firstDay - 1 },
    { lastDay: head.firstDay + 366 },
    { kind: 'pass' as const },
    { kind: 'pass' as const, choices: [], lastDay: head.firstDay + 31 },
    { organiser: 'Not A Name' },
    // These days are beyond the range of dates, and displaying one would crash a node.
    { firstDay: 4_000_000_000, lastDay: 4_000_000_001 },
    { ageDays: 36_501 },
  ]) {
    t.throws(() => encodePollHead({ ...head, ...wrong }), RefusedError, JSON.stringify(wrong))
  }
  t.ok(encodePollHead({ ...head, lastDay: head.firstDay + 365 }))
})

t.test('a ballot needs a quorum, its own key and its own poll', async (t) => {
  const ballot = testBallot(poll, 'alice', 1)
  const holds = (one: Ballot, of = file) => isValidBallot(of, one, quorum, portableSignatures)
  t.ok(holds(ballot))
  t.ok(holds(testBallot(poll, 'alice', 1, [1, 2, 3])), 'any quorum will do')
  t.notOk(holds(testBallot(poll, 'alice', 1, [0, 1])), 'two of four')
  t.notOk(holds({ ...ballot, choice: 0 }), 'another choice')
  t.notOk(holds(testBallot(poll, 'alice', 2)), 'a choice that is not there')
  t.notOk(holds(ballot, testPoll(four, { random: labelBytes('next poll') }).file))
  const ticket = { ...ballot.ticket, signers: [0, 1, 3] }
  t.notOk(holds({ ...ballot, ticket }), 'signed by others')
  t.equal(encodeBallot(ballot).length < 320, true)
})

t.test('members sign only a ticket request that a quorum has acknowledged', async (t) => {
  const { members, quorum } = manifestOf(four)
  const draw = { pollId: file.head.id, day: 0, name: 'alice', blinded: new Uint8Array(96).fill(1) }
  const note = (member: number, of: TicketRequest = draw) => {
    const signature = four.members[member]?.node.sign(ticketAckSigningBytes(of)) ?? new Uint8Array()
    return { member, signature }
  }
  const holds = (...notes: readonly TicketAck[]) =>
    isAcknowledgedByQuorum(draw, notes, { members, quorum }, portableSignatures)
  t.ok(holds(note(0), note(2), note(3)))
  t.notOk(holds(note(0), note(2)), 'two of four')
  t.notOk(holds(note(0), note(2), note(2)), 'one twice')
  t.notOk(holds(note(0), note(2), { ...note(3), member: 1 }), 'in the name of another')
  t.notOk(holds(note(0), note(2), note(4)), 'no such member')
  for (const other of [{ name: 'bob' }, { day: 1 }, { blinded: new Uint8Array(96) }]) {
    t.notOk(holds(note(0), note(2), note(3, { ...draw, ...other })), `${Object.keys(other)}`)
  }
})

t.test('a pass is valid only for its day', async (t) => {
  const passes = testPoll(four, { kind: 'pass', choices: [], question: 'Wifi' })
  const ticket = testTicket(passes, 'alice', undefined, 2)
  t.ok(isValidTicket(passes.file, ticket, quorum))
  t.notOk(isValidTicket(passes.file, { ...ticket, day: 3 }, quorum))
  t.notOk(isValidTicket(passes.file, { ...ticket, day: 7 }, quorum))
  t.strictSame(ticketBytesToBlindSign(passes.file, ticket).length > 64, true)
})

t.test("counts ballots by the members' lists, excluding late and double ones", async (t) => {
  const [ann, bob, cat, dan] = ['ann', 'bob', 'cat', 'dan'].map((one) => testBallot(poll, one, 0))
  if (!ann || !bob || !cat || !dan) return
  const again = testBallot(poll, 'dan', 1)
  const ballots = [ann, bob, cat, dan, again]
  const held = (member: number, ...those: readonly Ballot[]) => ({
    member,
    ids: those.map(ballotId),
  })
  const count = countBallots(2, 4, ballots, [
    held(0, ann, bob, dan, again),
    held(1, ann, dan, again),
    held(2, bob),
    held(3, cat),
    held(3, cat),
  ])
  matches(t, count, { votes: [2, 0], double: 2, late: 1 })
  t.strictSame(count.counted, new Set([ann, bob].map((one) => bytesToHex(ballotId(one)))))
  const careless = { ...countRules, countsDouble: true }
  matches(t, countBallots(2, 4, ballots, [held(0, ...ballots), held(1, ...ballots)], careless), {
    votes: [4, 1],
  })
})
