/**
 * Tests the recipients of claims and votes: the first q members of a slot under low load, and all members as soon as
 * those fail to decide it. See cluster/slots/vote-recipients.ts.
 */
import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { verifyGenesisAndStartChain } from '../../proto/members/manifest.js'
import { openCertificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { simulatedSignatures } from '../../tools/simulator/signatures.js'
import {
  certificateOf,
  claimMessage,
  exchange,
  genesisOf,
  nameProposedBy,
  newDisk,
  nodeIdOf,
  ofKind,
  type RigMember,
  recipientsOf,
  registrationOf,
  startMember,
} from './driver-rig.js'
import { holds, run, submit } from './first-quorum-rig.js'

const genesis = genesisOf(4)
const firstQuorumMs = 4
const intervalMs = firstQuorumMs / 2
/** A name whose slot orders the members 0, 1, 2, 3, so that the first quorum of a claim at member 0 is 0, 1 and 2. */
const name = nameProposedBy(genesis, (proposer) => proposer(0) === 0)

function startFour(count = 4): RigMember[] {
  return Array.from({ length: count }, (_, index) =>
    startMember(genesis, {
      index,
      settings: { firstQuorumMs },
      reachable: [0, 1, 2, 3].filter((other) => other !== index).map(nodeIdOf),
    }),
  )
}

t.test(
  'the first quorum decides a slot, and the remaining member receives only the certificate',
  async (t) => {
    const members = startFour()
    const one = registrationOf(genesis, name, 'ann')
    const outcomes = submit(members[0], one)
    t.strictSame(run(members), [
      ...['batch 0 1', 'batch 0 2', 'batch 1 0', 'batch 1 0', 'batch 1 2'],
      ...['batch 2 0', 'batch 2 0', 'batch 2 1'],
      ...['certificate 0 1', 'certificate 0 2', 'certificate 0 3', 'certificate 0 all'],
      ...['claim 0 1', 'claim 0 2'],
    ])
    t.strictSame(outcomes, ['certified'])
    t.ok(members.every((member) => holds(member, one)))
    t.ok(members.every(({ driver }) => driver.status.undecided === 0))
  },
)

t.test(
  'sends a claim while its vote is being written, and the certificate after answering the owner',
  async (t) => {
    const [first] = startFour(1)
    const order: string[] = []
    const one = registrationOf(genesis, name, 'ann')
    first?.driver.submit(
      markAsVerified({ kind: 'registration', registration: one }),
      () => undefined,
    )
    first?.turn()
    order.push(...(first?.sent() ?? []).map(({ message }) => message.kind))
    t.strictSame(order, ['claim', 'claim'], 'before its commit')
    t.equal(first?.disk.undecidedSlots().length, 0)
    first?.turns()
    t.strictSame(recipientsOf(first?.sent() ?? [], 'batch'), [1, 2])
    t.equal(first?.disk.undecidedSlots().length, 1)
  },
)

t.test('a store failure while the claim is in flight stops the driver', async (t) => {
  const disk = newDisk(genesis)
  const fault = new Error('No space left')
  const failing = (): never => {
    throw fault
  }
  const first = startMember(genesis, {
    disk,
    settings: { firstQuorumMs },
    reachable: [1, 2, 3].map(nodeIdOf),
    parts: { store: { ...disk, commit: failing } },
  })
  const outcomes = submit(first, registrationOf(genesis, name, 'ann'))
  t.strictSame(first.faults, [fault])
  t.strictSame(outcomes, ['faulted'])
  t.strictSame(recipientsOf(first.sent(), 'batch'), [])
})

t.test(
  'a slot that the first quorum does not decide in time is broadcast and decided',
  async (t) => {
    const members = startFour()
    const one = registrationOf(genesis, name, 'ann')
    const outcomes = submit(members[0], one)
    const awake = members.filter(({ index }) => index !== 2)
    run(awake)
    t.notOk(awake.some((member) => holds(member, one)))
    members[0]?.fire(intervalMs)
    t.strictSame(members[0]?.sent(), [], 'not after half of the time')
    members[0]?.fire(intervalMs)
    const again = members[0]?.sent() ?? []
    t.strictSame([recipientsOf(again, 'claim'), recipientsOf(again, 'votes')], [[-1], [-1]])
    for (const { message } of again) for (const other of awake.slice(1)) other.queue(0, message)
    for (const other of awake) other.turns()
    run(awake)
    t.strictSame(outcomes, ['certified'])
    t.ok(awake.every((member) => holds(member, one)))
  },
)

t.test(
  'members of the first quorum fall back to broadcasting when the coordinator is gone',
  async (t) => {
    const [, second, third, fourth] = startFour() as [RigMember, RigMember, RigMember, RigMember]
    const one = registrationOf(genesis, name, 'ann')
    second.receive(0, { ...claimMessage(one), isDirect: true } as ReturnType<typeof claimMessage>)
    third.receive(0, { ...claimMessage(one), isDirect: true } as ReturnType<typeof claimMessage>)
    const others = [second, third, fourth]
    run(others)
    t.notOk(others.some((member) => holds(member, one)))
    for (let i = 0; i < 2; i++) for (const member of others) member.fire(intervalMs)
    run(others, 20)
    t.ok(others.every((member) => holds(member, one)))
  },
)

t.test(
  'broadcasts its vote for a claim that was broadcast or already referenced by votes',
  async (t) => {
    const members = startFour(2)
    const one = registrationOf(genesis, name, 'ann')
    members[1]?.receive(0, claimMessage(one))
    t.strictSame(recipientsOf(members[1]?.sent() ?? [], 'batch'), [-1])
    const again = startFour(4)
    const outcomes = submit(again[0], one)
    const [claim, , vote] = again[0]?.sent() ?? []
    t.strictSame([claim?.message.kind, vote?.message.kind, outcomes], ['claim', 'batch', []])
    if (claim === undefined || vote === undefined) return
    again[1]?.receive(0, vote.message, claim.message)
    t.strictSame(recipientsOf(again[1]?.sent() ?? [], 'batch'), [-1])
  },
)

t.test('a rival claim triggers a broadcast at once', async (t) => {
  const members = startFour()
  const one = registrationOf(genesis, name, 'ann')
  const rival = registrationOf(genesis, name, 'bob')
  const outcomes = submit(members[0], one)
  members[0]?.sent()
  members[0]?.receive(3, claimMessage(rival))
  const sent = members[0]?.sent() ?? []
  t.strictSame([recipientsOf(sent, 'claim'), recipientsOf(sent, 'votes')], [[-1], [-1]])
  t.strictSame(outcomes, [])
  members[0]?.fire(intervalMs)
  members[0]?.fire(intervalMs)
  t.strictSame(members[0]?.sent(), [], 'once')
})

t.test('rivals at two members are decided without waiting for the slow tick', async (t) => {
  const members = startFour()
  const [ann, bob] = ['ann', 'bob'].map((owner) => registrationOf(genesis, name, owner))
  if (ann === undefined || bob === undefined) return
  const outcomes = [submit(members[0], ann), submit(members[3], bob)]
  for (let i = 0; i < 8; i++) {
    run(members)
    for (const member of members) member.fire(40)
  }
  t.strictSame(outcomes.flat().sort(), ['certified', 'taken'])
  t.ok(members.every((member) => holds(member, ann)))
})

t.test('after three late slots in a row, the following ones are broadcast', async (t) => {
  const [first] = startFour(1)
  const names = Array.from({ length: 40 }, (_, i) => registrationOf(genesis, `late${i}`, 'ann'))
  const slot = (one: Registration) => {
    submit(first, one)
    return recipientsOf(first?.sent() ?? [], 'claim')
  }
  const decide = (one: Registration) => {
    first?.receive(1, { kind: 'certificate', certificate: certificateOf(genesis, one) })
    first?.sent()
  }
  for (const one of names.slice(0, 3)) {
    t.equal(slot(one).length, 2)
    first?.fire(intervalMs)
    first?.fire(intervalMs)
    decide(one)
  }
  for (const one of names.slice(3, 35)) {
    t.strictSame(slot(one), [-1])
    decide(one)
  }
  t.equal(slot(names[35] as Registration).length, 2, 'then it tries again')
})

t.test('broadcasts when many slots are open', async (t) => {
  const [first] = startFour(1)
  for (let i = 0; i < 9; i++) {
    submit(first, registrationOf(genesis, `many${i}`, 'ann'))
    first?.sent()
  }
  submit(first, registrationOf(genesis, 'one-more', 'ann'))
  t.strictSame(recipientsOf(first?.sent() ?? [], 'claim'), [-1])
})

t.test('broadcasts when a member of the first quorum is unreachable', async (t) => {
  const reachable = [1, 3].map(nodeIdOf)
  const first = startMember(genesis, { settings: { firstQuorumMs }, reachable })
  submit(first, registrationOf(genesis, name, 'ann'))
  t.strictSame(recipientsOf(first.sent(), 'claim'), [-1])
})

t.test(
  'keeps the verified owner signatures of a known claim when its certificate arrives',
  async (t) => {
    const [first] = startFour(1)
    const one = registrationOf(genesis, name, 'ann')
    submit(first, one)
    const certificate = certificateOf(genesis, one)
    const spoilt = { ...one, signature: one.signature.map((byte) => byte ^ 1) }
    first?.receive(1, {
      kind: 'certificate',
      certificate: { ...certificate, registration: spoilt },
    })
    const stored = first?.disk.certificateOf(one.slot)?.certificate
    t.ok(stored)
    const { federationId } = genesis.manifest
    const chain = [verifyGenesisAndStartChain(genesis, federationId, simulatedSignatures)] as const
    if (stored !== undefined)
      t.doesNotThrow(() => openCertificate(stored, chain[0], simulatedSignatures))
  },
)

t.test(
  'the votes in a certificate can reveal to a member that it was restored from an old copy',
  async (t) => {
    const members = startFour()
    const one = registrationOf(genesis, name, 'ann')
    submit(members[0], one)
    run(members)
    const [, , , last] = members
    last?.receive(0, { kind: 'want-batch-number', epoch: 0, member: 0 })
    const [answer] = ofKind(last?.sent() ?? [], 'batch-number')
    t.equal(answer?.vote?.proof.batchNumber, 2)
    t.equal(answer?.vote && bytesToHex(answer.vote.vote.slot), bytesToHex(one.slot))
    exchange(members)
  },
)
