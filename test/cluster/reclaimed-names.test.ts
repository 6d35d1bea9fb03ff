/**
 * Tests that the former owner can reclaim a retired name, including when older members quarantine it for all owners.
 * See docs/protocol/names.md, "Retired names".
 */
import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Registration } from '../../proto/names/registration.js'
import { matches } from '../support/matches.js'
import {
  claimMessage,
  diskOf,
  exchange,
  genesisOf,
  ofKind,
  type RigMember,
  registrationOf,
  rigTimeMs,
  startMember,
} from './driver-rig.js'

const quarantineMs = 1_000_000
const genesis = genesisOf(4, { quarantineMs })

/** Returns Ann's registration of a name and her retirement of it. */
function retired(name: string): readonly [Registration, Registration] {
  const first = registrationOf(genesis, name, 'ann')
  const retirement = { sequence: 1, previous: first.id, action: 'retire' } as const
  return [first, registrationOf(genesis, name, 'ann', retirement)]
}

function claimAgain(name: string, owner: string): Registration {
  const [, { id: previous }] = retired(name)
  return registrationOf(genesis, name, owner, { sequence: 2, previous, action: 'claim' })
}

/** Starts four members that stored the retirement at the same time. Those in `earlier` behave like an older version. */
function startAll(earlier: readonly number[], names: readonly string[] = ['zoe']) {
  const clock = { nowMs: rigTimeMs }
  const members = [0, 1, 2, 3].map((index) => {
    const parts = { keepsOutFormerOwners: earlier.includes(index) }
    const disk = diskOf(genesis, names.flatMap(retired), index)
    return startMember(genesis, { index, disk, parts, now: () => clock.nowMs })
  })
  return { clock, members }
}

/** Fires round timers and ticks ten times, and delivers the resulting messages. */
function live(members: readonly RigMember[]): void {
  for (let i = 0; i < 10; i++) {
    for (const member of members) member.fire(1_000)
    exchange(members)
    for (const member of members) member.tick()
    exchange(members)
  }
}

const idsAt = (members: readonly RigMember[], { slot }: Registration) =>
  members.map(({ disk }) => {
    const id = disk.certifiedIdOfSlot(slot)
    return id && bytesToHex(id)
  })

t.test('the quarantine blocks other owners, but not the former owner', async (t) => {
  const { clock, members } = startAll([])
  const [stranger, owner] = [claimAgain('zoe', 'bob'), claimAgain('zoe', 'ann')]
  members[0]?.receive(1, claimMessage(stranger))
  live(members)
  t.strictSame(idsAt(members, stranger), [undefined, undefined, undefined, undefined])
  members[0]?.receive(1, claimMessage(owner))
  live(members)
  t.strictSame(new Set(idsAt(members, owner)), new Set([bytesToHex(owner.id)]))

  const later = startAll([])
  later.clock.nowMs = clock.nowMs + quarantineMs
  later.members[0]?.receive(1, claimMessage(stranger))
  live(later.members)
  t.strictSame(new Set(idsAt(later.members, stranger)), new Set([bytesToHex(stranger.id)]))
})

t.test(
  'members of an older version accept the decision once enough others have made it',
  async (t) => {
    const { members } = startAll([3])
    const owner = claimAgain('zoe', 'ann')
    members[0]?.receive(1, claimMessage(owner))
    live(members)
    t.strictSame(new Set(idsAt(members, owner)), new Set([bytesToHex(owner.id)]))
    for (const { driver, faults } of members) matches(t, [driver.status.exposed, faults], [[], []])
  },
)

t.test(
  'if older members are needed for a quorum, the claim waits without exposing them or blocking other names',
  async (t) => {
    const { clock, members } = startAll([2, 3])
    const owner = claimAgain('zoe', 'ann')
    const other = registrationOf(genesis, 'yves', 'bob')
    members[0]?.receive(1, claimMessage(owner))
    live(members)
    t.strictSame(new Set(idsAt(members, owner)), new Set([undefined]))
    members[0]?.receive(1, claimMessage(other))
    live(members)
    t.strictSame(new Set(idsAt(members, other)), new Set([bytesToHex(other.id)]))
    for (const { driver, faults } of members) matches(t, [driver.status.exposed, faults], [[], []])

    await t.test(
      'and the slot is decided when the quarantine ends, even with a rival claim',
      async (t) => {
        clock.nowMs += quarantineMs
        members[2]?.receive(1, claimMessage(claimAgain('zoe', 'bob')))
        live(members)
        const ids = new Set(idsAt(members, owner))
        t.equal(ids.size, 1)
        t.notOk(ids.has(undefined))
        for (const { driver } of members) t.equal(driver.status.undecided, 0)
      },
    )
  },
)

t.test('reclaims that wait for the quarantine cannot fill the slot table', async (t) => {
  const names = Array.from({ length: 100 }, (_, i) => `n${i}`)
  const { members } = startAll([1, 2, 3], names)
  const [member] = members
  if (member === undefined) throw new Error('a member')
  for (const name of names) member.receive(1, claimMessage(claimAgain(name, 'ann')))
  t.equal(member.driver.status.undecided, 64)
  member.sent()
  const other = registrationOf(genesis, 'yves', 'bob')
  member.receive(1, claimMessage(other))
  t.equal(ofKind(member.sent(), 'batch').length, 1, 'and others are voted for')
})
