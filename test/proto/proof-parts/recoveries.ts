/** Proof files for each check of a recovery. Each proves an absence. */
import type { ProofFile } from '../../../proto/checkpoints/proof-file.js'
import type { CertifiedManifest, ManifestContent } from '../../../proto/members/manifest.js'
import { createRecoveredManifest, signRecoveryApproval } from '../../../proto/members/recovery.js'
import {
  createRecoveryRecord,
  type RecoveryApproval,
  type RecoveryRecord,
} from '../../../proto/members/recovery-record.js'
import { nextManifest } from '../../support/federation.js'
import { recoverFederation } from '../../support/recovered-federation.js'
import { fileOf, four, memberAt, otherId, type Row, withFlippedBit } from './builders.js'

const recovered = recoverFederation(four)
const { recovery } = recovered.entry
const decided = nextManifest(four, recovered.members)
const successor = recoverFederation(four, { nodeKeys: [] })
const secondSuccessor = recoverFederation(successor, { nodeKeys: [], attempt: 2 })

function approvalsOf(record: RecoveryRecord, members: readonly number[]): RecoveryApproval[] {
  return members.map((i) =>
    signRecoveryApproval(record, i, memberAt(i).node, memberAt(i).voting(0)),
  )
}

function withEntry(change: Partial<CertifiedManifest>, members = recovered.members): ProofFile {
  return fileOf({ ...four, members, chain: [...four.chain, { ...recovered.entry, ...change }] })
}

/** Returns a file in which a quorum has signed a recovery with this manifest, whether or not it is valid. */
function withManifest(content: Partial<ManifestContent>, members = recovered.members): ProofFile {
  const { manifest } = nextManifest(four, members, content)
  const record = createRecoveryRecord({ ...recovery, manifestId: manifest.id })
  return withEntry(
    createRecoveredManifest(manifest, record, approvalsOf(record, [0, 1, 2])),
    members,
  )
}

const withApprovals = (approvals: RecoveryApproval[]) =>
  withEntry({ recovery: { ...recovery, approvals } })
const signedBy = (...members: number[]) => withApprovals(approvalsOf(recovery, members))
const withWrong = (field: 'nodeSignature' | 'votingSignature') =>
  withApprovals(
    recovery.approvals.map((one) =>
      one.member === 3 ? { ...one, [field]: withFlippedBit(one[field] as Uint8Array) } : one,
    ),
  )
const withKeysOfEpoch = (epoch: number) =>
  four.members.map((one) => ({ ...one, voting: () => one.voting(epoch) }))

const invalid = /approval of member \d is not valid/
const malformed = /not a recovery of epoch 0/
const untrusted = /from a successor/

export const recoveryRows: Row[] = [
  [
    'a successor before the one that the reader trusts',
    fileOf(secondSuccessor),
    { status: 'absent' },
    { recoveryId: secondSuccessor.entry.recovery.id },
  ],
  [
    'a successor after the one that the reader trusts',
    fileOf(secondSuccessor),
    untrusted,
    { recoveryId: successor.entry.recovery.id },
  ],
  [
    'a recovery that a quorum of an unknown successor has signed',
    fileOf(recoverFederation(successor, { attempt: 2 })),
    untrusted,
  ],
  [
    'another recovery than the reader trusts',
    fileOf(recovered),
    /lacks the recovery/,
    { recoveryId: otherId },
  ],
  ['a recovery with too few node keys', signedBy(0, 1), untrusted],
  [
    'a recovery with too few voting keys',
    fileOf(recoverFederation(four, { votingKeys: [0] })),
    untrusted,
  ],
  ['a recovery with a wrong signature by a node key', withWrong('nodeSignature'), invalid],
  ['a recovery with a wrong signature by a voting key', withWrong('votingSignature'), invalid],
  ['a recovery with an approval of no member', signedBy(0, 1, 4), invalid],
  ['a recovery with a duplicate approval', signedBy(0, 1, 1), /not by rising member/],
  ['a recovery with unsorted approvals', signedBy(1, 0, 2), /not by rising member/],
  [
    'a recovery whose record is for another manifest',
    withEntry({ manifest: nextManifest(four, four.members).manifest }, four.members),
    malformed,
  ],
  ['a recovery with a round', withEntry({ round: 1 }), malformed],
  ['a recovery with votes', withEntry({ precommits: decided.precommits }), malformed],
  [
    'a recovery with approvals of its manifest',
    withEntry({ approvals: decided.approvals }),
    malformed,
  ],
  ['a recovery that skips an epoch', withManifest({ epoch: 2 }, withKeysOfEpoch(2)), malformed],
  ['a recovery with another predecessor', withManifest({ previous: otherId }), /does not follow/],
  [
    'a recovery of another federation',
    withManifest({ federationId: otherId }),
    /of another federation/,
  ],
  [
    'a recovery with the old voting keys',
    withManifest({}, withKeysOfEpoch(0)),
    /voting key of an earlier one/,
  ],
]
