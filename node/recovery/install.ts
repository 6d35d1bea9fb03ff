/**
 * The last step of a recovery: replaces a node's names with the recovered ones. The new store is built beside the old
 * one, and a single rename puts it in place. After a crash at any point, the same call completes the work.
 */
import { existsSync, linkSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import type { TurnWrites } from '../../cluster/ports.js'
import { memberIndexOf } from '../../cluster/recovery/approve.js'
import { isLock, RecoveryError } from '../../cluster/recovery/base.js'
import { baseBatchCountOf, verifyReissuedBase } from '../../cluster/recovery/reissue.js'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type ManifestChain, newestManifestOf } from '../../proto/members/manifest.js'
import { newestRecoveryOf, type RecoveredManifest } from '../../proto/members/recovery.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { noWrites } from '../damage/old-store.js'
import { forgetFile } from '../damage/records.js'
import type { DataPaths } from '../keys/data-directory.js'
import { readPublicKey } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { openVotingKeyFiles } from '../keys/voting-keys.js'
import { deletePollsFromEpoch } from '../polls/database.js'
import { type NameStore, openNameStore } from '../store/store.js'
import { type DiscardedList, writeDiscardedList } from './discarded.js'
import { RecordFile } from './files.js'
import { RecoveryDirectory } from './recovery-directory.js'
import {
  type OnProgress,
  type StoppedNode,
  withLockedDirectory,
  withOpenStore,
  withProgress,
} from './stopped-node.js'

/** The most certificates written in one transaction. */
const transactionCertificatesMax = 5_000

/** The points at which an installation has changed the data directory. */
export type InstallStage = 'built' | 'stopped-voting' | 'replaced' | 'key-moved'

export interface InstallOptions {
  readonly paths: DataPaths
  /** The file of `recover combine`, or a later export of a node that has installed it. */
  readonly file: string
  readonly nowMs: number
  /** Throws unless the operator trusts this recovery. It is called before anything changes. */
  readonly confirm: (chain: ManifestChain, entry: RecoveredManifest, node: StoppedNode) => void
  readonly onProgress: OnProgress
  readonly onStage?: ((stage: InstallStage) => void) | undefined
}

export interface InstalledRecovery {
  readonly entry: RecoveredManifest
  /** Undefined if the recovery was installed already. */
  readonly replaced: { readonly discarded: DiscardedList; readonly oldStore: string } | undefined
  readonly role: 'voter' | 'member-without-key' | 'mirror'
}

/** @throws RecoveryError, StoreFault */
export function installRecovery(options: InstallOptions): InstalledRecovery {
  const { paths, onStage } = options
  const file = new RecordFile(options.file, ['names'])
  return withLockedDirectory(paths, () => {
    const { entry, discarded, before, after } = withOpenStore(paths, (node) => {
      const chain = file.chain(node.chain[0].manifest.federationId)
      const entry = newestRecoveryOf(chain)
      if (entry === undefined) {
        throw new RecoveryError(`${file.path} is from before any recovery. Nothing was changed.`)
      }
      const known = node.chain[entry.manifest.epoch]?.recovery
      if (known && equalBytes(known.id, entry.recovery.id))
        return { entry, before: node.chain, after: chain }
      options.confirm(chain, entry, node)
      const discarded = buildNewStore(node, { file, chain, entry }, options)
      onStage?.('built')
      return { entry, discarded, before: node.chain, after: chain }
    })
    const replaced = discarded && {
      discarded,
      oldStore: replaceStore(before, after, entry, options),
    }
    return withOpenStore(paths, ({ chain }) => {
      const directory = new RecoveryDirectory(paths, chain)
      const key = findOwnKey(paths, directory, entry)
      if (key !== undefined) renameFile(key, paths.votingKey(entry.manifest.epoch))
      fsyncDirectory(paths.directory)
      onStage?.('key-moved')
      directory.eraseEarlierHistories()
      return { entry, replaced, role: ownRole(paths, chain) }
    })
  })
}

function findOwnKey(
  paths: DataPaths,
  directory: RecoveryDirectory,
  { manifest, recovery }: RecoveredManifest,
): string | undefined {
  const member = memberIndexOf(manifest, readPublicKey(paths.nodeKey, 'node key')) ?? -1
  return directory.findKeyForRecord(recovery.id, manifest.members[member]?.votingKey)
}

function ownRole(paths: DataPaths, chain: ManifestChain): InstalledRecovery['role'] {
  const { manifest } = newestManifestOf(chain)
  const member = memberIndexOf(manifest, readPublicKey(paths.nodeKey, 'node key'))
  if (member === undefined) return 'mirror'
  const listed = manifest.members[member]?.votingKey
  const onDisk = openVotingKeyFiles(paths).publicKey(manifest.epoch)
  return listed && onDisk && equalBytes(listed, onDisk) ? 'voter' : 'member-without-key'
}

const newStorePathOf = ({ store }: DataPaths): string => `${store}.new`

function removeDatabase(path: string): void {
  for (const suffix of ['', '-wal', '-shm']) rmSync(`${path}${suffix}`, { force: true })
}

interface RecoveryFile {
  readonly file: RecordFile
  readonly chain: ManifestChain
  readonly entry: RecoveredManifest
}

/** Builds the new store, and lists the registrations of the old one that it lacks. */
function buildNewStore(node: StoppedNode, given: RecoveryFile, options: InstallOptions) {
  const { paths } = node
  const { chain, entry } = given
  const { epoch } = entry.manifest
  const member = memberIndexOf(entry.manifest, readPublicKey(paths.nodeKey, 'node key'))
  const path = newStorePathOf(paths)
  removeDatabase(path)
  const store = openNameStore(path)
  try {
    // A member that can vote must close the epoch itself, so it learns later manifests from the others.
    const canVote = findOwnKey(paths, new RecoveryDirectory(paths, node.chain), entry) !== undefined
    const manifests = canVote ? chain.slice(0, epoch + 1) : chain
    store.commit({ ...noWrites, manifests }, () => undefined)
    storeBase(store, node.store, given, options)
    const number = baseBatchCountOf(entry)
    const batchNumbers = member === undefined ? [] : [{ epoch, member, number, vote: undefined }]
    const taken = node.store.vouchers()
    const vouchers = taken.length === 0 ? undefined : { taken, firstDay: 0 }
    store.commit({ ...noWrites, batchNumbers, vouchers, settled: epoch }, () => undefined)
    const list = join(paths.directory, `discarded-${shortIdOf(entry)}.txt`)
    const discarded = writeDiscardedList(list, node.store, store)
    store.close()
    return discarded
  } catch (error) {
    store.close()
    removeDatabase(path)
    throw error
  }
}

function storeBase(
  store: NameStore,
  old: NameStore,
  { file, chain, entry }: RecoveryFile,
  { nowMs, onProgress }: InstallOptions,
): void {
  function* certificates(): Generator<Certificate> {
    for (const one of withProgress(file.entries(), onProgress)) if (!isLock(one)) yield one
  }
  const source = { label: file.path, certificates: certificates() }
  const signatures = withSignatureCache(nodeSignatures)
  let batch: TurnWrites['certificates'][number][] = []
  const flush = () => {
    store.commit({ ...noWrites, certificates: batch }, () => undefined)
    batch = []
  }
  for (const certificate of verifyReissuedBase(source, chain, entry, signatures)) {
    // Keep the time at which this node first had the registration: quarantines and the ages of names count from it.
    const { slot, id } = certificate.registration
    const known = old.certificateOf(slot)
    const isKnown = known !== undefined && equalBytes(known.certificate.registration.id, id)
    batch.push({ certificate, storedAtMs: isKnown ? known.storedAtMs : nowMs })
    if (batch.length >= transactionCertificatesMax) flush()
  }
  flush()
}

function shortIdOf({ recovery }: RecoveredManifest): string {
  return bytesToHex(recovery.id.subarray(0, 4))
}

function countCommonEpochs(one: ManifestChain, other: ManifestChain): number {
  const idAt = (epoch: number) => other[epoch]?.manifest.id ?? new Uint8Array()
  return one.filter(({ manifest }) => equalBytes(manifest.id, idAt(manifest.epoch))).length
}

/** Puts the new store in place of the closed old one, and returns the path under which that one is kept. */
function replaceStore(
  before: ManifestChain,
  after: ManifestChain,
  entry: RecoveredManifest,
  { paths, onStage }: InstallOptions,
): string {
  // SQLite removes the log when the last connection closes. A log of the old store would corrupt the new one.
  if ([paths.store, newStorePathOf(paths)].some((path) => existsSync(`${path}-wal`))) {
    throw new RecoveryError(
      `Another command, such as a backup, is reading ${paths.store}. Repeat this step when it has finished.`,
    )
  }
  // Every key on this disk belongs to the old history, even one whose epoch has the number of the new epoch.
  new RecoveryDirectory(paths, before).stopVoting(Number.POSITIVE_INFINITY)
  forgetFile(paths, basename(paths.approvals))
  rmSync(paths.approvals, { force: true })
  deletePollsFromEpoch(paths.polls, countCommonEpochs(before, after))
  onStage?.('stopped-voting')
  const oldStore = join(paths.directory, `names-before-${shortIdOf(entry)}.sqlite`)
  rmSync(oldStore, { force: true })
  linkSync(paths.store, oldStore)
  renameFile(newStorePathOf(paths), paths.store)
  fsyncDirectory(paths.directory)
  onStage?.('replaced')
  return oldStore
}
