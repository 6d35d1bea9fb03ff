/** Checks and signs a recovery that the node's operator approves. See docs/protocol/recovery.md, "Approving". */
import { equalBytes } from '../../proto/basics/bytes.js'
import { signBatch } from '../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  firstValidEpochOf,
  type Manifest,
  type ManifestChain,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import { policyToWire } from '../../proto/members/policy.js'
import { type RecoveredManifest, signRecoveryApproval } from '../../proto/members/recovery.js'
import type { RecoveryApproval } from '../../proto/members/recovery-record.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import {
  type BaseContext,
  type BaseSource,
  buildBase,
  checkCoverage,
  describeRegistration,
  RecoveryError,
} from './base.js'
import { batchesOfBase } from './reissue.js'

/** A node's keys during a recovery. Every change is durable when its method returns. */
export interface RecoveryKeys {
  readonly nodeKey: Signer
  /** Returns the voting key of an epoch before the recovery, even after `stopVoting`. Undefined if it is lost. */
  oldVotingKey(epoch: number): Signer | undefined
  /** Makes sure that the node never votes again in this epoch or an earlier one. */
  stopVoting(epoch: number): void
  /** Returns the new voting key that is bound to this record, or else the one that is not bound yet. */
  attemptKey(recordId: Uint8Array): Signer | undefined
  /** Binds the key to this record. The node offers a fresh key for the next attempt. */
  bindAttemptKey(recordId: Uint8Array): void
}

/** A recovery that is prepared, but not approved. `chain` is the verified chain that `entry` follows. */
export interface RecoveryPlan {
  readonly chain: ManifestChain
  readonly entry: RecoveredManifest
  readonly base: BaseSource
}

export interface ApprovingNode extends BaseContext {
  readonly own: BaseSource
  readonly keys: RecoveryKeys
}

export interface NodeApproval {
  /** Undefined unless the node is a member of the last manifest before the recovery. */
  readonly approval: RecoveryApproval | undefined
  /** The signature of each batch of the base. Undefined unless the node is a member of the new manifest. */
  readonly precommits: readonly Uint8Array[] | undefined
}

/** Returns a node's index among the members of a manifest, or undefined if it is not listed. */
export function memberIndexOf({ members }: Manifest, nodeKey: Uint8Array): number | undefined {
  const index = members.findIndex((one) => equalBytes(one.nodeKey, nodeKey))
  return index === -1 ? undefined : index
}

/** Whether `longer` continues `chain` by ordinary epoch changes only, or equals it. */
export function continuesWithoutRecovery(
  chain: ManifestChain,
  longer: readonly CertifiedManifest[],
): boolean {
  const same = longer[chain.length - 1]?.manifest.id ?? new Uint8Array()
  const isPrefix = equalBytes(same, newestManifestOf(chain).manifest.id)
  return isPrefix && firstValidEpochOf(longer) === firstValidEpochOf(chain)
}

/**
 * Verifies the whole base of a plan, checks that it covers all that this node knows, stops voting, and only then
 * returns the node's signatures. Approving the same plan again gives the same result.
 * @throws RecoveryError, in which case nothing has changed
 */
export function approveRecovery(plan: RecoveryPlan, node: ApprovingNode): NodeApproval {
  const { keys, signatures } = node
  const { manifest, recovery } = plan.entry
  const { manifest: last } = newestManifestOf(plan.chain)
  // A recovery that this node does not know would make its certificates invalid, and so evade the coverage check.
  if (!continuesWithoutRecovery(node.chain, plan.chain)) {
    throw new RecoveryError(
      `The plan does not continue this node's history, which is in epoch ${node.chain.length - 1}. If this node has ` +
        'missed a recovery, install that one first. Then run rookery-node recover export, and ask for a new plan.',
    )
  }
  if (JSON.stringify(policyToWire(manifest.policy)) !== JSON.stringify(policyToWire(last.policy))) {
    throw new RecoveryError(
      'The plan changes the policy of the federation, which a recovery must not do.',
    )
  }
  const oldMember = memberIndexOf(last, keys.nodeKey.publicKey)
  const newMember = memberIndexOf(manifest, keys.nodeKey.publicKey)
  if (oldMember === undefined && newMember === undefined) {
    throw new RecoveryError(
      'This node is a member neither before nor after the recovery, so it has nothing to approve. It only installs the result.',
    )
  }
  const voter = newMember === undefined ? undefined : newVoterOf(plan.entry, newMember, keys)

  const verified = buildBase([plan.base], {
    chain: plan.chain,
    signatures,
    isForged: node.isForged,
    onLeftOut(registration, source) {
      throw new RecoveryError(
        `${source} has ${describeRegistration(registration)}, which is forged or corrupt. Nothing was changed. Prepare the plan on this node instead.`,
      )
    },
  })
  const base = checkCoverage(verified, node.own, signatures)
  const precommits: Uint8Array[] = []
  for (const { number, votes } of batchesOfBase(base, plan.entry, plan.base.label)) {
    if (voter) precommits.push(signBatch(votes, voter.member, number, voter.key).batch.signature)
  }

  keys.stopVoting(last.epoch)
  if (voter) keys.bindAttemptKey(recovery.id)
  if (oldMember === undefined) return { approval: undefined, precommits }
  const votingKey = ifListed(keys.oldVotingKey(last.epoch), last, oldMember)
  const approval = signRecoveryApproval(recovery, oldMember, keys.nodeKey, votingKey)
  return { approval, precommits: voter && precommits }
}

function newVoterOf({ manifest, recovery }: RecoveredManifest, member: number, keys: RecoveryKeys) {
  const key = ifListed(keys.attemptKey(recovery.id), manifest, member)
  if (key !== undefined) return { member, key }
  throw new RecoveryError(
    'The plan was made from an export of this node that is no longer valid. Each export serves one plan. Run ' +
      'rookery-node recover export again, and ask for a new plan.',
  )
}

/** Returns the signer if the manifest lists it as the member's voting key. */
function ifListed(key: Signer | undefined, manifest: Manifest, member: number): Signer | undefined {
  const listed = manifest.members[member]?.votingKey
  return key && listed && equalBytes(key.publicKey, listed) ? key : undefined
}
