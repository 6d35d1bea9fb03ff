/** Builds recovered chains and their certificates from keys alone, for tests that need no node. */
import { BaseHasher } from '../../cluster/recovery/base.js'
import { type ManifestContent, newestManifestOf } from '../../proto/members/manifest.js'
import {
  createRecoveredManifest,
  type RecoveredManifest,
  signRecoveryApproval,
  verifyRecovery,
} from '../../proto/members/recovery.js'
import { createRecoveryRecord } from '../../proto/members/recovery-record.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import {
  certify,
  nextManifest,
  type TestFederation,
  type TestMember,
  testSigner,
  testTimeMs,
} from './federation.js'

export interface TestRecoveryOptions {
  /** The members after the recovery. The default is the same members. */
  readonly members?: readonly TestMember[]
  /** The indexes of the old members that sign with their node key. The default is all. */
  readonly nodeKeys?: readonly number[]
  /** The indexes of those that also sign with their voting key. The default is all of `nodeKeys`. */
  readonly votingKeys?: readonly number[]
  /** The registrations that survive, sorted by name and sequence. */
  readonly base?: readonly Registration[]
  /** Recoveries with different attempt numbers have different voting keys. */
  readonly attempt?: number
  readonly content?: Partial<ManifestContent>
}

export interface RecoveredFederation extends TestFederation {
  /** The last entry of the chain. */
  readonly entry: RecoveredManifest
  /** The reissued certificates of the base. `certify` makes further ones. */
  readonly certificates: readonly Certificate[]
}

/** Returns the federation after a recovery. */
export function recoverFederation(
  federation: TestFederation,
  options: TestRecoveryOptions = {},
): RecoveredFederation {
  const { base = [], attempt = 1, nodeKeys = [...federation.members.keys()] } = options
  const { votingKeys = nodeKeys } = options
  const { epoch } = newestManifestOf(federation.chain).manifest
  const members = (options.members ?? federation.members).map((member) => ({
    ...member,
    voting: (later: number) => testSigner(`${member.label} attempt ${attempt} voting ${later}`),
  }))
  const { manifest } = nextManifest(federation, members, options.content)
  const hasher = new BaseHasher()
  for (const registration of base) hasher.add(registration)
  const record = createRecoveryRecord({
    manifestId: manifest.id,
    baseDigest: hasher.digest,
    baseCount: base.length,
    preparedAtMs: testTimeMs,
  })
  const approvals = federation.members.flatMap(({ node, voting }, i) =>
    nodeKeys.includes(i)
      ? [signRecoveryApproval(record, i, node, votingKeys.includes(i) ? voting(epoch) : undefined)]
      : [],
  )
  const entry = createRecoveredManifest(manifest, record, approvals)
  const { chain } = verifyRecovery(federation.chain, entry, portableSignatures)
  const recovered = { federationId: federation.federationId, chain, members }
  return { ...recovered, entry, certificates: base.map((one) => certify(recovered, one)) }
}
