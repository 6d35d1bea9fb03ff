import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Vote } from '../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  decodeManifest,
  describePolicyProblem,
  encodeCertifiedManifest,
  encodeManifest,
  extendChain,
  type FederationPolicy,
  type ManifestContent,
  manifestAtEpoch,
  manifestSlotId,
  newestManifestOf,
  signManifestApproval,
  verifyGenesisAndStartChain,
} from '../../proto/members/manifest.js'
import {
  extendFederation,
  labelBytes,
  nextManifest,
  type TestMember,
  testFederation,
  testMember,
  testPolicy,
  testProofs,
} from '../support/federation.js'
import { matches } from '../support/matches.js'

const four = testFederation(4, undefined, 'four')
const { federationId, chain, members } = four
const genesis = chain[0]
const fifth = testMember('fifth')

t.test('a genesis is pinned by its hash and must be signed by all members', async (t) => {
  const again = decodeCertifiedManifest(encodeCertifiedManifest(genesis))
  t.strictSame(again, genesis)
  t.strictSame(verifyGenesisAndStartChain(again, federationId, nodeSignatures), chain)
  t.strictSame(genesis.manifest.id, federationId)
  const open = (change: Partial<CertifiedManifest>, id = federationId) =>
    verifyGenesisAndStartChain({ ...genesis, ...change }, id, nodeSignatures)
  const [first, second, third, fourth] = genesis.approvals as [A, A, A, A]
  type A = (typeof genesis.approvals)[number]
  t.throws(() => open({}, labelBytes('other')), { code: 'wrong-federation' })
  t.throws(() => open({ approvals: [first, second, third] }), { code: 'bad-signature' })
  t.throws(() => open({ approvals: [first, second, third, third] }), { code: 'malformed' })
  t.throws(() => open({ approvals: [second, first, third, fourth] }), { code: 'malformed' })
  t.throws(() => open({ approvals: [first, second, third, { ...third, member: 3 }] }), {
    code: 'bad-signature',
  })
  t.throws(() => open({ approvals: [first, second, third, fourth, { ...fourth, member: 4 }] }), {
    code: 'bad-signature',
  })
  t.throws(() => open({ round: 1 }), { code: 'malformed' })
  const vote: Vote = {
    federationId,
    epoch: 0,
    slot: manifestSlotId(federationId, 0),
    round: 0,
    phase: 'precommit',
    value: federationId,
  }
  t.throws(() => open({ precommits: testProofs(vote, members, [0, 1, 2]) }), { code: 'malformed' })
  const later = nextManifest(four, members)
  t.throws(() => verifyGenesisAndStartChain(later, federationId, nodeSignatures), {
    code: 'wrong-federation',
  })
})

t.test(
  'a chain can be extended by adding and removing members and changing the policy',
  async (t) => {
    let federation = four
    for (const next of [[...members, fifth], [...members.slice(1), fifth], members]) {
      federation = extendFederation(federation, next)
    }
    t.equal(newestManifestOf(federation.chain).manifest.epoch, 3)
    t.equal(manifestAtEpoch(federation.chain, 1).quorum, 4)
    t.strictSame(
      manifestAtEpoch(federation.chain, 2).previous,
      manifestAtEpoch(federation.chain, 1).id,
    )
    t.throws(() => manifestAtEpoch(federation.chain, 4), { code: 'unknown-epoch' })
    const strict = { ...testPolicy, admissionBits: 20 }
    const changed = nextManifest(federation, federation.members, { policy: strict })
    const again = decodeCertifiedManifest(encodeCertifiedManifest(changed))
    t.strictSame(again, changed)
    const longer = extendChain(federation.chain, again, nodeSignatures)
    t.equal(newestManifestOf(longer).manifest.policy.admissionBits, 20)
  },
)

t.test('a member without a voting key counts towards n but cannot vote', async (t) => {
  const [first, ...rest] = members as [TestMember, ...TestMember[]]
  const listed = [first, ...rest].map((member) => ({
    nodeKey: member.node.publicKey,
    votingKey: member === first ? undefined : member.voting(1).publicKey,
    multiaddrs: [],
  }))
  const next = nextManifest(four, members, { members: listed })
  const longer = extendChain(chain, next, nodeSignatures)
  t.equal(newestManifestOf(longer).manifest.quorum, 3)
  const after = { ...four, chain: longer }
  const late = nextManifest(after, members)
  t.throws(() => extendChain(longer, late, nodeSignatures), { code: 'bad-signature' })
  const vote: Vote = {
    federationId,
    epoch: 1,
    slot: manifestSlotId(federationId, 2),
    round: 0,
    phase: 'precommit',
    value: late.manifest.id,
  }
  const precommits = testProofs(vote, members, [1, 2, 3])
  t.ok(extendChain(longer, { ...late, precommits }, nodeSignatures))
})

t.test('refuses a manifest that is not a valid successor', async (t) => {
  const next = nextManifest(four, members)
  const two = extendFederation(four)
  const refused: [string, CertifiedManifest, string][] = [
    [
      'of another federation',
      nextManifest(testFederation(4, undefined, 'other'), members),
      'wrong-federation',
    ],
    [
      'another predecessor',
      nextManifest(four, members, { previous: labelBytes('other') }),
      'malformed',
    ],
    ['two epochs on', nextManifest(four, members, { epoch: 2 }), 'malformed'],
    ['the genesis again', genesis, 'malformed'],
    ['an approval less', { ...next, approvals: next.approvals.slice(1) }, 'bad-signature'],
    [
      'an approval twice',
      { ...next, approvals: [0, 0, 1].flatMap((i) => next.approvals[i] ?? []) },
      'malformed',
    ],
    [
      'approvals of other bytes',
      { ...next, approvals: nextManifest(four, [...members, fifth]).approvals },
      'bad-signature',
    ],
    [
      'approvals by voting keys',
      {
        ...next,
        approvals: members
          .slice(0, 3)
          .map((one, i) =>
            signManifestApproval(federationId, next.manifest.bytes, i, one.voting(0)),
          ),
      },
      'bad-signature',
    ],
    [
      'approvals by newcomers',
      {
        ...next,
        approvals: [fifth, fifth, fifth].map((one, i) =>
          signManifestApproval(federationId, next.manifest.bytes, i, one.node),
        ),
      },
      'bad-signature',
    ],
    ['a precommit less', { ...next, precommits: next.precommits.slice(1) }, 'bad-signature'],
    ['of another round', { ...next, round: 1 }, 'bad-signature'],
    [
      'precommits for the next slot',
      {
        ...next,
        precommits: precommits({ slot: manifestSlotId(federationId, 2), value: next.manifest.id }),
      },
      'bad-signature',
    ],
    [
      'precommits of the next epoch',
      { ...next, precommits: precommits({ epoch: 1, value: next.manifest.id }) },
      'bad-signature',
    ],
    [
      'prevotes',
      { ...next, precommits: precommits({ phase: 'prevote', value: next.manifest.id }) },
      'bad-signature',
    ],
    ['a voting key of before', nextManifest(four, members, { members: reused(0) }), 'malformed'],
  ]
  for (const [what, one, code] of refused) {
    t.throws(() => extendChain(chain, one, nodeSignatures), { code }, what)
  }
  t.throws(() => extendChain(two.chain, next, nodeSignatures), { code: 'malformed' })
  const old = nextManifest(two, members, { members: reused(0) })
  t.throws(() => extendChain(two.chain, old, nodeSignatures), { code: 'malformed' }, 'two before')
})

function precommits(change: Partial<Vote>) {
  const vote: Vote = {
    federationId,
    epoch: 0,
    slot: manifestSlotId(federationId, 1),
    round: 0,
    phase: 'precommit',
    value: undefined,
    ...change,
  }
  return testProofs(vote, members, [0, 1, 2])
}

/** Lists the members with fresh voting keys, except that the first reuses its key of `epoch`. */
function reused(epoch: number) {
  return members.map((member, i) => ({
    nodeKey: member.node.publicKey,
    votingKey: member.voting(i === 0 ? epoch : 9).publicKey,
    multiaddrs: [],
  }))
}

t.test('refuses malformed manifests', async (t) => {
  const content: ManifestContent = { ...genesis.manifest, federationId: undefined }
  const [first, second] = content.members as [M, M]
  type M = ManifestContent['members'][number]
  const later: ManifestContent = {
    ...content,
    random: undefined,
    federationId,
    epoch: 1,
    previous: federationId,
  }
  t.ok(decodeManifest(encodeManifest(content)))
  t.ok(decodeManifest(encodeManifest(later)))
  const manyMembers = Array.from({ length: 65 }, (_, i) => ({
    ...first,
    nodeKey: labelBytes(`${i}`),
    votingKey: undefined,
  }))
  const wrong: [string, ManifestContent][] = [
    ['no members', { ...content, members: [] }],
    ['65 members', { ...content, members: manyMembers }],
    ['a node twice', { ...content, members: [first, { ...second, nodeKey: first.nodeKey }] }],
    [
      'a voting key twice',
      { ...content, members: [first, { ...second, votingKey: first.votingKey }] },
    ],
    [
      'a node key that votes',
      { ...content, members: [first, { ...second, votingKey: first.nodeKey }] },
    ],
    ['a short node key', { ...content, members: [{ ...first, nodeKey: labelBytes('x', 31) }] }],
    ['a long voting key', { ...content, members: [{ ...first, votingKey: labelBytes('x', 33) }] }],
    [
      'nine addresses',
      { ...content, members: [{ ...first, multiaddrs: Array.from({ length: 9 }, () => 'x') }] },
    ],
    ['a long address', { ...content, members: [{ ...first, multiaddrs: ['x'.repeat(257)] }] }],
    ['a genesis without random', { ...content, random: undefined }],
    ['a genesis that follows', { ...content, previous: federationId }],
    ['a later one with random', { ...later, random: labelBytes('x') }],
    ['a later one that follows nothing', { ...later, previous: undefined }],
    ['a later one of no federation', { ...later, federationId: undefined }],
  ]
  for (const [what, one] of wrong) {
    t.throws(() => decodeManifest(encodeManifest(one)), { code: 'malformed' }, what)
  }
  t.throws(() => decodeManifest(new Uint8Array(65_537)), { code: 'oversized' })
  t.throws(() => decodeManifest(new Uint8Array()), { code: 'malformed' })
})

t.test('refuses invalid policies', async (t) => {
  const { names } = testPolicy
  const policies: [Partial<FederationPolicy>, RegExp | undefined][] = [
    [{}, undefined],
    [{ names: { lengthMin: 1, lengthMax: 64, separators: '' } }, undefined],
    [{ names: { ...names, separators: '-_' } }, undefined],
    [{ names: { ...names, lengthMin: 0 } }, /no name has/],
    [{ names: { ...names, lengthMin: 33 } }, /no name has/],
    [{ names: { ...names, lengthMax: 65 } }, /at most 64/],
    [{ names: { ...names, separators: '_-' } }, /in this order/],
    [{ names: { ...names, separators: '--' } }, /each once/],
    [{ names: { ...names, separators: 'a' } }, /separators are/],
    [{ names: { ...names, separators: '-\n' } }, /separators are/],
    [{ admissionBits: 41 }, /at most 40 bits/],
    [{ quarantineMs: 315_576_000_001 }, /ten years/],
    [{ retentionMs: 315_576_000_001 }, /ten years/],
  ]
  for (const [change, message] of policies) {
    const policy = { ...testPolicy, ...change }
    const bytes = encodeManifest({ ...genesis.manifest, policy })
    if (message === undefined) t.ok(decodeManifest(bytes))
    else {
      matches(t, describePolicyProblem(policy), message)
      t.throws(() => decodeManifest(bytes), { code: 'malformed', message })
    }
  }
})

t.test('the slot of a manifest depends on its federation and epoch', async (t) => {
  const slots = [
    manifestSlotId(federationId, 1),
    manifestSlotId(federationId, 2),
    manifestSlotId(labelBytes('x'), 1),
  ]
  t.equal(new Set(slots.map(bytesToHex)).size, 3)
})
