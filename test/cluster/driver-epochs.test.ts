/** Tests epoch changes through the driver's interface: closing, settling and evidence. See docs/protocol/epochs.md. */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CloseContentPart, SlotLock } from '../../proto/decisions/epoch-close.js'
import { decodeManifest, encodeManifest } from '../../proto/members/manifest.js'
import { leadingZeroBitsOfWork } from '../../proto/names/proof-of-work.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  batchOf,
  certificateOf,
  claimMessage,
  closingOf,
  emptyCover,
  genesisOf,
  manifestAfter,
  newDisk,
  nodeIdOf,
  ofKind,
  proofOf,
  type RigMember,
  recipientsOf,
  registrationOf,
  rigTimeMs,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'

const genesis = genesisOf(4)
const next = manifestAfter(genesis)
const manifest: PeerMessage = { kind: 'manifest', manifest: next }
const registration = registrationOf(genesis, 'alice', 'ann')

const named = (member: number): PeerMessage => ({
  kind: 'closing',
  closing: closingOf(genesis, member),
})
const covered = (member: number, cover: CloseContentPart = emptyCover): PeerMessage => ({
  kind: 'closing',
  closing: closingOf(genesis, member, cover),
  cover,
})

/** Delivers the claim and enough prevotes of round 0 for the member to lock it. */
function lock(member: RigMember, one: Registration): void {
  member.receive(1, claimMessage(one), votesBy([1, 2], [voteFor(genesis, one)], 5))
}

t.test(
  'a peer that announces CLOSEs but withholds their content does not delay settling',
  async (t) => {
    const member = startMember(genesis)
    member.receive(1, manifest)
    member.sent()
    await t.test('if the signers announce their own CLOSEs too', async (t) => {
      member.receive(3, named(1), named(2))
      t.strictSame(recipientsOf(member.sent(), 'want-cover'), [3, 3])
      member.receive(1, named(1))
      member.receive(2, named(2))
      t.strictSame(recipientsOf(member.sent(), 'want-cover'), [1, 2])
    })
    await t.test(
      'if no other peer announces them, because the content is requested from the signers',
      async (t) => {
        for (let i = 0; i < 2; i++) {
          member.tick()
          t.strictSame(recipientsOf(member.sent(), 'want-cover'), [1, 2])
          member.receive(3, named(1), named(2))
          member.sent()
        }
        member.receive(1, covered(1))
        member.receive(2, covered(2))
        t.equal(member.driver.status.settled, true)
      },
    )
  },
)

t.test('requests CLOSE content from the same members again in a new epoch', async (t) => {
  const member = startMember(genesis)
  member.receive(1, manifest, covered(1), covered(2))
  member.receive(3, named(3))
  t.equal(member.driver.status.settled, true)
  member.receive(1, { kind: 'manifest', manifest: manifestAfter(next) })
  member.sent()
  member.receive(3, { kind: 'closing', closing: closingOf(next, 3) })
  t.strictSame(recipientsOf(member.sent(), 'want-cover'), [3])
})

t.test('sends the content of a CLOSE to each node at most once per tick', async (t) => {
  const member = startMember(genesis)
  member.receive(1, manifest, covered(1))
  member.sent()
  const want: PeerMessage = { kind: 'want-cover', epoch: 0, member: 1 }
  member.receive(3, want, want, want)
  member.receive(2, want)
  t.strictSame(recipientsOf(member.sent(), 'closing'), [3, 2])
  member.tick()
  member.sent()
  member.receive(3, want)
  t.strictSame(recipientsOf(member.sent(), 'closing'), [3])
})

t.test('a settled member scans the content of a CLOSE only once', async (t) => {
  const member = startMember(genesis)
  member.receive(1, manifest, covered(1), covered(2))
  t.equal(member.driver.status.settled, true)
  let looks = 0
  const cover: CloseContentPart = {
    get certified() {
      looks += 1
      return []
    },
    locks: [],
  }
  const late: PeerMessage = { kind: 'closing', closing: closingOf(genesis, 3), cover }
  member.receive(3, late)
  t.ok(looks > 0, 'it may hide a lock')
  const once = looks
  member.receive(3, late)
  member.receive(1, late, late)
  t.equal(looks, once)
})

t.test(
  'two different CLOSEs of one member are evidence, even if the second arrives after settling',
  async (t) => {
    const member = startMember(genesis)
    member.receive(1, manifest, covered(1), covered(2))
    member.receive(3, covered(3))
    const other = { certified: [{ slot: registration.slot, id: registration.id }], locks: [] }
    member.receive(3, covered(3, other))
    t.strictSame(member.driver.status.exposed, [3])
    t.strictSame(member.faults, [])
  },
)

t.test('a CLOSE does not count if its own copy of a locked claim is invalid', async (t) => {
  const worked = genesisOf(4, { admissionBits: 4 })
  const one = worthy(worked)
  const spoiltCounter = firstCounter((counter) => leadingZeroBitsOfWork(one, counter) < 4)
  const spoilt = { ...one, admissionCounter: spoiltCounter }
  const vote = voteFor(worked, one, { round: 1 })
  const prevotes = [1, 2, 3].map((i) => proofOf(vote, i, 9))
  const liar: SlotLock = { registration: spoilt, epoch: 0, round: 1, prevotes }
  const close = (member: number, cover: CloseContentPart): PeerMessage => ({
    kind: 'closing',
    closing: closingOf(worked, member, cover),
    cover,
  })
  const member = startMember(worked)
  member.receive(1, claimMessage(one), votesBy([1, 2], [voteFor(worked, one)], 5))
  t.equal(member.disk.undecidedSlots()[0]?.locked?.value, bytesToHex(one.id))
  member.receive(1, { kind: 'manifest', manifest: manifestAfter(worked) })
  member.receive(3, close(3, { certified: [], locks: [liar] }))
  member.receive(2, close(2, emptyCover))
  t.equal(member.driver.status.settled, false)
  member.receive(1, close(1, emptyCover))
  t.equal(member.driver.status.settled, true)
  member.sent()
  member.driver.connected(nodeIdOf(3))
  member.turns()
  const [sentTo] = ofKind(member.sent(), 'claim')
  if (sentTo?.claim.kind !== 'registration') throw new Error('it tells the claim')
  t.equal(sentTo.claim.registration.admissionCounter, one.admissionCounter)
})

function firstCounter(fits: (counter: number) => boolean): number {
  for (let counter = 0; ; counter++) if (fits(counter)) return counter
}

function worthy(worked: typeof genesis): Registration {
  const bare = registrationOf(worked, 'alice', 'ann')
  return {
    ...bare,
    admissionCounter: firstCounter((counter) => leadingZeroBitsOfWork(bare, counter) >= 4),
  }
}

t.test(
  'a restarted member writes its CLOSE only after peers have confirmed its last votes',
  async (t) => {
    const disk = newDisk(genesis)
    lock(startMember(genesis, { disk }), registration)
    const member = startMember(genesis, { disk, sure: false })
    member.receive(1, manifest)
    t.strictSame(ofKind(member.sent(), 'closing'), [])
    t.ok(member.keys.signer(0), 'its key is kept for that')
    answerAboutVotes(member)
    const [sent] = ofKind(member.sent(), 'closing')
    t.equal(sent?.closing.member, 0)
    t.equal(sent?.closing.locksCount, 1)
    t.equal(member.keys.signer(0), undefined)
    t.equal(member.disk.epochCloses(0).length, 1)
  },
)

/** Lets two peers answer that they know of no later vote by this member in the epoch that has ended. */
function answerAboutVotes(member: RigMember): void {
  for (const from of [1, 2]) {
    member.receive(from, { kind: 'batch-number', epoch: 0, member: 0, vote: undefined })
  }
}

t.test(
  'a member restored from an old copy writes no CLOSE and erases its voting key',
  async (t) => {
    const own = voteFor(genesis, registration)
    const vote = { vote: own, proof: proofOf(own, 0, 7) }
    await t.test('if it detects the restore before the epoch ends', async (t) => {
      const member = startMember(genesis)
      member.receive(1, { kind: 'votes', votes: [vote] }, manifest)
      t.strictSame(ofKind(member.sent(), 'closing'), [])
      t.equal(member.keys.signer(0), undefined)
      t.strictSame(member.disk.epochCloses(0), [])
    })
    await t.test('if it detects the restore afterwards', async (t) => {
      const member = startMember(genesis, { sure: false })
      member.receive(1, manifest)
      member.receive(1, { kind: 'batch-number', epoch: 0, member: 0, vote })
      answerAboutVotes(member)
      member.receive(1, covered(1), covered(2), covered(3))
      t.equal(member.driver.status.settled, true)
      t.strictSame(
        ofKind(member.sent(), 'closing').filter((one) => one.closing.member === 0),
        [],
      )
      t.equal(member.keys.signer(0), undefined)
    })
  },
)

t.test(
  'evidence against a member carries over to the next epoch and reaches peers that were offline',
  async (t) => {
    const rival = registrationOf(genesis, 'alice', 'bob')
    const member = startMember(genesis)
    member.receive(1, claimMessage(registration))
    member.receive(3, { kind: 'batch', batch: batchOf([voteFor(genesis, registration)], 3, 1) })
    member.receive(3, { kind: 'batch', batch: batchOf([voteFor(genesis, rival)], 3, 2) })
    t.strictSame(member.driver.status.exposed, [3])
    member.receive(1, manifest, covered(1), covered(2))
    t.equal(member.driver.status.epoch, 1)
    t.strictSame(member.driver.status.exposed, [3])
    member.sent()
    member.driver.connected(nodeIdOf(2))
    member.turns()
    const sent = member.sent()
    t.strictSame(recipientsOf(sent, 'evidence'), [2])
    const away = startMember(genesis, { index: 2 })
    away.receive(0, ...ofKind(sent, 'evidence'))
    t.strictSame(away.driver.status.exposed, [3])
    const again = startMember(genesis, { disk: member.disk })
    t.strictSame(again.driver.status.exposed, [3])
  },
)

t.test(
  'a missed RETIRE is dated by when f+1 members stored it, not by the first peer to report it',
  async (t) => {
    const retire = registrationOf(genesis, 'alice', 'ann', {
      sequence: 1,
      action: 'retire',
      previous: registration.id,
    })
    const certificate = certificateOf(genesis, retire)
    const sentTo = (agoMs: number): PeerMessage => ({
      kind: 'certificate',
      certificate,
      storedAtMs: rigTimeMs - agoMs,
    })
    const firsts: Record<string, PeerMessage> = {
      'by a liar, as if it were new': sentTo(0),
      'without a time': { kind: 'certificate', certificate },
    }
    for (const [how, first] of Object.entries(firsts)) {
      await t.test(how, async (t) => {
        const member = startMember(genesis)
        member.receive(3, {
          kind: 'certificate',
          certificate: certificateOf(genesis, registration),
        })
        member.receive(3, first)
        t.equal(member.disk.certificateOf(retire.slot)?.storedAtMs, rigTimeMs)
        member.sent()
        member.receive(1, sentTo(100_000))
        t.strictSame(recipientsOf(member.sent(), 'want-certificate'), [-1])
        t.equal(member.disk.certificateOf(retire.slot)?.storedAtMs, rigTimeMs)
        member.receive(2, sentTo(90_000))
        t.equal(member.disk.certificateOf(retire.slot)?.storedAtMs, rigTimeMs - 90_000)
        member.receive(3, sentTo(1_000_000_000))
        t.equal(member.disk.certificateOf(retire.slot)?.storedAtMs, rigTimeMs - 100_000)
      })
    }
  },
)

t.test('a manifest must list at least a quorum of voting keys', async (t) => {
  const { members } = next.manifest
  const without = (count: number) =>
    encodeManifest({
      ...next.manifest,
      members: members.map((one, i) => (i < count ? { ...one, votingKey: undefined } : one)),
    })
  t.equal(decodeManifest(without(1)).quorum, 3)
  t.throws(() => decodeManifest(without(2)), { code: 'malformed' })
})

t.test(
  'answers messages from an unknown later epoch with one epoch status per peer and turn',
  async (t) => {
    const member = startMember(genesis)
    const later = batchOf([voteFor(next, registration)], 1)
    member.queue(1, ...Array.from({ length: 20 }, () => ({ kind: 'batch', batch: later }) as const))
    member.turns()
    t.strictSame(recipientsOf(member.sent(), 'standing'), [1])
  },
)

t.test('answers repeated cheap requests from a peer only once per tick', async (t) => {
  const member = startMember(genesis)
  member.receive(1, manifest, covered(1), covered(2), covered(3))
  member.sent()
  const crowd = Array.from({ length: 50 }, (_, i) => i.toString(16).padStart(64, '0'))
  const behind: PeerMessage = { kind: 'standing', epoch: 0, settled: true }
  const cover: PeerMessage = { kind: 'want-cover', epoch: 0, member: 1 }
  const tellings = () => {
    for (const one of crowd) member.receive(one, behind, behind, behind, cover, cover)
    const sent = member.sent()
    const covers = ofKind(sent, 'closing').filter((one) => one.cover !== undefined)
    return [ofKind(sent, 'manifest').length, covers.length]
  }
  t.strictSame(tellings(), [50, 32], 'a manifest each, and so many covers')
  t.strictSame(tellings(), [0, 0])
  member.receive(2, cover, cover)
  t.equal(ofKind(member.sent(), 'closing').length, 1, 'members have their own')
  member.tick()
  t.strictSame(tellings(), [50, 32])
})

t.test('a member waits for its restart check and writes its CLOSE before it settles', async (t) => {
  const member = startMember(genesis, { sure: false })
  member.receive(2, manifest)
  member.receive(1, manifest, covered(1), covered(2), covered(3))
  t.equal(member.driver.status.settled, false)
  t.ok(member.keys.signer(0), 'its key is kept for its CLOSE')
  answerAboutVotes(member)
  t.equal(member.driver.status.settled, true)
  t.strictSame(
    ofKind(member.sent(), 'closing').map(({ closing }) => closing.member),
    [0],
  )
  t.equal(member.keys.signer(0), undefined)
})

t.test('serves CLOSE content to the same peer again in a new epoch', async (t) => {
  const member = startMember(genesis)
  member.receive(1, manifest, covered(1), covered(2))
  member.receive(3, { kind: 'want-cover', epoch: 0, member: 0 })
  member.receive(1, { kind: 'manifest', manifest: manifestAfter(next) })
  member.sent()
  member.receive(3, { kind: 'want-cover', epoch: 1, member: 0 })
  t.strictSame(recipientsOf(member.sent(), 'closing'), [3])
})

t.test(
  'a member still settles if it learns only after all CLOSEs that its disk is an old copy',
  async (t) => {
    const own = voteFor(genesis, registration)
    const vote = { vote: own, proof: proofOf(own, 0, 7) }
    const tellings: PeerMessage[] = [
      { kind: 'votes', votes: [vote] },
      { kind: 'batch-number', epoch: 0, member: 0, vote },
    ]
    for (const telling of tellings) {
      const member = startMember(genesis, { sure: false })
      member.receive(2, manifest)
      member.receive(1, manifest, covered(1), covered(2), covered(3), telling)
      member.tick()
      t.equal(member.driver.status.settled, true)
      t.equal(member.keys.signer(0), undefined)
      t.strictSame(
        member.disk.epochCloses(0).filter(({ closing }) => closing.member === 0),
        [],
      )
    }
  },
)
