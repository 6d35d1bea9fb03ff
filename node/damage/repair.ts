/**
 * Replaces one file of a stopped node with that of a backup, or lets the node go on without it. The replacement is
 * prepared and checked before anything changes.
 */
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { acquireExclusiveFileLock } from '../../client/platform/sqlite/file-lock.js'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type BackupMetadata, storeName } from '../backup/content.js'
import { type BackupSource, extractBackup } from '../backup/restore-backup.js'
import { invalidateUsedState } from '../backup/used-state.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { readPublicKey } from '../keys/key-file.js'
import { openVotingKeyFiles } from '../keys/voting-keys.js'
import { fileKindOf } from './files.js'
import { epochAsSoleMember, inspectFiles, knownNodeKey } from './inspect.js'
import { tryReadChain } from './old-store.js'
import { rebuildNames } from './rebuild-names.js'
import { forgetFile } from './records.js'
import { longerChain } from './refill.js'
import { describeFinding } from './remedies.js'
import { eraseAllVotingKeys, RepairError, setAside } from './set-aside.js'
import { isMarkedIncomplete, isSoleMember, markIncomplete } from './sole-member.js'

export interface RepairOptions {
  readonly paths: DataPaths
  /** A name for which `fileKindOf` has an entry. */
  readonly file: string
  readonly backup: BackupSource | undefined
  readonly passphrase: Uint8Array | undefined
  /** The operator's consent to give up the only member's vote if some of its names cannot be found. */
  readonly withoutVote: boolean
}

export interface Repaired {
  /** The folder with the old file, if it was kept. */
  readonly keptIn: string | undefined
  /** The result for the operator. */
  readonly outcome: string
  readonly nextStep?: 'recover'
}

const refusal = (reason: string) => new RepairError(`Nothing was changed. ${reason}`)

/** @throws RepairError, BackupError, LockedError */
export async function repairFile(options: RepairOptions): Promise<Repaired> {
  const { paths, file, backup } = options
  const lock = acquireExclusiveFileLock(paths.lock)
  const staged = dataPaths(join(paths.directory, 'restoring'))
  try {
    rmSync(staged.directory, { recursive: true, force: true })
    const metadata = backup && (await extractBackup(backup, staged.directory))
    mkdirSync(staged.directory, { recursive: true, mode: 0o700 })
    if (file === storeName) return repairNames(options, staged)
    return metadata === undefined
      ? discardFile(options, staged)
      : takeFromBackup(options, staged, metadata)
  } finally {
    rmSync(staged.directory, { recursive: true, force: true })
    lock.release()
  }
}

function inspectOne(paths: DataPaths, file: string, passphrase?: Uint8Array) {
  return inspectFiles(paths, { depth: 'content', passphrase, only: (name) => name === file })[0]
}

function discardFile({ paths, file, passphrase }: RepairOptions, staged: DataPaths): Repaired {
  const { key, loss } = fileKindOf(file) ?? {}
  if (key === 'node key') throw refusal('Only a backup has the node key. Add --backup FILE.')
  if (inspectOne(paths, file, passphrase) === undefined) {
    const hint =
      key !== undefined && passphrase === undefined
        ? ' If it is encrypted, add --passphrase-file.'
        : ''
    throw refusal(`No damage was found in ${join(paths.directory, file)}.${hint}`)
  }
  invalidateUsedState(staged, file)
  const keptIn = replaceWithStaged(paths, staged, file)
  if (loss !== undefined)
    return { keptIn, outcome: `The node goes on without the old ${file}: ${loss}.` }
  if (file === `voting-${epochAsSoleMember(paths)}.key`)
    return { keptIn, outcome: `Erased ${file}.`, nextStep: 'recover' }
  return {
    keptIn,
    outcome: `Erased ${file}. If status shows that the member cannot vote, run rookery-node propose renew.`,
  }
}

function takeFromBackup(
  options: RepairOptions,
  staged: DataPaths,
  metadata: BackupMetadata,
): Repaired {
  const { paths, file, passphrase } = options
  const nodeKey = knownNodeKey(paths)
  const federationId = tryReadChain(paths.store)?.[0].manifest.federationId
  if (
    (nodeKey && bytesToHex(nodeKey) !== metadata.nodeKey) ||
    (federationId && bytesToHex(federationId) !== metadata.federationId)
  ) {
    throw refusal('The backup is of another node.')
  }
  if (!existsSync(join(staged.directory, file)))
    throw refusal(`The backup has no ${file}. Use a newer one, or leave out --backup.`)
  if (inspectOne(staged, file, passphrase))
    throw refusal(`${file} is damaged in the backup too. Use an earlier one.`)
  if (fileKindOf(file)?.key === 'voting key') assertMayVoteAgain(paths, file)
  invalidateUsedState(staged, file)
  const outcome = `Restored ${file} as of ${new Date(metadata.madeAtMs).toISOString()}.`
  return { keptIn: replaceWithStaged(paths, staged, file), outcome }
}

/** A voting key may return only beside a database that has every vote that the key has signed. */
function assertMayVoteAgain(paths: DataPaths, file: string): void {
  const damage = inspectOne(paths, storeName)
  if (damage !== undefined) throw refusal(describeFinding(paths, damage))
  const epoch = epochAsSoleMember(paths)
  if (
    epoch === undefined ||
    hasLeftEpoch(paths, epoch) ||
    file !== basename(paths.votingKey(epoch))
  )
    throw refusal(`${file} is not the key of the current epoch.`)
  const isGivenUp = !existsSync(paths.votingKey(epoch)) && inspectOne(paths, file) === undefined
  if (isGivenUp || isMarkedIncomplete(paths.store)) {
    throw refusal(
      'This node has given up its vote, and could give names away twice with the old key. Use rookery-node recover.',
    )
  }
}

/** A node creates the key of the epoch after next only once it has left this epoch. */
function hasLeftEpoch(paths: DataPaths, epoch: number): boolean {
  return openVotingKeyFiles(paths)
    .epochs()
    .some((one) => one > epoch + 1)
}

/** Any node of the federation may have made the backup, because every certificate in it is verified. */
function repairNames({ paths, withoutVote }: RepairOptions, backup: DataPaths): Repaired {
  const chain = longerChain(tryReadChain(paths.store), tryReadChain(backup.store))
  if (chain === undefined)
    throw refusal(
      `The list of members cannot be read from ${paths.store}. Add --backup with an intact backup.`,
    )
  if (!isSoleMember(chain, readPublicKey(paths.nodeKey, 'node key'))) {
    throw refusal(
      'This node is not the only member. Copy the names from the others: rookery-node refill',
    )
  }
  const target = dataPaths(join(backup.directory, 'rebuilt'))
  mkdirSync(target.directory)
  const doubt =
    rebuildNames({ paths, backup, target }, chain) ??
    (hasLeftEpoch(paths, chain.length - 1) ? 'The backup is from an earlier epoch.' : undefined)
  if (doubt === undefined) {
    return {
      keptIn: replaceWithStaged(paths, target, storeName),
      outcome: 'Found every registration, so the node keeps its vote.',
    }
  }
  if (!withoutVote) {
    throw refusal(
      `${doubt} Try --backup with a newer backup, or with one of a mirror. If other members have joined, use rookery-node refill. ` +
        'Otherwise add --without-vote: the node then serves the names that were found, and gives none away.',
    )
  }
  markIncomplete(target.store)
  eraseAllVotingKeys(paths)
  return {
    keptIn: replaceWithStaged(paths, target, storeName),
    outcome: doubt,
    nextStep: 'recover',
  }
}

/** Sets the old file aside, and moves the staged one, if there is any, into its place. */
function replaceWithStaged(paths: DataPaths, staged: DataPaths, file: string): string | undefined {
  const [from, to] = [join(staged.directory, file), join(paths.directory, file)]
  // No copy of a voting key may outlive its epoch.
  if (fileKindOf(file)?.key === 'voting key') rmSync(to, { force: true })
  const keptIn = setAside(paths, file)
  if (existsSync(from)) renameFile(from, to)
  fsyncDirectory(paths.directory)
  forgetFile(paths, file)
  return keptIn
}
