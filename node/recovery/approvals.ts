/** The third and fourth steps of a recovery: each operator approves the plan, and one combines the approvals. */

import {
  approveRecovery,
  memberIndexOf,
  type NodeApproval,
  type RecoveryPlan,
} from '../../cluster/recovery/approve.js'
import { forgeryTestOf, RecoveryError } from '../../cluster/recovery/base.js'
import {
  assembleCertificates,
  type BasePrecommits,
  baseBatchCountOf,
  batchesOfBase,
} from '../../cluster/recovery/reissue.js'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { decodeCertifiedManifest, newestManifestOf } from '../../proto/members/manifest.js'
import {
  createRecoveredManifest,
  isRecoveredManifest,
  type RecoveredManifest,
  recoveryFingerprintOf,
  verifyRecovery,
} from '../../proto/members/recovery.js'
import type { RecoveryApproval } from '../../proto/members/recovery-record.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { nodeSignatures } from '../keys/signatures.js'
import {
  entryRecord,
  type FileRecord,
  manifestRecord,
  RecordFile,
  recordKinds,
  writeRecordFile,
} from './files.js'
import { isOfferedBy } from './prepare.js'
import type { RecoveryDirectory } from './recovery-directory.js'
import { type OnProgress, ownEntriesOf, type StoppedNode, withProgress } from './stopped-node.js'

/**
 * Opens a plan and verifies its chain. Its base can be read once.
 * @throws RecoveryError
 */
export function openPlan(path: string, federationId: Uint8Array, report: OnProgress): RecoveryPlan {
  const file = new RecordFile(path, ['plan'])
  const [genesis, ...later] = file.chain(federationId)
  const entry = later.pop()
  if (entry === undefined || !isRecoveredManifest(entry)) throw file.invalid('It has no record.')
  // Otherwise the coordinator could list voting keys or addresses of its own under the node keys of others.
  const { members } = entry.manifest
  const cards = file.cards(members.length, federationId)
  if (!members.every((member, i) => cards[i] !== undefined && isOfferedBy(cards[i], member))) {
    throw file.invalid('It lists an address or a voting key that the member has not offered.')
  }
  const base = { label: path, entries: withProgress(file.entries(), report) }
  return { chain: [genesis, ...later], entry, base }
}

/**
 * Checks that a plan lists this node with a voting key from its own data directory, if it lists the node at all. A card
 * does not prove that, because anybody with a backup of the node can sign one.
 * @returns Whether the node is a member of the new manifest.
 * @throws RecoveryError
 */
export function checkOwnOffer(
  { entry: { manifest, recovery } }: RecoveryPlan,
  nodeKey: Uint8Array,
  directory: RecoveryDirectory,
): boolean {
  const listed = manifest.members.find((one) => equalBytes(one.nodeKey, nodeKey))
  if (listed === undefined) return false
  if (directory.findKeyForRecord(recovery.id, listed.votingKey) !== undefined) return true
  throw new RecoveryError(
    'The plan lists this node with a voting key that it does not offer. Tell the other operators not to approve it. ' +
      'Each export serves one plan: run rookery-node recover export again, and ask for a new plan. If you did not send ' +
      'an earlier export, somebody else has the node key or a backup of this node.',
  )
}

export interface ApproveOptions {
  readonly nodeKey: Signer
  readonly directory: RecoveryDirectory
  readonly out: string
}

/**
 * Approves a plan, and writes this node's signatures to a file. The node has stopped voting before that file exists.
 * @throws RecoveryError
 */
export function approvePlan(
  node: StoppedNode,
  plan: RecoveryPlan,
  { nodeKey, directory, out }: ApproveOptions,
): NodeApproval {
  const { manifest, recovery } = plan.entry
  const signed = approveRecovery(plan, {
    chain: node.chain,
    signatures: withSignatureCache(nodeSignatures),
    own: ownEntriesOf(node),
    isForged: forgeryTestOf(node.store),
    keys: {
      nodeKey,
      oldVotingKey: (epoch) => directory.oldVotingKey(epoch),
      stopVoting: (epoch) => directory.stopVoting(epoch),
      attemptKey: (id) => directory.attemptKey(id),
      bindAttemptKey: (id) => directory.bindAttemptKey(id),
    },
  })
  const fingerprint = recoveryFingerprintOf(recovery.id)
  directory.writePending({ fingerprint, epoch: manifest.epoch, cause: 'approved' })
  const { approval, precommits = [] } = signed
  writeRecordFile(out, 'approval', [
    manifestRecord(createRecoveredManifest(manifest, recovery, approval ? [approval] : [])),
    { kind: recordKinds.signer, bytes: nodeKey.publicKey },
    ...precommits.map((bytes) => ({ kind: recordKinds.precommit, bytes })),
  ])
  return signed
}

export interface CombinedRecovery {
  readonly entry: RecoveredManifest
  /** The new members whose approval is missing. They can still install the recovery. */
  readonly missing: readonly Uint8Array[]
}

/**
 * Combines a plan and its approvals into a snapshot with the new certificates, which every node installs.
 * @throws RecoveryError
 */
export function combineApprovals(
  plan: RecoveryPlan,
  paths: readonly string[],
  out: string,
): CombinedRecovery {
  const { manifest, recovery } = plan.entry
  const byNode = new Map(paths.map((path) => readApprovalFile(path, plan)))
  const approvals = [...byNode.values()].flatMap((one) => one.approval ?? [])
  const precommits = [...byNode.values()].flatMap((one) => one.precommits ?? [])
  const entry = createRecoveredManifest(manifest, recovery, approvals)
  const batches = batchesOfBase(plan.base.entries, entry, plan.base.label)
  function* records(): Generator<FileRecord> {
    yield* [...plan.chain, entry].map(manifestRecord)
    for (const certificate of assembleCertificates(batches, entry, precommits, nodeSignatures)) {
      yield entryRecord(certificate)
    }
  }
  writeRecordFile(out, 'names', records())
  const nodeKeys = manifest.members.map(({ nodeKey }) => nodeKey)
  return { entry, missing: nodeKeys.filter((nodeKey) => !byNode.has(bytesToHex(nodeKey))) }
}

interface ReadApproval {
  readonly approval: RecoveryApproval | undefined
  readonly precommits: BasePrecommits | undefined
}

function readApprovalFile(path: string, plan: RecoveryPlan): [nodeKey: string, ReadApproval] {
  const file = new RecordFile(path, ['approval'])
  const [entryBytes = new Uint8Array()] = file.headRecords(recordKinds.manifest, 1)
  const entry = file.check(() => decodeCertifiedManifest(entryBytes))
  if (!isRecoveredManifest(entry) || !equalBytes(entry.recovery.id, plan.entry.recovery.id)) {
    throw new RecoveryError(`${path} approves another plan than ${plan.base.label}.`)
  }
  file.check(() => verifyRecovery(plan.chain, entry, nodeSignatures))
  const [nodeKey = new Uint8Array()] = file.headRecords(recordKinds.signer, 1)
  const oldMember = memberIndexOf(newestManifestOf(plan.chain).manifest, nodeKey)
  const approval = entry.recovery.approvals.find(({ member }) => member === oldMember)
  const member = memberIndexOf(entry.manifest, nodeKey)
  const signatures = file.headRecords(recordKinds.precommit, baseBatchCountOf(entry))
  const precommits = member === undefined ? undefined : { label: path, member, signatures }
  return [bytesToHex(nodeKey), { approval, precommits }]
}
