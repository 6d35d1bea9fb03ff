/** Tests catching up with one peer at a time, and the sync status. See docs/protocol/peer-wire.md, "Catching up". */
import t from 'tap'
import type { EncodedCertificate, PeerMessage } from '../../cluster/messages.js'
import type { CertificateVerifier, DriverDeps, TurnWrites } from '../../cluster/ports.js'
import { emptySummary } from '../../cluster/rules/range-set.js'
import type { SlotRange } from '../../cluster/rules/reconciliation.js'
import { messageCertificatesMax, wantedSlotsMax } from '../../proto/limits.js'
import { type Certificate, encodeCertificate } from '../../proto/names/certificate.js'
import type { SimulatedDisk } from '../../tools/simulator/disk.js'
import { labelBytes } from '../support/federation.js'
import { matches } from '../support/matches.js'
import {
  certificateOf,
  exchange,
  genesisOf,
  newDisk,
  nodeIdOf,
  ofKind,
  type RigMember,
  recipientsOf,
  registrationOf,
  rigTimeMs,
  startMember,
} from './driver-rig.js'

const genesis = genesisOf(4)
const reconcileMs = 10_000_000
const answerMs = 2_000
const others = [0, 1, 2, 3].map(nodeIdOf)

const certificates = new Map<string, Certificate>()
function certificateFor(name: string): Certificate {
  const known =
    certificates.get(name) ?? certificateOf(genesis, registrationOf(genesis, name, 'ann'))
  certificates.set(name, known)
  return known
}

const names = (count: number, prefix = 'name') =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`)

function store(
  disk: SimulatedDisk,
  held: readonly string[],
  storedAtMs = nowMs - 2 * reconcileMs,
): void {
  const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
  const writes: TurnWrites = {
    ...nothing,
    evidence: [],
    certificates: held.map((name) => ({ certificate: certificateFor(name), storedAtMs })),
  }
  disk.commit(writes, () => undefined)
}

/** Starts a member that holds these names and is connected to all others. */
function memberWith(
  index: number,
  held: readonly string[],
  deps: Partial<DriverDeps> = {},
): RigMember {
  const disk = newDisk(genesis, index)
  store(disk, held)
  return startMember(genesis, { index, disk, parts: deps, reachable: others, now: () => nowMs })
}

let nowMs = rigTimeMs
/** Advances the shared clock and fires this member's timers. */
function wait(member: RigMember, ms: number): void {
  nowMs += ms
  member.fire(ms)
}

const encoded = (name: string): EncodedCertificate => ({
  bytes: encodeCertificate(certificateFor(name)),
  storedAtMs: rigTimeMs,
})

function meet(one: RigMember, other: RigMember): void {
  one.driver.connected(nodeIdOf(other.index))
  one.turns()
}

t.test('a member that is far behind catches up in one exchange, requesting pages', async (t) => {
  const missed = names(1_500)
  const full = memberWith(0, missed)
  const late = memberWith(1, missed.slice(0, 20))
  meet(late, full)
  let pages = 0
  for (let sent = late.sent(); sent.length > 0; sent = late.sent()) {
    for (const { slots } of ofKind(sent, 'want-certificates')) {
      pages += 1
      t.ok(slots.length <= wantedSlotsMax)
    }
    for (const { message } of sent) full.queue(1, message)
    full.turns()
    for (const { message } of full.sent()) late.queue(0, message)
    late.turns()
  }
  t.ok(pages >= 1_480 / wantedSlotsMax && pages < 30, `${pages} pages`)
  t.strictSame(late.disk.rangeSet().summary(''), full.disk.rangeSet().summary(''))
  t.equal(late.driver.status.lag, 0)
})

t.test('retries lost requests promptly, a limited number of times', async (t) => {
  const full = memberWith(0, names(300))
  const late = memberWith(1, [])
  meet(late, full)
  late.sent()
  wait(late, answerMs)
  t.strictSame(recipientsOf(late.sent(), 'want-ranges'), [0], 'the question')
  wait(late, answerMs)
  exchangeRanges(late, full)
  const asked = ofKind(late.sent(), 'want-certificates').flatMap(({ slots }) => slots)
  t.equal(asked.length, 300)
  wait(late, answerMs)
  const again = ofKind(late.sent(), 'want-certificates').flatMap(({ slots }) => slots)
  t.equal(again.length, 300, 'the certificates')
  for (let i = 0; i < 20; i++) wait(late, answerMs)
  t.ok(late.sent().length < 10, 'not for ever')
  wait(late, answerMs)
  t.strictSame(late.sent(), [])
  wait(late, reconcileMs)
  exchange([late, full])
  t.equal(late.disk.rangeSet().count, 300, 'and at the interval it begins anew')
})

t.test('catches up even after the clock is set back', async (t) => {
  const full = memberWith(0, names(30))
  for (const lost of ['the question', 'the certificates']) {
    const late = memberWith(1, [])
    meet(late, full)
    if (lost === 'the certificates') exchangeRanges(late, full)
    late.sent()
    nowMs -= 100 * reconcileMs
    for (let i = 0; i < 4 && late.disk.rangeSet().count === 0; i++) {
      wait(late, answerMs)
      exchange([late, full])
    }
    t.equal(late.disk.rangeSet().count, 30, lost)
    nowMs += 100 * reconcileMs
  }
})

t.test('a duplicate response caused by a retry is harmless', async (t) => {
  const full = memberWith(0, names(3_000))
  const late = memberWith(1, names(2_900))
  meet(late, full)
  let pages = 0
  for (let sent = late.sent(); sent.length > 0; sent = late.sent()) {
    pages += ofKind(sent, 'want-certificates').length
    const questions = ofKind(sent, 'want-ranges')
    for (const { message } of sent) full.queue(1, message)
    if (questions.length > 0) {
      // The request is retried before its response arrives.
      for (let i = 0; i < 8; i++) wait(late, answerMs / 2)
      for (const again of ofKind(late.sent(), 'want-ranges')) full.queue(1, again)
    }
    full.turns()
    for (const { message } of full.sent()) late.queue(0, message)
    late.turns()
  }
  t.equal(late.disk.rangeSet().count, 3_000)
  t.ok(pages < 12, `${pages} pages`)
})

/**
 * Exchanges range requests and responses until a response lists pairs. The messages that `late` sends next remain for
 * the caller to read.
 */
function exchangeRanges(late: RigMember, full: RigMember): void {
  for (;;) {
    const asked = ofKind(late.sent(), 'want-ranges')
    if (asked.length === 0) throw new Error('no question')
    full.queue(1, ...asked)
    full.turns()
    const answers = ofKind(full.sent(), 'ranges')
    late.queue(0, ...answers)
    late.turns()
    if (answers.some(({ ranges }) => ranges.ranges.some(({ kind }) => kind === 'pairs'))) return
  }
}

t.test('a member is synced once a quorum is known to hold the same names', async (t) => {
  const all = [0, 1, 2, 3].map((index) => memberWith(index, names(40)))
  const [one, second, third] = all as [RigMember, RigMember, RigMember]
  t.notOk(one.driver.status.synced, 'not before it has compared')
  t.equal(one.driver.status.divergingRange, undefined)
  meet(one, second)
  exchange([one, second])
  t.notOk(one.driver.status.synced, 'two are no quorum')
  meet(one, third)
  exchange([one, third])
  t.ok(one.driver.status.synced, 'three are')
  matches(
    t,
    one.driver.status.peers.find(({ peer }) => peer === nodeIdOf(1)),
    { agrees: true, comparedAtMs: nowMs, names: 40 },
  )
  t.ok(startMember(genesisOf(1)).driver.status.synced, 'alone: it is all there is')
})

t.test(
  'differences in recent names do not affect the synced status, but older ones do',
  async (t) => {
    for (const [ageMs, synced] of [
      [0, true],
      [reconcileMs - 1, true],
      [reconcileMs, false],
      // The name was stored before the clock was set back, so its age is unknown.
      [-1, false],
    ] as const) {
      const all = [0, 1, 2].map((index) => memberWith(index, names(40)))
      const [one] = all as [RigMember]
      store(one.disk, ['fresh'], nowMs - ageMs)
      for (const other of all.slice(1)) {
        meet(one, other)
        exchange([one, other])
      }
      t.equal(one.driver.status.synced, synced, `${ageMs} ms old`)
      if (!synced) t.type(one.driver.status.divergingRange, 'string')
    }
  },
)

t.test('a member that lacks names reports how many, and in which range', async (t) => {
  const full = [0, 1].map((index) => memberWith(index, names(400)))
  const late = memberWith(2, names(100))
  for (const one of full) {
    meet(late, one)
    for (const { to, message } of late.sent()) {
      if (to === nodeIdOf(one.index)) one.queue(2, message)
    }
    one.turns()
    for (const { message } of one.sent()) late.queue(one.index, message)
    late.turns()
  }
  const { lag, synced, divergingRange } = late.driver.status
  t.equal(lag, 300)
  t.notOk(synced)
  t.type(divergingRange, 'string')
})

// ---------------------------------------------------------------- liars

/** Answers the member's requests with `lie` until it sends no more. Returns the number of requests. */
function listenTo(late: RigMember, lie: (sent: PeerMessage) => readonly PeerMessage[]): number {
  let questions = 0
  meet(late, { index: 3 } as RigMember)
  for (let sent = late.sent(); sent.length > 0; sent = late.sent()) {
    const asked = sent.filter(({ message }) => message.kind.startsWith('want-'))
    questions += asked.length
    for (const { message } of asked) for (const one of lie(message)) late.queue(3, one)
    late.turns()
    if (questions > 1_000) throw new Error('It asks without end')
  }
  return questions
}

t.test('gives up on a peer whose ranges never stop differing', async (t) => {
  const late = memberWith(0, names(200))
  const questions = listenTo(late, (message) => {
    if (message.kind !== 'want-ranges') return []
    const ranges = message.ranges.ranges.flatMap(({ prefix }): SlotRange[] =>
      prefix.length === 64
        ? [{ kind: 'pairs' as const, prefix, pairs: [] }]
        : Array.from({ length: 16 }, (_, digit) => ({
            kind: 'summary' as const,
            prefix: prefix + digit.toString(16),
            count: 1,
            digest: labelBytes('lie'),
          })),
    )
    return [{ kind: 'ranges', ranges: { ranges } }]
  })
  t.ok(questions < 80, `${questions} questions`)
  wait(late, answerMs)
  t.strictSame(ofKind(late.sent(), 'want-ranges'), [])
})

t.test('stops asking a peer that lists certificates but does not deliver them', async (t) => {
  const late = memberWith(0, [])
  let pages = 0
  listenTo(late, (message) => {
    if (message.kind === 'want-certificates') pages += 1
    if (message.kind !== 'want-ranges') return []
    const slot = labelBytes('nowhere')
    const pairs = [{ slot, id: labelBytes('id') }]
    return [{ kind: 'ranges', ranges: { ranges: [{ kind: 'pairs', prefix: '', pairs }] } }]
  })
  for (let i = 0; i < 20; i++) wait(late, answerMs)
  pages += ofKind(late.sent(), 'want-certificates').length
  t.ok(pages >= 2 && pages <= 5, `${pages} times`)
  t.equal(late.driver.status.lag, 0, 'what one alone claims is no lag')
})

t.test('requests nothing more from a peer that sends an invalid certificate', async (t) => {
  const broken = encoded('name1').bytes.slice()
  broken.fill(7, broken.length - 20)
  const wrong: Record<string, readonly EncodedCertificate[]> = {
    garbage: [{ bytes: labelBytes('garbage'), storedAtMs: 1 }],
    'a wrong signature': [{ bytes: unsigned('name1'), storedAtMs: 1 }],
    'damaged bytes': [{ bytes: broken, storedAtMs: 1 }],
    'no bytes': [{ bytes: new Uint8Array(), storedAtMs: 1 }],
  }
  for (const [what, sent] of Object.entries(wrong)) {
    const late = memberWith(0, [])
    let pages = 0
    listenTo(late, (message) => {
      if (message.kind === 'want-certificates') {
        pages += 1
        return [{ kind: 'certificates', certificates: sent }]
      }
      const pairs = [certificateFor('name1').registration]
      return [{ kind: 'ranges', ranges: { ranges: [{ kind: 'pairs', prefix: '', pairs }] } }]
    })
    t.equal(pages, 1, what)
    t.equal(late.disk.rangeSet().count, 0)
    t.equal(late.driver.lookUpName('name1').kind, 'absent')
  }
})

function unsigned(name: string): Uint8Array {
  const certificate = certificateFor(name)
  const precommits = certificate.precommits.map((proof) => ({
    ...proof,
    signature: proof.signature.map((byte) => byte ^ 1),
  }))
  return encodeCertificate({ ...certificate, precommits })
}

t.test('ignores unsolicited certificates without verifying them', async (t) => {
  let opened = 0
  const verification: CertificateVerifier = {
    verifyCertificates(_, __, done) {
      opened += 1
      queueMicrotask(() => done(undefined))
    },
  }
  const late = memberWith(0, [], { verification })
  late.receive(3, { kind: 'certificates', certificates: [encoded('name1')] })
  t.equal(opened, 0)
  t.equal(late.disk.rangeSet().count, 0)
})

t.test('verifies a bounded number of certificates, however many the peer sends', async (t) => {
  let waiting = 0
  const verification: CertificateVerifier = {
    verifyCertificates(certificates) {
      waiting += certificates.length
    },
  }
  const late = memberWith(1, [], { verification })
  const full = memberWith(0, names(10))
  meet(late, full)
  exchangeRanges(late, full)
  t.equal(ofKind(late.sent(), 'want-certificates').length, 1)
  const flood = Array.from({ length: messageCertificatesMax }, () => encoded('name1'))
  for (let i = 0; i < 1_000; i++) late.queue(0, { kind: 'certificates', certificates: flood })
  t.equal(waiting, 4 * wantedSlotsMax)
})

t.test('moves on to the next peer at the regular interval while a slow one stalls', async (t) => {
  const late = memberWith(2, [])
  const full = memberWith(0, names(30))
  listenTo(late, (message) => {
    if (message.kind !== 'want-ranges') return []
    const pairs = [{ slot: labelBytes('nowhere'), id: labelBytes('id') }]
    return [{ kind: 'ranges', ranges: { ranges: [{ kind: 'pairs', prefix: '', pairs }] } }]
  })
  meet(late, full)
  exchange([late, full])
  for (let i = 0; i < 20; i++) wait(late, answerMs)
  exchange([late, full])
  t.equal(late.disk.rangeSet().count, 30)
})

// ---------------------------------------------------------------- background verification

t.test(
  'accepts certificates verified in the background, and verifies the rest during its turn',
  async (t) => {
    for (const [holds, what] of [
      [undefined, 'nothing was looked at'],
      [[true, true], 'both hold'],
      [[false, false], 'neither was found to'],
      [[], 'an answer too short'],
    ] as const) {
      const waiting: (() => void)[] = []
      const verification: CertificateVerifier = {
        verifyCertificates: (_, __, done) => waiting.push(() => done(holds)),
      }
      const late = memberWith(1, [], { verification })
      const full = memberWith(0, names(2))
      meet(late, full)
      exchange([late, full])
      t.equal(waiting.length, 1)
      t.equal(late.disk.rangeSet().count, 0)
      for (const run of waiting) run()
      late.turns()
      t.equal(late.disk.rangeSet().count, 2, what)
    }
  },
)

t.test('a member that is shutting down discards background verification results', async (t) => {
  const waiting: (() => void)[] = []
  const late = memberWith(1, [], {
    verification: { verifyCertificates: (_, __, done) => waiting.push(() => done([true])) },
  })
  const full = memberWith(0, names(1))
  meet(late, full)
  exchange([late, full])
  late.driver.close(() => undefined)
  for (const run of waiting) run()
  late.turns()
  t.equal(late.disk.rangeSet().count, 0)
})

t.test('two empty sets reconcile as equal', async (t) => {
  const [one, other] = [memberWith(0, []), memberWith(1, [])]
  t.strictSame(one.disk.rangeSet().summary(''), emptySummary)
  meet(one, other)
  exchange([one, other])
  matches(t, one.driver.status.peers, [{ agrees: true }])
})
