/** What a world asks of a member that was given two votes of one turn: no more than it still knows of. */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Vote } from '../../proto/decisions/votes.js'
import { createCensus } from '../../tools/simulator/census.js'
import type { MemberNode, Stage } from '../../tools/simulator/stage.js'
import { createTally } from '../../tools/simulator/tally.js'
import { createVirtualTime } from '../../tools/simulator/virtual-time.js'
import { createWitness } from '../../tools/simulator/witness.js'
import {
  batchOf,
  claimMessage,
  genesisOf,
  nameProposedBy,
  nodeIdOf,
  registrationOf,
  startMember,
  voteFor,
} from '../cluster/driver-rig.js'

const genesis = genesisOf(4)
const name = nameProposedBy(genesis, (proposer) => proposer(1) !== 0 && proposer(2) !== 0)
const registration = registrationOf(genesis, name, 'ann')
const rival = registrationOf(genesis, name, 'bob')
const liar = 3

/**
 * Member 0 at a name that is not decided, and what a world asks of it.
 * @param isBusy whether it still has to write what its last turn has found
 */
function watched({ isBusy = false } = {}) {
  const member = startMember(genesis)
  const time = createVirtualTime(1_000)
  const { driver, disk } = member
  const node = { index: 0, life: 1, driver, disk, isBusy } as MemberNode
  const census = createCensus(genesis, () => undefined)
  const nodes = [node, { index: liar, id: nodeIdOf(liar), liar: true } as MemberNode]
  const stage = {
    scenario: { nodes: [{ lies: [] }] },
    time,
    nodes,
    tally: createTally(),
    promises: { census },
  } as unknown as Stage
  const witness = createWitness(stage)
  let number = 0
  member.receive(1, claimMessage(registration))

  /** @param isTaken whether the member looks at it at all */
  function hear(from: number, vote: Partial<Vote>, isTaken = true): void {
    number += 1
    const batch = batchOf([voteFor(genesis, registration, vote)], from, number)
    const message: PeerMessage = { kind: 'batch', batch }
    witness.heard(node, message)
    if (isTaken) member.receive(from, message)
    time.runUntil(time.nowMs + 2)
  }

  return { member, witness, hear }
}

t.test('two votes of the round in which it is expose their voter', async (t) => {
  const { member, witness, hear } = watched()
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id })
  t.strictSame(member.driver.status.exposed, [liar])
  t.equal(witness.unexposed(), undefined)
})

t.test('whoever has them and exposes nobody is found', async (t) => {
  const { witness, hear } = watched()
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id }, false)
  t.match(witness.unexposed(), /Node 0 was given two votes of one turn and has not exposed 0\/3/)
})

t.test(
  'it may have forgotten the first one two rounds later, which its disk does not show',
  async (t) => {
    const { member, witness, hear } = watched()
    hear(liar, { phase: 'precommit' })
    // f+1 members are in round 2, and so is this one. It has not voted there, so it has written nothing.
    for (const ahead of [1, 2]) hear(ahead, { round: 2, value: undefined })
    t.equal(member.disk.slots()[0]?.round, 0)
    hear(liar, { phase: 'precommit', value: rival.id })
    t.strictSame(member.driver.status.exposed, [])
    t.equal(witness.unexposed(), undefined)
  },
)

t.test('nothing is asked of a member that has not written what it has found', async (t) => {
  const { witness, hear } = watched({ isBusy: true })
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id }, false)
  t.equal(witness.unexposed(), undefined)
})
