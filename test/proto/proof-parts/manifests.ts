/** Proof files for each check of the genesis and of a later manifest. Each proves an absence. */
import type { ProofFile } from '../../../proto/checkpoints/proof-file.js'
import { encode } from '../../../proto/codec.js'
import type { Vote } from '../../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  federationIdOf,
  type Manifest,
  type ManifestApproval,
  manifestSlotId,
  signManifestApproval,
} from '../../../proto/members/manifest.js'
import { policyToWire } from '../../../proto/members/policy.js'
import { domainSeparatedHash } from '../../../proto/signatures/domains.js'
import * as wire from '../../../proto/wire.js'
import {
  extendFederation,
  nextManifest,
  type TestMember,
  testPolicy,
} from '../../support/federation.js'
import { recoverFederation } from '../../support/recovered-federation.js'
import {
  fileOf,
  four,
  memberAt,
  otherId,
  type Row,
  votesFor,
  withUnknownField,
  withWrongSignature,
  wrongVoteRows,
} from './builders.js'

const { federationId } = four
const [genesis] = four.chain
const next = nextManifest(four, four.members)
const vote: Vote = {
  federationId,
  epoch: 0,
  slot: manifestSlotId(federationId, 1),
  round: 0,
  phase: 'precommit',
  value: next.manifest.id,
}

function approvalsOf(
  manifest: Manifest,
  members: readonly number[],
  keyOf = (member: TestMember) => member.node,
): ManifestApproval[] {
  return members.map((i) =>
    signManifestApproval(manifest.federationId, manifest.bytes, i, keyOf(memberAt(i))),
  )
}

function changedBytes({ bytes }: Manifest, fields: wire.Manifest.$Properties): Uint8Array {
  return encode(wire.Manifest, { ...wire.Manifest.decode(bytes), ...fields })
}

function withGenesis(change: Partial<CertifiedManifest>): ProofFile {
  return fileOf({ ...four, chain: [{ ...genesis, ...change }] })
}

function withNext(change: Partial<CertifiedManifest>): ProofFile {
  return fileOf({ ...four, chain: [genesis, { ...next, ...change }] })
}

/** Returns a file in which a quorum has approved and decided these bytes, whether or not they are valid. */
function withNextBytes(bytes: Uint8Array): ProofFile {
  const { epoch } = wire.Manifest.decode(bytes)
  const manifest = { ...next.manifest, epoch, bytes, id: domainSeparatedHash('manifest', bytes) }
  const precommits = votesFor({
    ...vote,
    slot: manifestSlotId(federationId, epoch),
    value: manifest.id,
  })
  return withNext({ manifest, approvals: approvalsOf(manifest, [0, 1, 2]), precommits })
}

const withFields = (fields: wire.Manifest.$Properties) =>
  withNextBytes(changedBytes(next.manifest, fields))
const { members } = wire.Manifest.decode(next.manifest.bytes)
const withLastMember = (fields: wire.Member.$Properties) =>
  withFields({ members: members.with(3, { ...members[3], ...fields }) })
const withPolicy = (fields: wire.Policy.$Properties) =>
  withFields({ policy: { ...policyToWire(testPolicy), ...fields } })
const withGrammar = (fields: Partial<typeof testPolicy.names>) =>
  withPolicy({ names: { ...testPolicy.names, ...fields } })
const genesisApprovedBy = (...indexes: number[]) =>
  withGenesis({ approvals: approvalsOf(genesis.manifest, indexes) })
const nextApprovedBy = (...indexes: number[]) =>
  withNext({ approvals: approvalsOf(next.manifest, indexes) })

/** Returns a row with a changed genesis, whose hash the reader trusts. */
function changedGenesisRow(why: string, fields: wire.Manifest.$Properties, result: RegExp): Row {
  const bytes = changedBytes(genesis.manifest, fields)
  const trusted = { federationId: federationIdOf(bytes) }
  const manifest = { ...genesis.manifest, ...trusted, bytes }
  const entry = { ...genesis, manifest, approvals: approvalsOf(manifest, [0, 1, 2, 3]) }
  return [why, fileOf({ ...four, ...trusted, chain: [entry] }), result, trusted]
}

function withVotingKeyOfGenesisInEpochTwo(): ProofFile {
  const later = extendFederation(four)
  const reusing = four.members.with(3, { ...memberAt(3), voting: () => memberAt(3).voting(0) })
  return fileOf({ ...four, chain: [...later.chain, nextManifest(later, reusing)] })
}

const absent = { status: 'absent' } as const
const invalid = /approval of member \d is not valid/
const unsorted = /Approvals are not by rising member/
const decided = /A genesis is decided by nobody/
const reused = /voting key of an earlier one/
const valid = fileOf(four)

export const manifestRows: Row[] = [
  ['a manifest that all members have approved', nextApprovedBy(0, 1, 2, 3), absent],
  ['a member without a voting key', withLastMember({ votingKey: new Uint8Array() }), absent],
  [
    'a voting key that was a node key',
    withLastMember({ nodeKey: memberAt(4).node.publicKey, votingKey: memberAt(3).node.publicKey }),
    absent,
  ],
  [
    'a manifest that replaces all members',
    fileOf(extendFederation(four, [4, 5, 6, 7, 8].map(memberAt))),
    absent,
  ],
  [
    'a genesis with a wrong signature',
    withGenesis({ approvals: withWrongSignature(genesis.approvals) }),
    invalid,
  ],
  [
    'a genesis that only a quorum has approved',
    genesisApprovedBy(0, 1, 2),
    /3 approvals instead of 4/,
  ],
  ['a genesis with a duplicate approval', genesisApprovedBy(0, 1, 2, 2), unsorted],
  ['a genesis with unsorted approvals', genesisApprovedBy(1, 0, 2, 3), unsorted],
  ['a genesis with a round', withGenesis({ round: 1 }), decided],
  ['a genesis with votes', withGenesis({ precommits: next.precommits }), decided],
  [
    'a genesis with a recovery',
    withGenesis({ recovery: recoverFederation(four).entry.recovery }),
    decided,
  ],
  changedGenesisRow('a genesis with a federation id', { federationId }, /Genesis federation id/),
  changedGenesisRow('a genesis with a predecessor', { previous: otherId }, /Genesis predecessor/),
  changedGenesisRow(
    'a genesis without random bytes',
    { random: new Uint8Array() },
    /Genesis random/,
  ),
  [
    'a certified manifest with an unknown field',
    { ...valid, manifests: valid.manifests.map(withUnknownField) },
    /Certified manifest: not in its one exact/,
  ],
  [
    'a manifest with a wrong signature on an approval',
    withNext({ approvals: withWrongSignature(next.approvals) }),
    invalid,
  ],
  [
    'a manifest with a wrong approval beyond the quorum',
    withNext({ approvals: withWrongSignature(approvalsOf(next.manifest, [0, 1, 2, 3])) }),
    invalid,
  ],
  ['a manifest with too few approvals', nextApprovedBy(0, 1), /2 approvals instead of 3/],
  ['a manifest with a duplicate approval', nextApprovedBy(0, 1, 1), unsorted],
  ['a manifest with unsorted approvals', nextApprovedBy(1, 0, 2), unsorted],
  ['a manifest with an approval of no member', nextApprovedBy(0, 1, 4), invalid],
  [
    'a manifest with approvals by voting keys',
    withNext({ approvals: approvalsOf(next.manifest, [0, 1, 2], (one) => one.voting(0)) }),
    invalid,
  ],
  ...wrongVoteRows('a manifest', vote, (precommits) => withNext({ precommits })),
  [
    'a manifest with votes in the slot of the old epoch',
    withNext({ precommits: votesFor({ ...vote, slot: manifestSlotId(federationId, 0) }) }),
    /vote of member 0 is not valid/,
  ],
  [
    'a manifest that skips an epoch',
    withFields({
      epoch: 2,
      members: members.map((one, i) => ({ ...one, votingKey: memberAt(i).voting(2).publicKey })),
    }),
    /2 does not follow 0/,
  ],
  ['a manifest with another predecessor', withFields({ previous: otherId }), /1 does not follow 0/],
  [
    'a manifest of another federation',
    withFields({ federationId: otherId }),
    /manifest is of another federation/,
  ],
  [
    'a voting key of the previous epoch',
    withLastMember({ votingKey: memberAt(3).voting(0).publicKey }),
    reused,
  ],
  ['a voting key of the epoch before the previous one', withVotingKeyOfGenesisInEpochTwo(), reused],
  [
    'a manifest with an unknown field',
    withNextBytes(withUnknownField(next.manifest.bytes)),
    /Manifest: not in its one exact/,
  ],
  ['a later manifest with random bytes', withFields({ random: otherId }), /Manifest random/],
  ['a duplicate node key', withLastMember({ nodeKey: memberAt(0).node.publicKey }), /listed twice/],
  [
    'a duplicate voting key',
    withLastMember({ votingKey: memberAt(0).voting(1).publicKey }),
    /listed twice/,
  ],
  ['a short node key', withLastMember({ nodeKey: otherId.slice(1) }), /Node key/],
  ['a short voting key', withLastMember({ votingKey: otherId.slice(1) }), /Voting key/],
  [
    'nine addresses',
    withLastMember({ multiaddrs: [...'123456789'].map((port) => `/dns4/a.example/tcp/${port}`) }),
    /9 multiaddrs/,
  ],
  [
    'an address with a control character',
    withLastMember({ multiaddrs: ['\n'] }),
    /not visible ASCII/,
  ],
  ['a policy with 41 bits of work', withPolicy({ admissionBits: 41 }), /at most 40 bits/],
  ['a retention above ten years', withPolicy({ retentionMs: 315_576_000_001 }), /ten years/],
  ['a policy for empty names', withGrammar({ lengthMin: 0 }), /no name has such a length/],
  ['a policy for names of 65 characters', withGrammar({ lengthMax: 65 }), /at most 64 characters/],
  ['a policy with an unknown separator', withGrammar({ separators: '+' }), /separators are of/],
]
