/**
 * Tests an epoch change with more names than one turn can process, and what can happen between its turns. See
 * docs/protocol/epochs.md.
 */
import t from 'tap'
import { EpochCloseCollector } from '../../cluster/epochs/settling.js'
import type { PeerMessage } from '../../cluster/messages.js'
import type { CloseWithContent } from '../../cluster/ports.js'
import { openSlot } from '../../cluster/rules/slot-opening.js'
import { toKnownVote } from '../../cluster/slots/signature-checks.js'
import { EvidencePool } from '../../cluster/state/evidence-pool.js'
import { OwnMembership } from '../../cluster/state/own-membership.js'
import { Turn } from '../../cluster/state/turn.js'
import {
  bytesToHex,
  compareBytes,
  equalBytes,
  uint32BigEndianBytes,
} from '../../proto/basics/bytes.js'
import {
  type CertifiedList,
  type CertifiedSlot,
  type CloseContentPart,
  verifyCloseContent,
} from '../../proto/decisions/epoch-close.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import type { SimulatedDisk } from '../../tools/simulator/disk.js'
import { simulatedSignatures } from '../../tools/simulator/signatures.js'
import { matches } from '../support/matches.js'
import {
  certificateOf,
  claimMessage,
  closingOf,
  diskWith,
  genesisOf,
  manifestAfter,
  nodeKeyOf,
  ofKind,
  proofOf,
  type RigMember,
  recipientsOf,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'

const genesis = genesisOf(4)
const next = manifestAfter(genesis)
const manifest: PeerMessage = { kind: 'manifest', manifest: next }
const registration = registrationOf(genesis, 'alice', 'ann')
const certificate: PeerMessage = {
  kind: 'certificate',
  certificate: certificateOf(genesis, registration),
}
const settings = { namesOfTurn: 3, namesOfPage: 4 }
const count = 20

const start = (disk: SimulatedDisk) => startMember(genesis, { disk, settings })

const closed = ({ disk }: RigMember) =>
  disk.epochCloses(0).find(({ closing }) => closing.member === 0)

/** Verifies the content of a CLOSE as a peer would, and returns its certified slots. */
function expectTaken({ closing, cover }: CloseWithContent): readonly CertifiedSlot[] {
  const whole = { certified: [...cover.certified], locks: cover.locks }
  return verifyCloseContent(closing, whole, [genesis, next], simulatedSignatures).certified
}

/** Runs turns until the CLOSE is written, and calls `between` after each earlier turn. */
function close(member: RigMember, between: (turn: number) => void): number {
  member.queue(1, manifest)
  for (let turn = 0; turn < 100; turn++) {
    member.turn()
    if (closed(member) !== undefined) return turn
    between(turn)
  }
  throw new Error('It never closes')
}

t.test('answers lookups between the turns, and reports progress in its status', async (t) => {
  const member = start(diskWith(genesis, count))
  const told: number[] = []
  const turns = close(member, () => {
    t.equal(member.driver.lookUpName('name7').kind, 'certificate')
    t.equal(member.driver.lookUpName('nobody').kind, 'unsettled')
    const { epochWork, voting } = member.driver.status
    matches(t, voting, { code: 'settling' })
    if (epochWork !== undefined) told.push(epochWork.names)
  })
  t.ok(turns >= count / settings.namesOfTurn, `${turns} turns`)
  t.strictSame(
    told,
    [...told].sort((a, b) => a - b),
  )
  t.ok(told.length > 3)
  const covered = closed(member)
  if (covered === undefined) throw new Error('It is closed')
  t.strictSame(expectTaken(covered), member.disk.certifiedSlots())
  member.turns()
  t.equal(member.driver.status.epochWork, undefined)
})

t.test('writes exactly one CLOSE after a crash between any two turns', async (t) => {
  const expected = diskWith(genesis, count).certifiedSlots()
  const turns = close(start(diskWith(genesis, count)), () => undefined)
  for (let crashAfter = 0; crashAfter < turns; crashAfter++) {
    const disk = diskWith(genesis, count)
    const first = start(disk)
    const isOver = new Error('Crashed')
    t.throws(
      () =>
        close(first, (turn) => {
          if (turn === crashAfter) throw isOver
        }),
      isOver,
    )
    t.strictSame(ofKind(first.sent(), 'closing'), [], 'nothing is said before it is whole')
    disk.crash(0)
    const second = start(disk)
    second.turns()
    const covered = closed(second)
    if (covered === undefined) throw new Error(`Not closed after a crash in turn ${crashAfter}`)
    t.strictSame(expectTaken(covered), expected)
    t.equal(second.keys.signer(0), undefined)
    t.strictSame(second.faults, [])
  }
})

t.test(
  'a slot decided between the turns appears in the CLOSE as a lock or as a certificate',
  async (t) => {
    const ways = new Set<string>()
    for (let after = 0; after < count / settings.namesOfTurn; after++) {
      const member = start(diskWith(genesis, count))
      member.receive(
        1,
        claimMessage(registration),
        votesBy([1, 2], [voteFor(genesis, registration)], 5),
      )
      t.ok(member.disk.undecidedSlots()[0]?.locked, 'it has precommitted')
      close(member, (turn) => {
        if (turn === after) member.queue(1, certificate)
      })
      const covered = closed(member)
      if (covered === undefined) throw new Error('It is closed')
      const isNamed = expectTaken(covered).some(({ slot }) => equalBytes(slot, registration.slot))
      const isLocked = covered.cover.locks.length === 1
      t.not(isNamed, isLocked, 'never both, never neither')
      ways.add(isLocked ? 'lock' : 'certificate')
    }
    t.strictSame([...ways].sort(), ['certificate', 'lock'], 'both happen')
  },
)

t.test(
  'a shutdown during the epoch change completes after the current turn and loses nothing',
  async (t) => {
    const disk = diskWith(genesis, count)
    const member = start(disk)
    member.queue(1, manifest)
    member.turn()
    member.turn()
    let isIdle = false
    member.driver.close(() => {
      isIdle = true
    })
    member.turn()
    t.ok(isIdle)
    t.equal(closed(member), undefined)
    const again = start(disk)
    t.ok(closed(again))
  },
)

t.test(
  'verifies and compares the CLOSEs of peers over several turns, and then settles',
  async (t) => {
    const member = start(diskWith(genesis, count))
    const certified = member.disk.certifiedSlots()
    const cover: CloseContentPart = { certified, locks: [] }
    member.receive(1, manifest)
    for (const other of [1, 2]) {
      t.equal(member.driver.status.settled, false)
      member.queue(other, { kind: 'closing', closing: closingOf(genesis, other, cover), cover })
      member.turn()
      matches(t, member.driver.status.epochWork, { doing: 'checking', of: count })
      t.equal(member.driver.lookUpName('name7').kind, 'certificate')
      member.turns()
    }
    t.equal(member.driver.status.settled, true)
    const kept = member.disk.epochCloses(0).map((one) => [...one.cover.certified])
    t.strictSame(kept, [certified, certified, certified])
  },
)

t.test('members that close with the same names need not send them to each other', async (t) => {
  const member = start(diskWith(genesis, count))
  const certified = member.disk.certifiedSlots()
  const named = (other: number, cover: CloseContentPart): PeerMessage => ({
    kind: 'closing',
    closing: closingOf(genesis, other, cover),
  })
  // The member requests no content while it is still building its own list of names.
  member.queue(1, manifest, named(1, { certified, locks: [] }))
  member.turns()
  member.receive(3, named(3, { certified: certified.slice(1), locks: [] }))
  t.strictSame(recipientsOf(member.sent(), 'want-cover'), [3], 'only for other names')
  t.equal(member.driver.status.settled, false)
  member.receive(2, named(2, { certified, locks: [] }))
  t.strictSame(recipientsOf(member.sent(), 'want-cover'), [])
  t.equal(member.driver.status.settled, true)
  const kept = member.disk.epochCloses(0).map((one) => [...one.cover.certified])
  t.strictSame(kept, [certified, certified, certified])
})

t.test(
  'a corrupt copy of CLOSE content does not block a valid copy that arrives during its check',
  async (t) => {
    const member = start(diskWith(genesis, count))
    const certified = member.disk.certifiedSlots()
    const cover: CloseContentPart = { certified, locks: [] }
    const closing = closingOf(genesis, 1, cover)
    const spoilt = { ...cover, certified: [...certified].reverse() }
    member.receive(1, manifest)
    member.queue(3, { kind: 'closing', closing, cover: spoilt })
    member.queue(1, { kind: 'closing', closing, cover })
    member.turns()
    t.equal(member.disk.epochCloses(0).length, 2, 'its own, and the good one')
  },
)

t.test('requests missing names in limited batches', async (t) => {
  const names = Array.from({ length: 3_000 }, (_, i) => {
    const slot = sha256(uint32BigEndianBytes(i))
    return { slot, id: slot }
  }).sort((a, b) => compareBytes(a.slot, b.slot))
  const cover = markAsVerified({ certified: names, locks: [] })
  const settling = new EpochCloseCollector()
  settling.add({ closing: markAsVerified(closingOf(genesis, 1, cover)), cover }, false)
  const held = new Set<string>()
  const idOf = (slot: Uint8Array) => (held.has(bytesToHex(slot)) ? slot : undefined)
  const lookThrough = () => {
    while (settling.isComparable) settling.compare(idOf, 700)
  }
  lookThrough()
  let asked = 0
  for (;;) {
    const [{ slots } = { slots: [] }] = settling.missing()
    if (slots.length === 0) break
    t.ok(slots.length <= 1_024)
    t.strictSame(settling.complete, [])
    asked += slots.length
    for (const slot of slots) {
      held.add(bytesToHex(slot))
      settling.removeFromMissing(bytesToHex(slot), slot)
    }
    lookThrough()
  }
  t.equal(asked, names.length)
  t.equal(settling.complete.length, 1)
})

t.test('a member with an empty store fetches the names in the CLOSEs of its peers', async (t) => {
  const others = diskWith(genesis, count)
  const cover: CloseContentPart = { certified: others.certifiedSlots(), locks: [] }
  const member = startMember(genesis, { settings })
  member.receive(1, manifest)
  for (const other of [1, 2]) {
    member.receive(other, { kind: 'closing', closing: closingOf(genesis, other, cover), cover })
  }
  t.equal(member.driver.status.settled, false)
  t.ok(recipientsOf(member.sent(), 'want-certificate').length >= count)
  for (let i = 0; i < count; i++) {
    const one = certificateOf(genesis, registrationOf(genesis, `name${i}`, 'ann'))
    member.receive(1, { kind: 'certificate', certificate: one })
  }
  t.equal(member.driver.status.settled, true)
})

t.test(
  'requests the next batch of names even if the last one arrived during another check',
  async (t) => {
    const names = Array.from({ length: 1_100 }, (_, i) =>
      registrationOf(genesis, `name${i}`, 'ann'),
    )
    const bySlot = new Map(names.map((name) => [bytesToHex(name.slot), name]))
    const certified = diskWith(genesis, names.length).certifiedSlots()
    const cover: CloseContentPart = { certified, locks: [] }
    const spoilt = { certified: [...certified].reverse(), locks: [] }
    const member = startMember(genesis, { settings: { namesOfTurn: 20, namesOfPage: 128 } })
    member.receive(1, manifest)
    for (const other of [1, 2]) {
      member.receive(other, { kind: 'closing', closing: closingOf(genesis, other, cover), cover })
    }

    /**
     * Delivers the requested certificates, 100 per turn.
     * @returns Their number.
     */
    const answer = (): number => {
      member.tick()
      const asked = new Set(
        ofKind(member.sent(), 'want-certificate').map(({ slot }) => bytesToHex(slot)),
      )
      member.queue(3, { kind: 'closing', closing: closingOf(genesis, 3, cover), cover: spoilt })
      member.turn()
      for (const [i, slot] of [...asked].entries()) {
        const name = bySlot.get(slot)
        if (name === undefined) throw new Error('It asks for what others have')
        member.queue(1, { kind: 'certificate', certificate: certificateOf(genesis, name) })
        if (i % 100 === 99) member.turn()
      }
      matches(t, member.driver.status.epochWork, { doing: 'checking' }, 'it is at something else')
      member.turns()
      return asked.size
    }
    t.strictSame([answer(), answer()], [1_024, 76])
    t.equal(member.driver.status.settled, true)
  },
)

t.test('scans a CLOSE that hides many locks only up to the first piece of evidence', async (t) => {
  const disk = diskWith(genesis, count)
  const pairs = disk.certifiedSlots()
  let looks = 0
  const certified: CertifiedList = {
    length: pairs.length,
    slice(from, to) {
      looks += 1
      return pairs.slice(from, to)
    },
    [Symbol.iterator]: () => pairs[Symbol.iterator](),
  }
  const hidden = Array.from({ length: 50 }, (_, i) => {
    const registration = registrationOf(genesis, `hidden${i}`, 'ann')
    const vote = voteFor(genesis, registration, { phase: 'precommit' })
    const votes = [toKnownVote({ vote, proof: proofOf(vote, 1, i + 1) })]
    return {
      ...openSlot(markAsVerified({ kind: 'registration', registration } as const), 0),
      votes,
    }
  })
  const keys = { signer: () => undefined, erase: () => undefined }
  const place = new OwnMembership({ keys, nodeKey: nodeKeyOf(0).publicKey, store: disk }, [genesis])
  const witness = new EvidencePool(place, simulatedSignatures, disk)
  const turn = new Turn(0)
  const closing = closingOf(genesis, 1, { certified: pairs, locks: [] })
  witness.findHiddenLock(closing, { certified, locks: [] }, hidden, [], turn)
  t.strictSame(witness.exposed, [1])
  t.equal(turn.evidence.length, 1)
  t.ok(looks <= Math.ceil(Math.log2(count)) + 1, `${looks} looks`)
})
