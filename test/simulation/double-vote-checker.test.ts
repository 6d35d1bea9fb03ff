/**
 * Tests the simulator's check that a member exposes a double vote. It applies only while the member still holds both
 * votes.
 */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Vote } from '../../proto/decisions/votes.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { createDoubleVoteChecker } from '../../tools/simulator/double-vote-checker.js'
import { createMembershipTracker } from '../../tools/simulator/member-census.js'
import { createWorldEventCounters } from '../../tools/simulator/tally.js'
import type { MemberNode, WorldContext } from '../../tools/simulator/world-context.js'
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
 * Starts member 0 with an undecided name, watched by the double-vote checker.
 * @param isBusy Whether the results of its last turn are still unwritten.
 */
function watched({ isBusy = false } = {}) {
  const member = startMember(genesis)
  const time = createVirtualTime(1_000)
  const { driver, disk } = member
  const node = { index: 0, life: 1, driver, disk, isBusy } as MemberNode
  const census = createMembershipTracker(genesis, () => undefined)
  const nodes = [node, { index: liar, id: nodeIdOf(liar), liar: true } as MemberNode]
  const stage = {
    scenario: { nodes: [{ lies: [] }] },
    time,
    nodes,
    tally: createWorldEventCounters(),
    promises: { census },
  } as unknown as WorldContext
  const witness = createDoubleVoteChecker(stage)
  let number = 0
  member.receive(1, claimMessage(registration))

  /**
   * Shows a vote to the checker.
   * @param isTaken Whether the member receives it too.
   */
  function hear(from: number, vote: Partial<Vote>, isTaken = true): void {
    number += 1
    const batch = batchOf([voteFor(genesis, registration, vote)], from, number)
    const message: PeerMessage = { kind: 'batch', batch }
    witness.recordReceivedMessage(node, message)
    if (isTaken) member.receive(from, message)
    time.runUntil(time.nowMs + 2)
  }

  return { member, witness, hear }
}

t.test("two different votes in the member's current round expose their voter", async (t) => {
  const { member, witness, hear } = watched()
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id })
  t.strictSame(member.driver.status.exposed, [liar])
  t.equal(witness.unexposed(), undefined)
})

t.test('reports a member that received a double vote but did not expose the voter', async (t) => {
  const { witness, hear } = watched()
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id }, false)
  t.match(witness.unexposed(), /Node 0 was given two votes of one turn and has not exposed 0\/3/)
})

t.test(
  'a member may drop the first vote two rounds later, even if its disk shows the old round',
  async (t) => {
    const { member, witness, hear } = watched()
    hear(liar, { phase: 'precommit' })
    // f+1 members are in round 2, and so is this one. It has not voted there, so it has written nothing.
    for (const ahead of [1, 2]) hear(ahead, { round: 2, value: undefined })
    t.equal(member.disk.undecidedSlots()[0]?.round, 0)
    hear(liar, { phase: 'precommit', value: rival.id })
    t.strictSame(member.driver.status.exposed, [])
    t.equal(witness.unexposed(), undefined)
  },
)

t.test('does not check a member whose last turn is not written yet', async (t) => {
  const { witness, hear } = watched({ isBusy: true })
  hear(liar, { phase: 'precommit' })
  hear(liar, { phase: 'precommit', value: rival.id }, false)
  t.equal(witness.unexposed(), undefined)
})
