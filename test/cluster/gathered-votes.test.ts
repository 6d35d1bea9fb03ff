/**
 * Tests vote gathering. With five or more members, the member that received the claim from its owner acts as
 * coordinator and collects the votes, as long as nothing goes wrong. See cluster/slots/vote-recipients.ts.
 */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import type { DriverDeps } from '../../cluster/ports.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  batchOf,
  certificateOf,
  claimMessage,
  genesisOf,
  nameProposedBy,
  nodeIdOf,
  ofKind,
  polkaOf,
  type RigMember,
  registrationOf,
  type SentMessage,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'
import { holds, run, submit } from './first-quorum-rig.js'

/** Seven members, so the quorum is 5. */
const genesis = genesisOf(7)
const intervalMs = 2
const everyone = [0, 1, 2, 3, 4, 5, 6]
/** The number of intervals after which a member stops waiting for the coordinator. */
const patience = 40
/**
 * Names whose slots order the members 0, 1, 2, …, so that the first quorum of a claim at member 0 is members 0 to 4.
 */
const names = [...namesInOrder(40)]

function* namesInOrder(count: number): Iterable<string> {
  for (let i = 0; i < count; i++) {
    const prefix = `n${i}x`
    yield nameProposedBy(genesis, (proposer) => proposer(0) === 0, prefix)
  }
}

function start(index: number, deps: Partial<DriverDeps> = {}): RigMember {
  return startMember(genesis, {
    index,
    parts: deps,
    settings: { firstQuorumMs: 2 * intervalMs },
    reachable: everyone.filter((other) => other !== index).map(nodeIdOf),
  })
}

function startAll(deps: (index: number) => Partial<DriverDeps> = () => ({})): RigMember[] {
  return everyone.map((index) => start(index, deps(index)))
}

function claimOf(number: number, owner = 'ann'): Registration {
  return registrationOf(genesis, names[number] ?? '', owner)
}

function wait(members: readonly RigMember[], intervals: number): void {
  for (let i = 0; i < intervals; i++) for (const member of members) member.fire(intervalMs)
}

/** Returns the member indexes to which messages of this kind were sent, with -1 for a broadcast. */
function sentTo(sent: readonly SentMessage[], kind: PeerMessage['kind']): number[] {
  return sent
    .filter(({ message }) => message.kind === kind)
    .map(({ to }) => everyone.findIndex((index) => nodeIdOf(index) === to))
}

function direct(registration: Registration): PeerMessage {
  return { ...claimMessage(registration), isDirect: true } as PeerMessage
}

t.test('votes go to the coordinator, which distributes the polka', async (t) => {
  const members = startAll()
  const one = claimOf(0)
  const outcomes = submit(members[0], one)
  t.strictSame(run(members), [
    ...[1, 1, 2, 2, 3, 3, 4, 4].map((voter) => `batch ${voter} 0`),
    ...[1, 2, 3, 4, 5, 6].map((member) => `certificate 0 ${member}`),
    'certificate 0 all',
    ...[1, 2, 3, 4].map((member) => `claim 0 ${member}`),
    ...[1, 2, 3, 4].map((member) => `polka 0 ${member}`),
  ])
  t.strictSame(outcomes, ['certified'])
  t.ok(members.every((member) => holds(member, one)))
  t.ok(members.every(({ driver }) => driver.status.undecided === 0))
})

t.test('replaces a silent member, and leaves it out of the next first quorum', async (t) => {
  const members = startAll()
  const [first] = members
  const awake = members.filter(({ index }) => index !== 2)
  const [one, next] = [claimOf(0), claimOf(1)]
  const outcomes = submit(first, one)
  run(awake)
  t.strictSame(outcomes, [])
  wait(awake, 1)
  t.strictSame(run(awake), [], 'not after half of the time')
  wait(awake, 1)
  const more = run(awake)
  t.strictSame(
    more.filter((line) => line.startsWith('claim')),
    ['claim 0 5', 'claim 0 6'],
  )
  t.notOk(
    more.some((line) => line.startsWith('votes')),
    'nothing is sent to everyone',
  )
  t.strictSame(outcomes, ['certified'])
  submit(first, next)
  t.strictSame(sentTo(first?.sent() ?? [], 'claim'), [1, 3, 4, 5])
})

t.test('a silent member is asked again when it is needed, or after 32 slots', async (t) => {
  const members = startAll()
  const awake = members.filter(({ index }) => index !== 2)
  submit(members[0], claimOf(0))
  run(awake)
  wait(awake, 2)
  run(awake)
  for (let i = 1; i <= 32; i++) {
    submit(members[0], claimOf(i))
    const log = run(awake)
    t.notOk(log.includes('claim 0 nobody'), `slot ${i}`)
  }
  submit(members[0], claimOf(33))
  t.strictSame(sentTo(members[0]?.sent() ?? [], 'claim'), [1, 2, 3, 4])
})

t.test('members decide without a coordinator that has disappeared', async (t) => {
  const members = startAll()
  const others = members.slice(1)
  const one = claimOf(0)
  submit(members[0], one)
  for (const { to, message } of members[0]?.sent() ?? []) {
    for (const other of others) if (to === nodeIdOf(other.index)) other.receive(0, message)
  }
  run(others)
  wait(others, patience - 1)
  t.strictSame(run(others), [], 'not before')
  wait(others, 1)
  run(others, 20)
  t.ok(others.every((member) => holds(member, one)))
})

t.test(
  'members stop waiting for the coordinator as soon as the owner asks another member',
  async (t) => {
    const members = startAll()
    const others = members.slice(1)
    const one = claimOf(0)
    submit(members[0], one)
    for (const { to, message } of members[0]?.sent() ?? []) {
      for (const other of others) if (to === nodeIdOf(other.index)) other.receive(0, message)
    }
    run(others)
    // Member 3 has already voted for the claim, and member 6 has not received it.
    for (const index of [3, 6]) {
      const outcomes = submit(members[index], one)
      run(others, 20)
      t.strictSame(outcomes, ['certified'], `member ${index}`)
    }
    t.ok(others.every((member) => holds(member, one)))
  },
)

t.test(
  'a rival claim at the coordinator makes all members that know the slot broadcast',
  async (t) => {
    const members = startAll()
    const outcomes = submit(members[0], claimOf(0))
    const claims = members[0]?.sent() ?? []
    for (const { to, message } of claims) {
      for (const other of members) if (to === nodeIdOf(other.index)) other.queue(0, message)
    }
    for (const member of members) member.turns()
    members[0]?.receive(5, claimMessage(claimOf(0, 'bob')))
    const log = run(members, 20)
    for (const index of [0, 1, 2, 3, 4]) t.ok(log.includes(`votes ${index} all`), `member ${index}`)
    t.strictSame(outcomes, ['certified'])
    t.ok(members.every((member) => holds(member, claimOf(0))))
  },
)

t.test(
  'members adapt to a coordinator of an older version that does not gather votes',
  async (t) => {
    const members = startAll((index) => ({ gathersNoVotes: index === 0 }))
    const outcomes = submit(members[0], claimOf(0))
    run(members)
    t.strictSame(outcomes, [], 'the others wait for prevotes that it does not hand out')
    wait(members, 2)
    run(members, 20)
    t.strictSame(outcomes, ['certified'], 'until it sends everything to everyone')
    const next = submit(members[0], claimOf(1))
    const log = run(members)
    t.strictSame(next, ['certified'])
    t.ok(log.includes('batch 1 2'), 'from now on prevotes go to all first q')
    t.notOk(log.some((line) => line.startsWith('votes')))
  },
)

t.test('members of an older version work with a coordinator that gathers votes', async (t) => {
  const members = startAll((index) => ({ gathersNoVotes: index > 0 }))
  const one = claimOf(0)
  const outcomes = submit(members[0], one)
  run(members)
  t.strictSame(outcomes, ['certified'])
  t.ok(members.every((member) => holds(member, one)))
})

t.test('votes go only to the coordinator again once it resumes distributing polkas', async (t) => {
  const second = start(1)
  const votesTo = (one: Registration) => {
    second.receive(0, direct(one))
    return sentTo(second.sent(), 'batch')
  }
  t.strictSame(votesTo(claimOf(0)), [0])
  second.receive(0, votesBy([0], [voteFor(genesis, claimOf(0))]))
  second.sent()
  t.strictSame(votesTo(claimOf(1)), [0, 2, 3, 4])
  const vote = voteFor(genesis, claimOf(1))
  const polka = polkaOf(vote, [0, 2, 3, 4, 5], 9)
  second.receive(0, polka)
  second.sent()
  t.strictSame(votesTo(claimOf(2)), [0, 2, 3, 4], 'one that everyone was sent says nothing')
  second.receive(0, { ...polka, isDirect: true } as PeerMessage)
  second.sent()
  t.strictSame(votesTo(claimOf(3)), [0])
})

t.test('a member that cannot vote or is busy does not gather votes', async (t) => {
  const asking = startMember(genesis, {
    sure: false,
    settings: { firstQuorumMs: 2 * intervalMs },
    reachable: everyone.slice(1).map(nodeIdOf),
  })
  asking.sent()
  submit(asking, claimOf(0))
  t.strictSame(sentTo(asking.sent(), 'claim'), [-1])
  const busy = start(0)
  for (let i = 0; i < 9; i++) submit(busy, claimOf(i))
  busy.sent()
  submit(busy, claimOf(9))
  t.strictSame(sentTo(busy.sent(), 'claim'), [-1])
  busy.receive(1, direct(claimOf(10)))
  t.strictSame(sentTo(busy.sent(), 'batch'), [-1], 'nor does it help another alone')
})

t.test(
  'the votes of one turn are batched per coordinator and sent to no other member',
  async (t) => {
    const second = start(1)
    second.queue(0, direct(claimOf(0)), direct(claimOf(1)))
    second.queue(2, direct(claimOf(2)))
    second.turns()
    const sent = second.sent().filter(({ message }) => message.kind === 'batch')
    t.strictSame(sentTo(sent, 'batch'), [0, 2])
    t.strictSame(
      ofKind(sent, 'batch').map(({ batch }) => batch.votes.length),
      [2, 1],
    )
  },
)

t.test('keeps waiting for a slow coordinator while it makes progress', async (t) => {
  const second = start(1)
  second.receive(0, direct(claimOf(0)))
  wait([second], patience - 1)
  const certificate = certificateOf(genesis, claimOf(1), 5)
  second.receive(0, { kind: 'certificate', certificate })
  second.sent()
  wait([second], patience - 1)
  t.strictSame(second.sent(), [])
  wait([second], 1)
  t.strictSame(sentTo(second.sent(), 'votes'), [-1])
})

t.test('a distributed polka exposes a member that has prevoted twice', async (t) => {
  const second = start(1)
  const one = claimOf(0)
  second.receive(0, direct(one))
  const other = voteFor(genesis, one, { value: claimOf(0, 'bob').id })
  second.receive(3, { kind: 'batch', batch: batchOf([other], 3) })
  t.strictSame(second.driver.status.exposed, [])
  const polka = polkaOf(voteFor(genesis, one), [0, 2, 3, 4, 5], 2)
  second.receive(0, { ...polka, isDirect: true } as PeerMessage)
  t.strictSame(second.driver.status.exposed, [3])
})

t.test('a member that received a polka can answer the restart checks of its voters', async (t) => {
  const second = start(1)
  const one = claimOf(0)
  second.receive(0, direct(one))
  const polka = polkaOf(voteFor(genesis, one), [0, 2, 3, 4, 5], 7)
  second.receive(0, { ...polka, isDirect: true } as PeerMessage)
  second.sent()
  second.receive(4, { kind: 'want-batch-number', epoch: 0, member: 4 })
  const [answer] = ofKind(second.sent(), 'batch-number')
  t.equal(answer?.vote?.proof.batchNumber, 7)
})
