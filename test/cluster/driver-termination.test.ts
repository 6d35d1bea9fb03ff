/**
 * Tests that several members on a manually driven network terminate in situations that could deadlock. See
 * docs/protocol/README.md, "Promises".
 */
import t from 'tap'
import type { DriverDeps } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  claimMessage,
  exchange,
  genesisOf,
  manifestAfter,
  nameProposedBy,
  nodeIdOf,
  type RigMember,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'

const genesis = genesisOf(4)
const settings = { slotsMax: 2 }

function startAll(count: number, parts: Partial<DriverDeps> = {}): RigMember[] {
  return Array.from({ length: count }, (_, index) =>
    startMember(genesis, { index, settings, parts }),
  )
}

/**
 * Fires round timers and ticks until `isDone` holds, at most 40 times.
 * @returns Whether it holds.
 */
function live(members: readonly RigMember[], isDone: () => boolean): boolean {
  for (let i = 0; i < 40 && !isDone(); i++) {
    for (const member of members) member.fire(1_000)
    exchange(members)
    for (const member of members) member.tick()
    exchange(members)
  }
  return isDone()
}

t.test('members whose slot tables are full of different names decide them all', async (t) => {
  const members = startAll(4)
  const registrations = members.flatMap((member) =>
    ['a', 'b', 'c'].map((letter, i) => {
      const one = registrationOf(genesis, `${letter}${member.index}`, 'ann')
      member.receive('f'.repeat(64), claimMessage(one))
      return { one, fits: i < settings.slotsMax }
    }),
  )
  const taken = registrations.filter(({ fits }) => fits).map(({ one }) => one)
  const isDone = () =>
    members.every(({ disk }) => taken.every(({ slot }) => disk.certificateOf(slot) !== undefined))
  t.ok(live(members, isDone))
  t.ok(members.every(({ driver }) => driver.status.undecided === 0))
})

t.test('members whose slot tables are full decide the next manifest', async (t) => {
  const members = startAll(4, { isApprovedByOperator: () => true })
  // Each member gets claims that no other member learns of, because its outgoing messages are dropped.
  for (const member of members) {
    for (const letter of ['a', 'b']) {
      const one = registrationOf(genesis, `${letter}${member.index}`, 'ann')
      member.receive('f'.repeat(64), claimMessage(one))
    }
    member.sent()
  }
  const { manifest, approvals } = manifestAfter(genesis)
  for (const member of members) {
    member.receive(1, { kind: 'claim', claim: { kind: 'manifest', manifest, approvals } })
  }
  const isDone = () => members.every(({ driver }) => driver.status.epoch === 1)
  t.ok(live(members, isDone))
  t.ok(
    live(members, () => members.every(({ driver }) => driver.status.settled)),
    'and settle',
  )
})

t.test('a member that missed a claim decides it after rounds with only nil votes', async (t) => {
  // Members 2 and 3 are the proposers of rounds 2 and 3. One is offline and the other is silent.
  const name = nameProposedBy(genesis, (proposer) => proposer(0) === 0)
  const one = registrationOf(genesis, name, 'ann')
  const [first, second, away] = startAll(3) as [RigMember, RigMember, RigMember]
  const pair = [first, second]
  for (const member of pair) member.receive(3, claimMessage(one))
  for (let round = 0; round < 3; round++) {
    for (const phase of ['prevote', 'precommit'] as const) {
      exchange(pair)
      for (const member of pair) member.fire(1_000)
      exchange(pair)
      const nil = voteFor(genesis, one, { round, phase, value: undefined })
      const number = 2 * round + (phase === 'prevote' ? 1 : 2)
      for (const member of pair) {
        member.receive(3, votesBy([3], [nil], number))
        member.fire(1_000)
      }
      exchange(pair)
    }
  }
  for (const member of pair) member.fire(1_000)
  exchange(pair)
  for (const { disk } of pair) t.equal(disk.undecidedSlots()[0]?.round, 3)
  t.notOk(away.disk.undecidedSlots()[0])
  const all = [...pair, away]
  for (const member of all) {
    for (const other of all) {
      if (other !== member) member.driver.connected(nodeIdOf(other.index))
    }
    member.turns()
  }
  exchange(all)
  const ids = () => all.map(({ disk }) => disk.certificateOf(one.slot)?.certificate.registration.id)
  t.ok(live(all, () => ids().every((id) => id !== undefined)))
  t.strictSame(new Set(ids().map((id) => id && bytesToHex(id))), new Set([bytesToHex(one.id)]))
})
