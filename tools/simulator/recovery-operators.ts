/** The operators of a world who try to recover it, with the production rules of cluster/recovery. */
import {
  approveRecovery,
  memberIndexOf,
  type NodeApproval,
  type RecoveryKeys,
  type RecoveryPlan,
} from '../../cluster/recovery/approve.js'
import {
  type BaseEntry,
  BaseHasher,
  type BaseSource,
  buildBase,
  compareEntries,
  entriesOfNode,
  isLock,
  RecoveryError,
} from '../../cluster/recovery/base.js'
import { createUnsignedRecovery } from '../../cluster/recovery/record.js'
import { assembleCertificates, batchesOfBase } from '../../cluster/recovery/reissue.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { ManifestChain, Member } from '../../proto/members/manifest.js'
import { createRecoveredManifest, verifyRecovery } from '../../proto/members/recovery.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { RecoveryFault } from './faults/fault-names.js'
import { nameOfNode, worldStartMs } from './node-identity.js'
import { fakeEd25519Signer, simulatedSignatures as signatures } from './signatures.js'
import type { MemberNode } from './world-context.js'

/** The contents of one member's disk. */
export interface DiskContent {
  readonly chain: ManifestChain
  readonly entries: readonly BaseEntry[]
}

export function contentOfDisk({ disk }: MemberNode): DiskContent {
  const certificates = disk
    .certifiedSlots()
    .flatMap(({ slot }) => disk.certificateOf(slot)?.certificate ?? [])
    .sort(compareEntries)
  const entries = [...entriesOfNode(certificates, disk.undecidedSlots())]
  return { chain: disk.manifests() as ManifestChain, entries }
}

/** The operator of one node. A node that was restored from a backup has old content, and no voting key. */
export class RecoveryOperator implements RecoveryKeys {
  readonly node: MemberNode
  readonly nodeKey: Signer
  readonly #backup: DiskContent | undefined
  readonly #stoppedKeys = new Map<number, Signer>()
  readonly #boundKeys = new Map<string, Signer>()
  #offered: Signer | undefined

  constructor(node: MemberNode, backup: DiskContent | undefined) {
    this.node = node
    this.nodeKey = node.key
    this.#backup = backup
  }

  get isHonestAndIntact(): boolean {
    return !this.node.liar && this.#backup === undefined
  }

  get content(): DiskContent {
    return this.#backup ?? contentOfDisk(this.node)
  }

  offer(): Member {
    const label = `${nameOfNode(this.node.index)} offers key ${this.#boundKeys.size}`
    this.#offered ??= fakeEd25519Signer(label)
    return { nodeKey: this.nodeKey.publicKey, votingKey: this.#offered.publicKey, multiaddrs: [] }
  }

  oldVotingKey(epoch: number): Signer | undefined {
    if (this.#backup !== undefined) return undefined
    return this.#stoppedKeys.get(epoch) ?? this.node.keys.signer(epoch)
  }

  stopVoting(lastEpoch: number): void {
    if (!this.isHonestAndIntact) return
    const { keys, driver } = this.node
    for (const epoch of keys.held().filter((one) => one <= lastEpoch)) {
      const key = keys.signer(epoch)
      if (key !== undefined) this.#stoppedKeys.set(epoch, key)
      keys.erase(epoch)
    }
    driver?.onVotingKeysRemoved()
  }

  attemptKey(recordId: Uint8Array): Signer | undefined {
    return this.#boundKeys.get(bytesToHex(recordId)) ?? this.#offered
  }

  bindAttemptKey(recordId: Uint8Array): void {
    if (this.node.liar || this.#offered === undefined) return
    this.#boundKeys.set(bytesToHex(recordId), this.#offered)
    this.#offered = undefined
  }

  /** Returns the node's signatures, or undefined if it refuses the plan. A liar signs any plan. */
  approve(plan: SimulatedPlan, planted: RecoveryFault | undefined): NodeApproval | undefined {
    const { chain, entries } = this.node.liar ? { chain: plan.chain, entries: [] } : this.content
    // The coverage check would refuse a base with the wrong locks, so these faults apply to it too.
    const isIgnored = (lock: BaseEntry) =>
      planted === 'recovery-drops-locks' ||
      (planted === 'recovery-takes-lowest-lock' &&
        plan.base.entries.some((one) => compareEntries(one, lock) === 0))
    const checked = entries.filter((entry) => !isLock(entry) || !isIgnored(entry))
    const own = { label: nameOfNode(this.node.index), entries: checked }
    try {
      return approveRecovery(plan, { chain, own, signatures, keys: this })
    } catch (error) {
      if (error instanceof RecoveryError) return undefined
      throw error
    }
  }
}

export interface SimulatedPlan extends RecoveryPlan {
  readonly base: BaseSource & { readonly entries: readonly BaseEntry[] }
}

/** @param tamper Changes the base, as a dishonest coordinator would. */
export function preparePlan(
  exports: readonly DiskContent[],
  members: readonly Member[],
  tamper: (base: BaseEntry[]) => BaseEntry[],
  planted: RecoveryFault | undefined,
): SimulatedPlan {
  const chain = exports.map((one) => one.chain).reduce((a, b) => (b.length > a.length ? b : a))
  const sources = exports.map(({ entries }, i) => ({ label: `export ${i}`, entries }))
  const base = [...buildBase(sources, { chain, signatures })]
  const tampered = tamper(base)
  // Dropped locks must be detected by their own effect, and not by an omission that the fault lets through.
  const entries = planted === 'recovery-drops-locks' ? base : tampered
  const hasher = new BaseHasher()
  for (const { registration } of entries) hasher.add(registration)
  const entry = createUnsignedRecovery(chain, members, hasher, worldStartMs)
  return { chain, entry, base: { label: 'the plan', entries } }
}

export interface CompletedRecovery {
  /** The chain that ends with the recovery. */
  readonly chain: ManifestChain
  readonly certificates: readonly Certificate[]
}

/** Returns the recovery that these approvals make, or undefined if too few new members have signed. */
export function combineApprovals(
  plan: SimulatedPlan,
  signed: ReadonlyMap<RecoveryOperator, NodeApproval>,
): CompletedRecovery | undefined {
  const { manifest, recovery } = plan.entry
  const precommits = [...signed].flatMap(([{ nodeKey }, { precommits: signatures }]) => {
    const member = memberIndexOf(manifest, nodeKey.publicKey)
    return member === undefined || !signatures ? [] : { label: 'An approval', member, signatures }
  })
  if (precommits.length < manifest.quorum) return undefined
  const approvals = [...signed.values()].flatMap(({ approval }) => approval ?? [])
  const entry = createRecoveredManifest(manifest, recovery, approvals)
  const batches = batchesOfBase(plan.base.entries, entry, plan.base.label)
  return {
    chain: verifyRecovery(plan.chain, entry, signatures).chain,
    certificates: [...assembleCertificates(batches, entry, precommits, signatures)],
  }
}
