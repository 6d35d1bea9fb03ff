/** Tests how the driver handles votes that are resent, late or out of order. See docs/protocol/deciding.md. */
import t from 'tap'
import { proposerIndexOf } from '../../cluster/rules/proposer.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signProposal, verifyProposalOffer } from '../../proto/decisions/proposal.js'
import { simulatedSignatures } from '../../tools/simulator/signatures.js'
import { matches } from '../support/matches.js'
import {
  batchOf,
  certificateOf,
  claimMessage,
  closingOf,
  completeRestartCheck,
  emptyCover,
  formatCastVotes,
  genesisOf,
  manifestAfter,
  nameProposedBy,
  nodeIdOf,
  ofKind,
  polkaOf,
  proofOf,
  recipientsOf,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
  votingKeyOf,
} from './driver-rig.js'

const genesis = genesisOf(4)
const next = manifestAfter(genesis)
const registration = registrationOf(genesis, 'alice', 'ann')
const rival = registrationOf(genesis, 'alice', 'bob')
const prevote = voteFor(genesis, registration)
const precommit = voteFor(genesis, registration, { phase: 'precommit' })
const settle = (member: number) =>
  ({ kind: 'closing', closing: closingOf(genesis, member), cover: emptyCover }) as const

t.test(
  'votes of different epochs never add up, even while they are buffered for a missing claim',
  async (t) => {
    const member = startMember(genesis)
    member.receive(3, votesBy([1, 2], [prevote, precommit], 5))
    member.receive(1, { kind: 'manifest', manifest: next })
    member.receive(2, settle(2))
    member.receive(3, settle(3))
    t.equal(member.driver.status.voting, true)
    member.sent()
    member.receive(3, polkaOf(prevote, [1, 2, 3], 6))
    const later = [voteFor(next, registration), voteFor(next, registration, { phase: 'precommit' })]
    member.receive(3, { kind: 'batch', batch: batchOf(later, 3) }, claimMessage(registration))
    t.equal(member.disk.certificateOf(registration.slot), undefined)
    t.strictSame(formatCastVotes(member.sent()), [`1/0 prevote ${bytesToHex(registration.id)}`])
    t.equal(member.driver.status.voting, true)
    t.strictSame(member.faults, [])
  },
)

t.test(
  'a member that receives a polka of a later round keeps working, even as proposer',
  async (t) => {
    const name = nameProposedBy(genesis, (proposer) => proposer(1) === 0)
    const one = registrationOf(genesis, name, 'ann')
    const member = startMember(genesis)
    member.receive(1, claimMessage(one))
    member.receive(3, polkaOf(voteFor(genesis, one, { round: 5 }), [1, 2, 3], 6))
    member.sent()
    const nil = voteFor(genesis, one, { round: 1, value: undefined })
    member.receive(1, votesBy([1, 2], [nil], 2))
    t.strictSame(member.faults, [])
    t.strictSame(ofKind(member.sent(), 'proposal'), [], 'that round was proposed in already')
    const late = voteFor(genesis, one, { round: 5, phase: 'precommit' })
    member.receive(1, votesBy([1, 2, 3], [late], 7))
    t.equal(member.disk.certificateOf(one.slot)?.certificate.round, 5)
    t.strictSame(member.faults, [])
  },
)

t.test('a polka of an epoch that the slot has not entered yet changes nothing', async (t) => {
  const name = nameProposedBy(genesis, (proposer) => proposer(1) === 0)
  const one = registrationOf(genesis, name, 'ann')
  const member = startMember(genesis)
  member.receive(1, claimMessage(one), { kind: 'manifest', manifest: next })
  member.receive(3, polkaOf(voteFor(next, one, { round: 2 }), [1, 2, 3], 6))
  member.receive(1, settle(1))
  member.receive(2, settle(2))
  t.equal(member.driver.status.voting, true)
  member.sent()
  const nil = voteFor(next, one, { round: 1, value: undefined })
  member.receive(3, votesBy([1, 2], [nil], 4))
  t.strictSame(member.faults, [], 'its proposal of round 1 is a lawful one')
  const [proposal] = ofKind(member.sent(), 'proposal')
  t.equal(proposal?.offer.proposal.round, 1)
  t.equal(proposal?.offer.proposal.validRound, undefined)
})

t.test(
  'a member stops voting when it receives a vote of its own that is newer than its disk',
  async (t) => {
    const own = prevote
    const polka = polkaOf(own, [0, 1, 2], 7)
    const vote = { vote: own, proof: proofOf(own, 0, 7) }
    const proved = { epoch: 0, round: 0 }
    const round = [1, 2].find((one) => proposerIndexOf(own.slot, one, 4) !== 0) ?? 0
    const by = proposerIndexOf(own.slot, round, 4)
    const proposed = { ...own, round, value: registration.id, validRound: proved }
    const other = registrationOf(genesis, 'other', 'ann')
    const otherPrecommit = voteFor(genesis, other, { phase: 'precommit' })
    const messages = {
      'in a batch': { kind: 'batch', batch: batchOf([own], 0, 7) },
      'said again': { kind: 'votes', votes: [vote] },
      'in q prevotes': polka,
      'in the q prevotes of a proposal': {
        kind: 'proposal',
        offer: {
          proposal: signProposal(proposed, by, votingKeyOf(by, 0)),
          prevotes: polka.kind === 'polka' ? polka.prevotes : [],
        },
      },
      'in a certificate': {
        kind: 'certificate',
        certificate: {
          registration: other,
          epoch: 0,
          round: 0,
          precommits: [0, 1, 2].map((i) => proofOf(otherPrecommit, i, 7)),
        },
      },
    } as const
    for (const [where, message] of Object.entries(messages)) {
      await t.test(where, async (t) => {
        const member = startMember(genesis)
        member.receive(1, message)
        matches(t, member.driver.status.voting, { code: 'restored' })
        member.receive(2, claimMessage(rival))
        t.strictSame(formatCastVotes(member.sent()), [])
        t.strictSame(member.driver.status.exposed, [])
      })
      await t.test(`${where}, in the turn in which it would have voted`, async (t) => {
        const member = startMember(genesis)
        member.queue(2, claimMessage(rival))
        member.queue(1, message)
        member.turns()
        matches(t, member.driver.status.voting, { code: 'restored' })
        t.strictSame(formatCastVotes(member.sent()), [])
        t.strictSame(member.faults, [])
      })
    }
  },
)

t.test(
  'a member fails the restart check even if it received its newer votes before asking',
  async (t) => {
    const member = startMember(genesis, { sure: false })
    const vote = { vote: prevote, proof: proofOf(prevote, 0, 7) }
    member.receive(1, { kind: 'votes', votes: [vote] })
    for (const from of [1, 2, 3]) {
      member.receive(from, { kind: 'batch-number', epoch: 0, member: 0, vote })
    }
    matches(t, member.driver.status.voting, { code: 'restored', reason: /old copy/ })
    member.sent()
    member.receive(2, claimMessage(rival))
    t.strictSame(formatCastVotes(member.sent()), [])
  },
)

t.test('receiving an own vote that is already on disk is harmless', async (t) => {
  const member = startMember(genesis)
  member.receive(1, claimMessage(registration))
  const [batch] = ofKind(member.sent(), 'batch')
  if (batch === undefined) throw new Error('it has prevoted')
  member.receive(1, batch)
  t.equal(member.driver.status.voting, true)
})

t.test('resends the claim along with the votes, even if all of them are nil', async (t) => {
  const name = nameProposedBy(genesis, (proposer) => proposer(2) !== 0 && proposer(3) !== 0)
  const one = registrationOf(genesis, name, 'ann')
  const nil = (round: number, phase: 'prevote' | 'precommit') =>
    voteFor(genesis, one, { round, phase, value: undefined })
  const member = startMember(genesis)
  member.receive(1, claimMessage(one))
  for (const round of [2, 3]) {
    member.receive(1, votesBy([1, 2], [nil(round, 'prevote')], 10 * round))
    member.fire(1_000)
    member.receive(1, votesBy([1, 2], [nil(round, 'precommit')], 10 * round + 1))
  }
  member.sent()
  member.driver.connected(nodeIdOf(3))
  member.turns()
  const sent = member.sent().map(({ message }) => message)
  const votes = sent.flatMap((message) => (message.kind === 'votes' ? message.votes : []))
  t.ok(votes.length > 0)
  t.ok(votes.every(({ vote }) => vote.value === undefined))
  const laggard = startMember(genesis, { index: 3 })
  laggard.receive(0, ...sent)
  t.equal(laggard.driver.status.undecided, 1)
})

t.test('keeps requesting the claim that a vote references until it arrives', async (t) => {
  const member = startMember(genesis)
  member.receive(1, claimMessage(registration))
  member.receive(2, { kind: 'batch', batch: batchOf([voteFor(genesis, rival)], 2) })
  t.strictSame(recipientsOf(member.sent(), 'want-claim'), [2])
  member.tick()
  member.sent()
  member.tick()
  t.strictSame(recipientsOf(member.sent(), 'want-claim'), [2])
})

t.test(
  'buffers a polka for an unknown claim, and requests the claim from its sender',
  async (t) => {
    const member = startMember(genesis)
    member.receive(1, claimMessage(rival))
    member.sent()
    member.receive(3, polkaOf(voteFor(genesis, registration, { round: 1 }), [1, 2, 3], 6))
    t.strictSame(recipientsOf(member.sent(), 'want-claim'), [3])
    member.receive(3, claimMessage(registration))
    const [slot] = member.disk.undecidedSlots()
    t.equal(slot?.valid?.value, bytesToHex(registration.id))
  },
)

t.test(
  'batch numbers that rose in a turn without writes are stored with the next commit',
  async (t) => {
    const member = startMember(genesis)
    member.receive(1, { kind: 'batch', batch: batchOf([prevote], 1, 9) })
    t.equal(member.disk.batchNumber(0, 1), undefined, 'nothing of that turn had to be durable')
    member.receive(2, claimMessage(registration))
    t.equal(member.disk.batchNumber(0, 1)?.number, 9)
    member.disk.crash(0)
    const again = startMember(genesis, { disk: member.disk, sure: false })
    again.sent()
    again.receive(1, { kind: 'want-batch-number', epoch: 0, member: 1 })
    const [answer] = ofKind(again.sent(), 'batch-number')
    t.equal(answer?.vote?.proof.batchNumber, 9)
  },
)

t.test('a member signs no absence during its restart check', async (t) => {
  const member = startMember(genesis, { sure: false })
  t.strictSame(member.driver.lookUpName('alice'), { kind: 'unsettled' })
  const known = registrationOf(genesis, 'known', 'ann')
  member.receive(1, { kind: 'certificate', certificate: certificateOf(genesis, known) })
  matches(t, member.driver.lookUpName('known'), { kind: 'certificate', settled: false })
  completeRestartCheck(member, 4)
  matches(t, member.driver.lookUpName('known'), { kind: 'certificate', settled: true })
  t.strictSame(member.driver.lookUpName('alice'), { kind: 'absent', epoch: 0 })
  const own = { vote: prevote, proof: proofOf(prevote, 0, 7) }
  member.receive(1, { kind: 'votes', votes: [own] })
  t.strictSame(member.driver.lookUpName('alice'), { kind: 'unsettled' })
})

t.test(
  'a proposal is sent with the polka that it references, even if a newer one arrives in the same turn',
  async (t) => {
    const name = nameProposedBy(genesis, (proposer) => proposer(2) === 0)
    const one = registrationOf(genesis, name, 'ann')
    const member = startMember(genesis)
    member.receive(1, claimMessage(one), votesBy([1, 2], [voteFor(genesis, one)], 1))
    member.sent()
    const nil = voteFor(genesis, one, { round: 2, value: undefined })
    member.queue(1, votesBy([1, 2], [nil], 3))
    member.queue(1, polkaOf(voteFor(genesis, one, { round: 1 }), [1, 2, 3], 2))
    member.turns()
    const [proposal] = ofKind(member.sent(), 'proposal')
    if (proposal === undefined) throw new Error('it proposes')
    t.strictSame(proposal.offer.proposal.validRound, { epoch: 0, round: 0 })
    t.doesNotThrow(() => verifyProposalOffer(proposal.offer, [genesis], simulatedSignatures))
  },
)
