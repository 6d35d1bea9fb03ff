/** Tests which manifests a member votes for. See docs/protocol/epochs.md, "Voting on a manifest". */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { epochInfoOf } from '../../cluster/rules/close-and-settle.js'
import { defaultTimeouts } from '../../cluster/rules/round-timeouts.js'
import { openSlot } from '../../cluster/rules/slot-opening.js'
import { applyInputAndRules } from '../../cluster/rules/step.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
  manifestSlotId,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import {
  exchange,
  formatCastVotes,
  genesisOf,
  manifestAfter,
  nodeKeyOf,
  polkaOf,
  type RigMember,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'

type ManifestClaim = Extract<Claim, { kind: 'manifest' }>

const genesis = genesisOf(4)
const { federationId } = genesis.manifest
const slot = manifestSlotId(federationId, 1)
const stranger = 'f'.repeat(64)

/** Builds a next manifest that the node keys of all members have signed. Each number gives another one. */
function signedChange(number: number): ManifestClaim {
  const { manifest: next } = manifestAfter(genesis)
  const bytes = encodeManifest({ ...next, policy: { ...next.policy, retentionMs: number } })
  const approvals = next.members.map((_, i) =>
    signManifestApproval(federationId, bytes, i, nodeKeyOf(i)),
  )
  return { kind: 'manifest', manifest: decodeManifest(bytes), approvals }
}

const messageOf = (claim: ManifestClaim): PeerMessage => ({ kind: 'claim', claim })
const idOf = ({ manifest }: { manifest: Manifest }) => bytesToHex(manifest.id)
const prevoteFor = ({ manifest }: ManifestClaim) => voteFor(genesis, { slot, id: manifest.id })

/** Starts a member whose operator has approved the changes in `approved`, to which a test may add. */
function start(index: number, approved: readonly ManifestClaim[]): RigMember {
  const isApprovedByOperator = (manifest: Manifest) =>
    approved.some((one) => idOf(one) === idOf({ manifest }))
  return startMember(genesis, { index, parts: { isApprovedByOperator } })
}

/** Fires the timeouts and resends, up to `times` times. Returns the id of each member's next manifest. */
function run(members: readonly RigMember[], times: number): (string | undefined)[] {
  for (let i = 0; i < times && members.some(({ driver }) => driver.status.epoch === 0); i++) {
    exchange(members)
    for (const member of members) member.fire(1_000)
    exchange(members)
    for (const member of members) member.tick()
  }
  return members.map(({ driver }) => driver.chain[1] && idOf(driver.chain[1]))
}

const none = [undefined, undefined, undefined]

t.test('the node keys of all members and a liar do not change the members', async (t) => {
  const forged = signedChange(1)
  const members = [0, 1, 2].map((index) => start(index, []))
  for (const member of members) {
    member.receive(stranger, messageOf(forged))
    member.receive(3, votesBy([3], [prevoteFor(forged)]), messageOf(forged))
  }
  t.strictSame(run(members, 5), none)
  t.strictSame(
    members.map(({ driver }) => driver.status.undecided),
    [0, 0, 0],
  )
})

t.test(
  'a member without the approval of its operator follows q prevotes, and no fewer',
  async (t) => {
    const change = signedChange(1)
    const member = start(0, [])
    member.receive(1, votesBy([1, 2], [prevoteFor(change)]), messageOf(change))
    t.strictSame(formatCastVotes(member.sent()), [])
    member.receive(1, polkaOf(prevoteFor(change), [1, 2, 3]), messageOf(change))
    t.strictSame(formatCastVotes(member.sent()), [
      `0/0 prevote ${idOf(change)}`,
      `0/0 precommit ${idOf(change)}`,
    ])
  },
)

t.test(
  'a change waits for the approval of q operators, and then reaches all members',
  async (t) => {
    const change = signedChange(1)
    const late: ManifestClaim[] = []
    const members = [start(0, [change]), start(1, [change]), start(2, late), start(3, [])]
    for (const member of members) member.receive(stranger, messageOf(change))
    t.strictSame(run(members, 5), [...none, undefined])
    late.push(change)
    t.strictSame(run(members, 5), new Array(4).fill(idOf(change)))
  },
)

t.test(
  'a manifest that was stored before the operator approved it gets a prevote afterwards',
  async (t) => {
    const change = signedChange(1)
    const before = startMember(genesis, {
      sure: false,
      parts: { isApprovedByOperator: () => true },
    })
    before.receive(1, messageOf(change))
    let isApproved = false
    const member = startMember(genesis, {
      disk: before.disk,
      parts: { isApprovedByOperator: () => isApproved },
    })
    member.receive(1, messageOf(change))
    t.strictSame(formatCastVotes(member.sent()), [])
    isApproved = true
    member.receive(1, messageOf(change))
    t.strictSame(formatCastVotes(member.sent()), [`0/0 prevote ${idOf(change)}`])
  },
)

t.test(
  'stalled changes do not block a later one, although every member prefers one of them',
  async (t) => {
    const [first, second, later] = [signedChange(1), signedChange(2), signedChange(3)]
    // Member 3 is offline.
    const members = [
      start(0, [first, later]),
      start(1, [first, second, later]),
      start(2, [second, later]),
    ]
    for (const member of members) member.receive(stranger, messageOf(first), messageOf(second))
    t.strictSame(run(members, 15), none)
    members[0]?.receive(stranger, messageOf(later))
    t.strictSame(run(members, 40), new Array(3).fill(idOf(later)))
  },
)

t.test('a member resends an approved change for which nobody has voted yet', async (t) => {
  const [stalled, later] = [signedChange(1), signedChange(2)]
  const members = [start(0, [stalled, later]), start(1, [stalled, later]), start(2, [later])]
  for (const member of members) member.receive(stranger, messageOf(stalled))
  members[0]?.receive(stranger, messageOf(later))
  t.strictSame(run(members, 20), new Array(3).fill(idOf(later)))
})

t.test(
  'the timeouts of a manifest stop growing after round 10, and those of a name do not',
  async (t) => {
    const epoch = epochInfoOf(genesis.manifest, 0, true)
    const context = { epoch, timeouts: defaultTimeouts, isTimely: () => true }
    const timeoutsOf = (claim: Claim) =>
      [9, 10, 500].map((round) => {
        const slot = { ...openSlot(markAsVerified(claim), 0), round }
        return applyInputAndRules(slot, { kind: 'wake' }, context).timers[0]?.afterMs
      })
    t.strictSame(timeoutsOf(signedChange(1)), [11_000, 12_000, 12_000])
    const registration = registrationOf(genesis, 'alice', 'ann')
    t.strictSame(timeoutsOf({ kind: 'registration', registration }), [11_000, 12_000, 502_000])
  },
)
