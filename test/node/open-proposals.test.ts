/** Tests which approval notices a node keeps, and how it describes a proposal. See docs/protocol/epochs.md. */
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { describeChange } from '../../node/membership/describe-change.js'
import { OpenProposals } from '../../node/membership/open-proposals.js'
import type { DatedApproval } from '../../node/membership/operator-approvals.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { claimBytesMax } from '../../proto/limits.js'
import {
  type ApprovalNoticeContent,
  decodeApprovalNotice,
  encodeApprovalNotice,
  encodeProposedManifest,
  manifestProposalKind,
  signApprovalNotice,
} from '../../proto/members/approval-notice.js'
import {
  type ApprovedManifest,
  decodeManifest,
  encodeManifest,
  type Manifest,
  type ManifestContent,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import {
  labelBytes,
  nextManifest,
  testFederation,
  testMember,
  testPolicy,
  testTimeMs,
} from '../support/federation.js'

const founded = testFederation(4)
const { federationId, members } = founded
const genesis = founded.chain[0].manifest
const renewal = nextManifest(founded, members).manifest
const keyOf = (member: number) => (members[member] ?? testMember('stranger')).node

const changed = (content: Partial<ManifestContent>) =>
  decodeManifest(encodeManifest({ ...renewal, ...content }))
const variant = (retentionMs: number) => changed({ policy: { ...testPolicy, retentionMs } })

function approvedBy(approvers: readonly number[], manifest: Manifest = renewal): ApprovedManifest {
  return {
    manifest,
    approvals: approvers.map((i) =>
      signManifestApproval(federationId, manifest.bytes, i, keyOf(i)),
    ),
  }
}

function noticeOf(
  member: number,
  proposal = approvedBy([member]),
  changes: Partial<ApprovalNoticeContent> = {},
) {
  const content = {
    federationId,
    epoch: 0,
    nodeKey: keyOf(member).publicKey,
    approvedAtMs: testTimeMs,
    kind: manifestProposalKind,
    content: encodeProposedManifest(proposal),
  }
  return decodeApprovalNotice(
    encodeApprovalNotice(signApprovalNotice({ ...content, ...changes }, keyOf(member))),
  )
}

/** Creates the table of member 0. */
function setUp(own: readonly DatedApproval[] = []) {
  const clock = { nowMs: testTimeMs }
  const federation = { id: federationId, current: genesis, nodeKey: keyOf(0) }
  const open = new OpenProposals({
    federation,
    approvals: { all: own },
    signatures: nodeSignatures,
    clock: () => clock.nowMs,
  })
  return { open, clock, federation }
}

t.test('merges the approvals of one proposal', async (t) => {
  const { open } = setUp([{ proposal: approvedBy([0]), approvedAtMs: testTimeMs - 1 }])
  const notice = noticeOf(3, approvedBy([1, 3]))
  t.strictSame([open.receive(notice), open.receive(notice)], ['accept', 'accept'])
  t.equal(
    open.receive(noticeOf(3, approvedBy([3]), { approvedAtMs: testTimeMs - 1 })),
    'ignore',
    'an older notice replaces nothing',
  )
  t.strictSame(
    open
      .list()
      .map(({ approvals, expiresAtMs }) => [approvals.map(({ member }) => member), expiresAtMs]),
    [[[0, 1, 3], testTimeMs + 7 * dayMs]],
  )
})

t.test('keeps no notice that is forged, stale or unknown', async (t) => {
  const forgedApproval = { member: 2, signature: new Uint8Array(64) }
  const at = (approvedAtMs: number) => noticeOf(1, undefined, { approvedAtMs })
  const cases = {
    reject: {
      'another federation': noticeOf(1, undefined, { federationId: labelBytes('other') }),
      'a wrong signature': { ...noticeOf(1), signature: noticeOf(2).signature },
      'undecodable content': noticeOf(1, undefined, { content: Uint8Array.of(0xff) }),
      "no approval by the notice's signer": noticeOf(1, approvedBy([2])),
      'a forged approval': noticeOf(1, {
        manifest: renewal,
        approvals: [...approvedBy([1]).approvals, forgedApproval],
      }),
      'a repeated approval': noticeOf(1, approvedBy([1, 1])),
      'another predecessor': noticeOf(
        1,
        approvedBy([1], changed({ previous: labelBytes('other') })),
      ),
      'a manifest of a later epoch': noticeOf(1, approvedBy([1], changed({ epoch: 2 }))),
    },
    ignore: {
      'an unknown kind': noticeOf(1, undefined, {
        kind: 2,
        content: new Uint8Array(claimBytesMax),
      }),
      'another epoch': noticeOf(1, undefined, { epoch: 1 }),
      'a stranger': noticeOf(4),
      "this node's own key": noticeOf(0),
      'a week old': at(testTimeMs - 7 * dayMs),
      'too far ahead': at(testTimeMs + 600_001),
    },
  }
  const { open } = setUp()
  for (const [verdict, notices] of Object.entries(cases)) {
    for (const [what, notice] of Object.entries(notices))
      t.equal(open.receive(notice), verdict, what)
  }
  t.strictSame(open.list(), [])
  t.equal(open.receive(at(testTimeMs - 7 * dayMs + 1)), 'accept')
  t.equal(open.receive(at(testTimeMs + 600_000)), 'accept')
  t.throws(() => noticeOf(1, undefined, { content: new Uint8Array(claimBytesMax + 128) }), {
    code: 'oversized',
  })
})

t.test('a member that floods displaces only its own proposals, at a limited rate', async (t) => {
  const { open } = setUp()
  open.receive(noticeOf(2))
  const flood = Array.from({ length: 33 }, (_, i) =>
    noticeOf(1, approvedBy([1], variant(i)), { approvedAtMs: testTimeMs + 1 + i }),
  )
  t.strictSame(
    flood.map((notice) => open.receive(notice)),
    [...new Array(32).fill('accept'), 'ignore'],
  )
  t.strictSame(
    open.list().map(({ manifest }) => manifest.policy.retentionMs),
    [testPolicy.retentionMs, 24, 25, 26, 27, 28, 29, 30, 31],
  )
})

t.test('publishes the last eight approvals of its operator', async (t) => {
  const own = Array.from({ length: 9 }, (_, i) => ({
    proposal: approvedBy([0], variant(i)),
    approvedAtMs: testTimeMs - i,
  }))
  const ages = setUp(own)
    .open.ownNotices()
    .map(({ approvedAtMs }) => testTimeMs - approvedAtMs)
  t.strictSame(ages, [0, 1, 2, 3, 4, 5, 6, 7])
})

t.test('proposals expire after a week, and with their epoch', async (t) => {
  for (const end of ['week', 'epoch']) {
    const { open, clock, federation } = setUp([
      { proposal: approvedBy([0], variant(1)), approvedAtMs: testTimeMs },
    ])
    open.receive(noticeOf(1))
    clock.nowMs += 7 * dayMs - 1
    t.strictSame([open.list().length, open.ownNotices().length], [2, 1])
    if (end === 'week') clock.nowMs += 1
    else federation.current = variant(2)
    t.strictSame([open.list(), open.ownNotices()], [[], []], end)
  }
})

t.test('describes every difference between two manifests', async (t) => {
  t.strictSame(describeChange(genesis, renewal), ['Gives all members new voting keys.'])
  const [first, second, third, fourth] = renewal.members
  if (!first || !second || !third || !fourth) throw new RangeError('four members')
  const newcomers = ['a', 'b'].map((label) => ({
    nodeKey: labelBytes(label),
    votingKey: labelBytes(`${label} votes`),
    multiaddrs: [],
  }))
  const next = changed({
    members: [
      { ...first, multiaddrs: ['/ip4/192.0.2.1/tcp/1', '/dns4/a. Changes nothing else'] },
      { ...second, votingKey: undefined },
      third,
      ...newcomers,
    ],
    policy: {
      names: { lengthMin: 5, lengthMax: 9, separators: '.' },
      admissionBits: 1,
      quarantineMs: 7 * dayMs,
      retentionMs: testPolicy.retentionMs + 1,
      isByInvitation: true,
    },
  })
  const { lengthMin, lengthMax, separators } = testPolicy.names
  t.strictSame(describeChange(genesis, next), [
    `Removes member ${bytesToHex(fourth.nodeKey)}.`,
    `Changes the addresses of member ${bytesToHex(first.nodeKey)} to: /ip4/192.0.2.1/tcp/1, an invalid address.`,
    `Member ${bytesToHex(second.nodeKey)} gets no voting key, and cannot vote.`,
    ...newcomers.map(({ nodeKey }) => `Adds member ${bytesToHex(nodeKey)} (no address).`),
    'The federation then has 5 members, and a quorum of 4.',
    'Changes registration: was open, becomes by invitation.',
    'Changes the proof of work: was 0 bits, becomes 1 bit.',
    'Changes the quarantine of retired names: was 1 day, becomes 7 days.',
    'Changes the retention of messages: was 14 days, becomes 1209600.001 s.',
    `Changes the form of new names: was ${lengthMin} to ${lengthMax} characters with the separators "${separators}", becomes 5 to 9 characters with the separators ".".`,
  ])
})
