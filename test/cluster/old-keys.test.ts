/** Tests single rules of docs/protocol/old-keys.md. test/simulation/old-keys.test.ts plays whole federations. */
import t from 'tap'
import { CertifiedListIndex } from '../../cluster/epochs/certified-list-index.js'
import { fruitlessOffersMax, predecessorsAskedMax } from '../../cluster/limits.js'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Forgery } from '../../cluster/ports.js'
import { rangeSetOf } from '../../cluster/rules/range-set.js'
import { answerRangeRequest, readRangeRequest } from '../../cluster/rules/reconciliation.js'
import { uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import { comparedPairsMax, partCertifiedMax } from '../../proto/limits.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import type { Registration } from '../../proto/names/registration.js'
import { EpochKeys, registrationOf } from '../../tools/simulator/old-keys/epoch-keys.js'
import { matches } from '../support/matches.js'
import {
  closingOf,
  diskWith,
  emptyCover,
  exchange,
  genesisOf,
  type MemberPlan,
  manifestAfter,
  nodeIdOf,
  ofKind,
  polkaOf,
  rigTimeMs,
  startMember,
  voteFor,
} from './driver-rig.js'

const everyone = [0, 1, 2, 3]
const genesis = genesisOf(4)
const next = manifestAfter(genesis)
const [oldKeys, newKeys] = [genesis, next].map(({ manifest }) => new EpochKeys(manifest, everyone))
const certified = (registration: Registration): PeerMessage => ({
  kind: 'certificate',
  certificate: oldKeys.certificate(registration),
})
const change = (
  previous: Registration | undefined,
  action: Registration['action'],
  owner = 'ada',
  oldOwner?: string,
) => registrationOf(genesis.manifest, { name: 'ada', action, owner, previous, oldOwner })
const first = change(undefined, 'claim')

function start(plan: MemberPlan = {}) {
  const forgeries: Forgery[] = []
  const parts = { onForgery: (one: Forgery) => forgeries.push(one) }
  const member = startMember(genesis, {
    index: 3,
    reachable: everyone.map(nodeIdOf),
    parts,
    ...plan,
  })
  const newest = () => member.disk.newest('ada')?.certificate.registration
  return { member, forgeries, newest }
}

t.test('even a quorum of current keys cannot move a name', async (t) => {
  const { member, forgeries, newest } = start()
  const unlinked = change(change(undefined, 'claim', 'thief'), 'update')
  const takeovers = [
    change(first, 'update', 'thief'),
    change(first, 'claim', 'thief'),
    change(first, 'retire', 'thief'),
    change(first, 'rotate', 'thief', 'thief'),
    unlinked,
  ]
  member.receive(
    1,
    certified(change(takeovers[0], 'update', 'thief')),
    certified(first),
    ...takeovers.map(certified),
  )
  t.strictSame(newest(), first)
  matches(
    t,
    forgeries,
    takeovers.map(() => ({ kind: 'succession', name: 'ada' })),
  )
})

t.test(
  'certificates may arrive in any order, and a corrupt rotation keeps out no sound one',
  async (t) => {
    const { member, forgeries, newest } = start()
    const rotation = change(first, 'rotate', 'next', 'ada')
    const last = change(rotation, 'update', 'next')
    member.receive(
      'mirror',
      certified(last),
      certified({ ...rotation, previousSignature: rotation.signature }),
    )
    t.strictSame(
      ofKind(member.sent(), 'want-certificate').map(({ slot }) => slot),
      [rotation.slot, first.slot],
    )
    member.receive(1, certified(first))
    t.strictSame(newest(), first)
    member.receive(1, certified(rotation))
    t.strictSame(newest(), last)
    t.strictSame(forgeries, [], 'a stranger without keys cannot raise an alarm')
  },
)

t.test('one comparison fetches a history that is longer than a request', async (t) => {
  const history = [first]
  while (history.length < 10 * predecessorsAskedMax) history.push(change(history.at(-1), 'update'))
  const [full, empty] = [start({ index: 0 }), start()]
  for (const one of history) full.member.receive(1, certified(one))
  empty.member.driver.connected(nodeIdOf(0))
  empty.member.turns()
  exchange([full.member, empty.member])
  t.equal(empty.newest()?.sequence, history.length - 1)
})

t.test('a checkpoint removes more forgeries than one turn compares', async (t) => {
  const count = comparedPairsMax + 1
  const { member, forgeries } = start({ disk: diskWith(genesis, count), index: 0 })
  const set = rangeSetOf(member.disk.certifiedSlots().slice(0, 1))
  const checkpoint = newKeys.checkpoint(set.summary('').digest, rigTimeMs)
  member.receive(1, { kind: 'manifest', manifest: next }, { kind: 'checkpoint', checkpoint })
  for (let round = 0; round < 2; round++) {
    for (const { namesRoot, ranges } of ofKind(member.sent(), 'want-checkpoint-ranges'))
      member.receive(1, {
        kind: 'checkpoint-ranges',
        namesRoot,
        ranges: answerRangeRequest(set, readRangeRequest(ranges)),
      })
  }
  t.strictSame(member.disk.certifiedSlots(), set.pairs(''))
  t.equal(forgeries.length, count - 1)
  t.equal(member.driver.status.settled, true)
})

t.test(
  'a member that shows a checkpoint but not its set delays settling only for a while',
  async (t) => {
    let nowMs = rigTimeMs
    const { member } = start({ now: () => nowMs })
    const closes = [0, 1].map(
      (i) => ({ kind: 'closing', closing: closingOf(genesis, i), cover: emptyCover }) as const,
    )
    member.receive(
      2,
      { kind: 'checkpoint', checkpoint: newKeys.checkpoint(first.id, rigTimeMs) },
      { kind: 'manifest', manifest: next },
    )
    for (const from of [0, 1]) member.receive(from, ...closes)
    t.equal(member.driver.status.settled, false)
    for (let i = 0; i < fruitlessOffersMax * 16; i++) {
      nowMs += 2_000
      member.fire(2_000)
    }
    for (const from of [0, 1]) member.receive(from, ...closes)
    t.equal(member.driver.status.settled, true)
  },
)

t.test(
  "a polka of the closed epoch cannot stand in for the operators' approval of a manifest",
  async (t) => {
    const { member } = start()
    for (const from of [0, 1]) member.receive(from, { kind: 'manifest', manifest: next })
    const verdictFor = (slot: Uint8Array) =>
      member.driver.receive(
        nodeIdOf(1),
        polkaOf(voteFor(genesis, { slot, id: first.id }), [0, 1, 2]),
      )
    t.equal(verdictFor(first.slot), undefined)
    t.equal(verdictFor(manifestSlotId(first.federationId, 2)), 'ignore')
  },
)

t.test('a second valid manifest for an epoch is reported, and changes nothing', async (t) => {
  const { member, forgeries } = start()
  const policy = { ...genesis.manifest.policy, admissionBits: 1 }
  const rival = manifestAfter({ ...genesis, manifest: { ...genesis.manifest, policy } })
  for (const manifest of [next, next, { ...rival, precommits: next.precommits }, rival])
    member.receive('mirror', { kind: 'manifest', manifest })
  t.strictSame(forgeries, [{ kind: 'manifest', epoch: 0, from: 'mirror' }])
  t.strictSame(member.driver.chain[1]?.manifest.id, next.manifest.id)
})

t.test('the index of an epoch close finds slots on both sides of a page boundary', async (t) => {
  const bytes = uint32BigEndianBytes
  const length = 2 * partCertifiedMax + 1
  const index = new CertifiedListIndex(
    Array.from({ length }, (_, i) => ({ slot: bytes(2 * i + 1), id: bytes(i) })),
  )
  for (const i of [0, partCertifiedMax - 1, partCertifiedMax, length - 1])
    t.strictSame(
      [0, 1, 2].map((offset) => index.idOf(bytes(2 * i + offset))),
      [undefined, bytes(i), undefined],
    )
})
