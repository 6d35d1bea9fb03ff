/**
 * Tests the limits on the memory and work that a peer can cost the driver, and that legitimate traffic still gets
 * through. See docs/protocol/deciding.md, "Bounds".
 */
import { sha256 } from '@noble/hashes/sha2.js'
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import type { MemberStore } from '../../cluster/ports.js'
import { emptySummary } from '../../cluster/rules/range-set.js'
import { bytesToHex, uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import { askedRangesMax, messageCertificatesMax, wantedSlotsMax } from '../../proto/limits.js'
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified, type SignatureVerifier } from '../../proto/signatures/signatures.js'
import { simulatedSignatures } from '../../tools/simulator/signatures.js'
import {
  batchOf,
  certificateOf,
  claimMessage,
  diskWith,
  formatCastVotes,
  genesisOf,
  manifestAfter,
  newDisk,
  nodeIdOf,
  ofKind,
  polkaOf,
  type RigMember,
  recipientsOf,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'

const genesis = genesisOf(4)
const registration = registrationOf(genesis, 'alice', 'ann')
const strangers = (count: number) =>
  Array.from({ length: count }, (_, i) => bytesToHex(sha256(uint32BigEndianBytes(i))))

/** Starts a member that has reached its limit of open slots. */
function fullMember(): RigMember {
  const member = startMember(genesis, {
    settings: { slotsMax: 3 },
    parts: { isApprovedByOperator: () => true },
  })
  for (const name of ['x1', 'x2', 'x3', 'x4']) {
    member.receive(3, claimMessage(registrationOf(genesis, name, 'liar')))
  }
  member.sent()
  return member
}

t.test(
  'members whose slot tables are full of other names still decide together (Termination)',
  async (t) => {
    const sponsors: Record<string, PeerMessage> = {
      'a vote for it': { kind: 'batch', batch: batchOf([voteFor(genesis, registration)], 1) },
      'nil votes in its slot': votesBy([1], [voteFor(genesis, registration, { value: undefined })]),
      'q prevotes for it': polkaOf(voteFor(genesis, registration), [1, 2, 3]),
    }
    t.equal(fullMember().driver.status.undecided, 3)
    for (const [what, message] of Object.entries(sponsors)) {
      await t.test(`a slot opens beyond the limit for ${what}`, async (t) => {
        const member = fullMember()
        member.receive(1, message, claimMessage(registration))
        t.equal(member.driver.status.undecided, 4)
      })
    }
    await t.test('each voter can open only a limited number of extra slots', async (t) => {
      const member = fullMember()
      for (let i = 0; i < 10; i++) {
        const one = registrationOf(genesis, `more${i}`, 'ann')
        member.receive(3, { kind: 'batch', batch: batchOf([voteFor(genesis, one)], 3, 1 + i) })
        member.receive(3, claimMessage(one))
      }
      t.equal(member.driver.status.undecided, 6)
      member.receive(1, { kind: 'batch', batch: batchOf([voteFor(genesis, registration)], 1) })
      member.receive(1, claimMessage(registration))
      t.equal(member.driver.status.undecided, 7)
    })
    await t.test('the slot of the next manifest always opens', async (t) => {
      const { manifest, approvals } = manifestAfter(genesis)
      const member = fullMember()
      member.receive(1, { kind: 'claim', claim: { kind: 'manifest', manifest, approvals } })
      t.equal(member.driver.status.undecided, 4)
    })
  },
)

t.test('buffered votes for unknown claims are limited per voter, not per sender', async (t) => {
  const member = startMember(genesis)
  const slots = Array.from({ length: 300 }, (_, i) => registrationOf(genesis, `name${i}`, 'ann'))
  const senders = strangers(300)
  for (const [i, one] of slots.entries()) {
    const [sender = ''] = senders.slice(i)
    member.receive(sender, votesBy([2], [voteFor(genesis, one)], 1 + i))
  }
  member.sent()
  // The buffered vote, this member's vote and that of member 1 form a quorum.
  const locksAfter = (one: Registration) => {
    member.receive(1, claimMessage(one), votesBy([1], [voteFor(genesis, one)], 1_000))
    return formatCastVotes(member.sent()).length === 2
  }
  t.equal(locksAfter(slots[0] as Registration), false)
  t.equal(locksAfter(slots[299] as Registration), true)
})

t.test('replayed old votes of a member do not evict its newest vote in a slot', async (t) => {
  const member = startMember(genesis)
  const newest = voteFor(genesis, registration, { round: 30 })
  member.receive(3, votesBy([1, 2], [newest], 100))
  for (let round = 0; round < 25; round++) {
    member.receive(3, votesBy([1, 2], [voteFor(genesis, registration, { round })], 1 + round))
  }
  member.receive(3, claimMessage(registration))
  t.equal(member.disk.undecidedSlots()[0]?.round, 30)
})

t.test('a range request gets exactly one response', async (t) => {
  const member = startMember(genesis, { disk: diskWith(genesis, 3_000) })
  const ranges = Array.from({ length: askedRangesMax }, (_, i) => ({
    ...({ kind: 'summary', prefix: i.toString(16).padStart(2, '0') } as const),
    ...emptySummary,
  }))
  member.receive(3, { kind: 'want-ranges', ranges: { ranges } })
  t.equal(ofKind(member.sent(), 'ranges').length, 1)
  const [first] = ranges
  if (first === undefined) throw new Error('a range')
  const malformed = [[], [...ranges, { ...first, prefix: 'ff' }], [{ ...first, count: 1 }]]
  for (const wrong of malformed) {
    member.receive(3, { kind: 'want-ranges', ranges: { ranges: wrong } })
    member.receive(3, { kind: 'ranges', ranges: { ranges: wrong } })
  }
  t.strictSame(member.sent(), [], 'and nonsense none')
})

t.test('a peer that requests all certificates repeatedly is throttled', async (t) => {
  const count = 1_000
  const disk = diskWith(genesis, count)
  const member = startMember(genesis, { disk })
  const slots = disk.certifiedSlots().map(({ slot }) => slot)
  let told = 0
  for (let i = 0; i < 100; i++) {
    for (let from = 0; from < slots.length; from += wantedSlotsMax) {
      const page = slots.slice(from, from + wantedSlotsMax)
      member.receive(3, { kind: 'want-certificates', slots: page })
    }
    const certificates = ofKind(member.sent(), 'certificates')
    t.ok(certificates.every((one) => one.certificates.length <= messageCertificatesMax))
    told += certificates.reduce((sum, one) => sum + one.certificates.length, 0)
  }
  t.ok(told >= 10 * count, `${told} certificates`)
  t.ok(told <= 70_000, `${told} certificates`)
  member.receive(2, { kind: 'want-certificates', slots: slots.slice(0, 3) })
  t.equal(ofKind(member.sent(), 'certificates').length, 1, 'others are told')
  member.receive(2, { kind: 'want-certificates', slots: [new Uint8Array(31)] })
  member.receive(2, { kind: 'want-certificates', slots: slots.slice(0, wantedSlotsMax + 1) })
  t.strictSame(member.sent(), [])
})

t.test('one sender that floods the input queue does not displace other senders', async (t) => {
  const member = startMember(genesis, { settings: { queueMax: 16 } })
  const junk = claimMessage(registrationOf(genesis, 'junk', 'liar'))
  for (let i = 0; i < 1_000; i++) member.queue(3, junk)
  t.ok(member.driver.status.waiting <= 16)
  member.queue(1, claimMessage(registration))
  let answered = ''
  const claim = markAsVerified({
    ...({ kind: 'registration', registration: registrationOf(genesis, 'bob', 'bob') } as const),
  })
  member.driver.submit(claim, ({ outcome }) => {
    answered = outcome
  })
  member.turns()
  t.equal(answered, '', 'it is being decided')
  const open = new Set(member.disk.undecidedSlots().map(({ key }) => key))
  t.ok(open.has(bytesToHex(registration.slot)))
})

t.test('many senders together cannot exceed the total size of the input queue', async (t) => {
  const member = startMember(genesis, { settings: { queueMax: 16 } })
  const junk = claimMessage(registration)
  for (const sender of strangers(1_000)) member.queue(sender, junk, junk)
  t.ok(member.driver.status.waiting <= 4 * 16)
})

t.test('non-members cannot use up the queue space of members, however many they are', async (t) => {
  const member = startMember(genesis, { settings: { queueMax: 64 } })
  const junk = claimMessage(registrationOf(genesis, 'junk', 'liar'))
  const takes = (from: string) => member.driver.receive(from, junk) === undefined
  const crowd = strangers(1_000)
  t.equal(crowd.filter(takes).length, 16, 'together as much as one member')
  t.ok(takes(nodeIdOf(1)), 'who has room')
  member.turns()
  t.ok(takes(crowd[0] ?? ''), 'and so have they, once it is taken')
  const [loud = ''] = crowd
  t.ok(Array.from({ length: 100 }, () => takes(loud)).filter(Boolean).length < 16, 'all of them')
})

t.test('repeated connections of the same peer take one queue entry', async (t) => {
  const member = startMember(genesis)
  for (let i = 0; i < 100; i++) member.driver.connected(strangers(1)[0] ?? '')
  t.equal(member.driver.status.waiting, 1)
})

t.test('a member that is shutting down ignores new messages and finishes', async (t) => {
  const disk = newDisk(genesis)
  let durable: (() => void) | undefined
  // The commit to disk is slow, and peers keep sending in the meantime.
  const store: MemberStore = {
    ...disk,
    commit: (writes, onDurable) =>
      disk.commit(writes, () => {
        durable = onDurable
      }),
  }
  const member = startMember(genesis, { disk, parts: { store } })
  let isIdle = false
  member.queue(1, claimMessage(registration))
  member.driver.close(() => {
    isIdle = true
  })
  for (let i = 0; i < 10 && !isIdle; i++) {
    member.turn()
    member.queue(2, claimMessage(registrationOf(genesis, `name${i}`, 'ann')))
    member.driver.connected(strangers(1)[0] ?? '')
    durable?.()
  }
  t.equal(isIdle, true)
  t.equal(member.driver.status.waiting, 0)
  t.strictSame(recipientsOf(member.sent(), 'batch'), [-1], 'what it had taken is durable and said')
})

t.test('claims whose predecessor is missing', async (t) => {
  await t.test('are buffered only if their proof of work is valid', async (t) => {
    const member = startMember(genesisOf(4, { admissionBits: 40 }))
    const worked = genesisOf(4, { admissionBits: 40 })
    const changes = { sequence: 1, previous: registration.id, action: 'update' } as const
    member.receive(3, claimMessage(registrationOf(worked, 'alice', 'ann', changes)))
    t.strictSame(recipientsOf(member.sent(), 'want-certificate'), [])
  })
  await t.test('from one sender do not evict those from another', async (t) => {
    const member = startMember(genesis)
    const previous = registration.id
    const update = registrationOf(genesis, 'alice', 'ann', {
      sequence: 1,
      previous,
      action: 'update',
    })
    member.receive(1, claimMessage(update))
    t.strictSame(recipientsOf(member.sent(), 'want-certificate'), [1])
    for (let i = 0; i < 1_200; i++) {
      const junk = { sequence: 1, previous, action: 'update' } as const
      member.receive(3, claimMessage(registrationOf(genesis, `junk${i}`, 'liar', junk)))
    }
    member.receive(1, { kind: 'certificate', certificate: certificateOf(genesis, registration) })
    const open = member.disk.undecidedSlots().map(({ key }) => key)
    t.strictSame(open, [bytesToHex(update.slot)])
  })
})

t.test('does not verify the owner signature of a claim that opens no slot', async (t) => {
  let checks = 0
  const signatures: SignatureVerifier = {
    ...simulatedSignatures,
    verifyP256: (...checked) => {
      checks += 1
      return simulatedSignatures.verifyP256(...checked)
    },
  }
  await t.test('a claim from an old epoch', async (t) => {
    const member = startMember(genesis, { parts: { signatures } })
    const next = manifestAfter(genesis)
    member.receive(1, { kind: 'manifest', manifest: next })
    member.receive(1, { kind: 'manifest', manifest: manifestAfter(next) })
    t.equal(member.driver.status.epoch, 2)
    member.receive(3, claimMessage(registration), claimMessage(registration))
    t.equal(checks, 0)
  })
  await t.test('a claim that arrives when the slot table is full', async (t) => {
    const member = startMember(genesis, { settings: { slotsMax: 0 }, parts: { signatures } })
    member.receive(3, claimMessage(registration))
    t.equal(checks, 0)
  })
})
