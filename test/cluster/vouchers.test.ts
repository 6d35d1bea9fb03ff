/**
 * Tests which first claims members vote for when names require an invitation. See docs/protocol/names.md, "Vouchers".
 */

import t from 'tap'
import type { ClaimOutcome } from '../../cluster/ports.js'
import {
  expectCurrentMemberVoucher,
  expectVoucherDay,
} from '../../cluster/rules/voucher-validity.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { signVoucher } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import type { SimulatedDisk } from '../../tools/simulator/disk.js'
import { matches } from '../support/matches.js'
import {
  claimMessage,
  diskOf,
  exchange,
  genesisOf,
  manifestAfter,
  newDisk,
  nodeKeyOf,
  type RigMember,
  registrationOf,
  rigTimeMs,
  startMember,
} from './driver-rig.js'

const genesis = genesisOf(4, { isByInvitation: true })
const today = utcDayNumberOf(rigTimeMs)

function voucherFor({ id }: Registration, number: number, member = 0, day = today) {
  const signer = nodeKeyOf(member)
  const { federationId } = genesis.manifest
  const content = { federationId, nodeKey: signer.publicKey, day, number, registrationId: id }
  return signVoucher(content, signer)
}

const vouched = (one: Registration, number: number, member = 0, day = today) =>
  ({ kind: 'voucher', voucher: voucherFor(one, number, member, day) }) as const

const startAll = () => [0, 1, 2, 3].map((index) => startMember(genesis, { index }))

function live(members: readonly RigMember[]): void {
  exchange(members)
  for (let i = 0; i < 10; i++) {
    for (const member of members) member.fire(1_000)
    exchange(members)
    for (const member of members) member.tick()
    exchange(members)
  }
}

const idsAt = (members: readonly RigMember[], { slot }: Registration) =>
  new Set(members.map(({ disk }) => disk.certifiedIdOfSlot(slot)).map((id) => id && bytesToHex(id)))
const everywhere = ({ id }: Registration) => new Set([bytesToHex(id)])
const nowhere = new Set([undefined])

t.test(
  'a first claim is decided once its voucher is present, in either order of arrival',
  async (t) => {
    const members = startAll()
    const [ann, bob] = [
      registrationOf(genesis, 'ann', 'ann'),
      registrationOf(genesis, 'bob', 'bob'),
    ]
    members[0]?.receive(1, claimMessage(ann))
    live(members)
    t.strictSame(idsAt(members, ann), nowhere)
    members[0]?.receive(1, vouched(ann, 1))
    live(members)
    t.strictSame(idsAt(members, ann), everywhere(ann), 'the claim was kept')
    members[0]?.receive(1, vouched(bob, 2), claimMessage(bob))
    live(members)
    t.strictSame(idsAt(members, bob), everywhere(bob))
  },
)

t.test("refuses an owner's claim without a voucher at once", async (t) => {
  const [member] = startAll()
  const answers: ClaimOutcome[] = []
  const claim = {
    kind: 'registration',
    registration: registrationOf(genesis, 'ann', 'ann'),
  } as const
  member?.driver.submit(markAsVerified(claim), (answer) => answers.push(answer))
  member?.turns()
  matches(t, answers, [{ outcome: 'refused', refusal: { code: 'not-ready' } }])
  t.equal(member?.driver.status.undecided, 0)
})

t.test('the former owner of a name needs no voucher, but a new owner does', async (t) => {
  const first = registrationOf(genesis, 'zoe', 'ann')
  const given = { sequence: 1, previous: first.id, action: 'retire' } as const
  const retirement = registrationOf(genesis, 'zoe', 'ann', given)
  const again = { sequence: 2, previous: retirement.id, action: 'claim' } as const
  const start = () =>
    [0, 1, 2, 3].map((index) => {
      return startMember(genesis, { index, disk: diskOf(genesis, [first, retirement], index) })
    })
  const [owner, stranger] = ['ann', 'bob'].map((one) => registrationOf(genesis, 'zoe', one, again))
  if (owner === undefined || stranger === undefined) throw new Error('two claims')
  const [ones, others] = [start(), start()]
  ones[0]?.receive(1, claimMessage(owner))
  others[0]?.receive(1, claimMessage(stranger))
  live(ones)
  live(others)
  t.strictSame([idsAt(ones, owner), idsAt(others, stranger)], [everywhere(owner), nowhere])
  others[0]?.receive(1, vouched(stranger, 1))
  live(others)
  t.strictSame(idsAt(others, stranger), everywhere(stranger))
})

t.test(
  'a voucher number that a member uses twice registers no name and blocks no valid claim',
  async (t) => {
    const members = startAll()
    const rivals = ['ann', 'bob', 'cay'].map((owner) => registrationOf(genesis, 'zoe', owner))
    // The lying member stays silent, and each of the others has received a different rival claim.
    for (const [i, rival] of rivals.entries()) {
      members[i]?.receive(3, vouched(rival, 7, 3), claimMessage(rival))
    }
    live(members.slice(0, 3))
    const [first] = rivals
    if (first === undefined) throw new Error('rivals')
    t.strictSame(idsAt(members, first), nowhere)
    const seen = members[0]?.driver.status.vouchers
    matches(t, seen, [{ member: bytesToHex(nodeKeyOf(3).publicKey), given: 1, usedTwice: 1 }])
    const friend = registrationOf(genesis, 'zoe', 'dan')
    members[1]?.receive(0, vouched(friend, 1, 0), claimMessage(friend))
    live(members.slice(0, 3))
    t.strictSame(idsAt(members.slice(0, 3), friend), everywhere(friend))
  },
)

t.test(
  'a member that requests a claim also learns that its voucher number was used twice',
  async (t) => {
    const [first, second] = startAll()
    if (first === undefined || second === undefined) throw new Error('two members')
    const [ann, bob] = [
      registrationOf(genesis, 'zoe', 'ann'),
      registrationOf(genesis, 'zoe', 'bob'),
    ]
    for (const member of [first, second]) member.receive(3, vouched(ann, 7, 3), claimMessage(ann))
    const answers: ClaimOutcome[] = []
    const rival = markAsVerified({ kind: 'registration', registration: bob } as const)
    first.driver.submit(rival, (answer) => answers.push(answer), voucherFor(bob, 7, 3))
    first.turns()
    matches(t, answers, [{ outcome: 'refused', refusal: { code: 'not-invited' } }])
    const usedTwice = () => second.driver.status.vouchers.map((one) => one.usedTwice)
    t.strictSame(usedTwice(), [0], 'the rival came to one door only')
    const told = first.sent().filter(({ message }) => message.kind === 'voucher')
    t.strictSame(
      told.slice(-2).map(({ message }) => message),
      [vouched(ann, 7, 3), vouched(bob, 7, 3)],
      'everybody is told at once, which may get lost',
    )
    first.receive(1, { kind: 'want-claim', slot: ann.slot, value: ann.id })
    second.receive(0, ...first.sent().map(({ message }) => message))
    t.strictSame(usedTwice(), [1])
  },
)

t.test('accepted vouchers survive a restart', async (t) => {
  const before = startMember(genesis)
  const [ann, bob] = [registrationOf(genesis, 'ann', 'ann'), registrationOf(genesis, 'bob', 'bob')]
  before.receive(1, vouched(ann, 5, 1))
  const { disk } = before
  t.equal(disk.vouchers().length, 1)
  disk.crash(disk.unsynced)
  const after = startMember(genesis, { disk })
  after.receive(1, vouched(bob, 5, 1), claimMessage(bob))
  t.equal(after.driver.status.undecided, 0, 'the number is not good for another')
})

t.test('accepted vouchers survive a restart after the clock was temporarily ahead', async (t) => {
  let nowMs = rigTimeMs + 30 * 86_400_000
  const disk = newDisk(genesis)
  const firstDays: (number | undefined)[] = []
  const commit: SimulatedDisk['commit'] = (writes, onDurable) => {
    firstDays.push(writes.vouchers?.firstDay)
    disk.commit(writes, onDurable)
  }
  const noting: SimulatedDisk = Object.assign(Object.create(disk), { commit })
  const member = startMember(genesis, { now: () => nowMs, disk: noting })
  const [ann, bob] = [registrationOf(genesis, 'ann', 'ann'), registrationOf(genesis, 'bob', 'bob')]
  member.receive(1, vouched(ann, 5, 1, today + 30))
  nowMs = rigTimeMs
  member.receive(1, vouched(bob, 6, 1))
  t.equal(disk.vouchers().length, 2)
  t.strictSame(firstDays, [today + 22, today - 8], 'the disk forgets what is older')
})

t.test('a voucher is valid for a week, and only if a member of its epoch signed it', async (t) => {
  const { manifest } = genesis
  const ann = registrationOf(genesis, 'ann', 'ann')
  const codeAt = (day: number, member = 0) => {
    try {
      expectCurrentMemberVoucher(manifest, voucherFor(ann, 1, member, day), rigTimeMs)
      return 'passes'
    } catch (error) {
      return (error as { code: string }).code
    }
  }
  const days = [-8, -7, 0, 1, 2].map((day) => codeAt(today + day))
  t.strictSame(days, ['not-invited', 'passes', 'passes', 'passes', 'not-invited'])
  t.equal(codeAt(today, 4), 'not-invited')
  t.throws(() => expectCurrentMemberVoucher(manifest, undefined, rigTimeMs), { code: 'not-ready' })
  t.throws(() => expectVoucherDay({ day: today - 7 }, rigTimeMs, 6), { code: 'not-invited' })
})

t.test('with open registration, no voucher is required or sent', async (t) => {
  const open = genesisOf(4)
  const members = [0, 1, 2, 3].map((index) => startMember(open, { index }))
  const ann = registrationOf(open, 'ann', 'ann')
  members[0]?.receive(1, claimMessage(ann))
  t.notOk(members[0]?.sent().some(({ message }) => message.kind === 'voucher'))
  const next = manifestAfter(open)
  t.notOk(next.manifest.policy.isByInvitation)
})
