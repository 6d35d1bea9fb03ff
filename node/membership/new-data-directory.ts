/**
 * Creates a data directory with keys and a store. The store begins with a genesis: either a new one, for a federation
 * of one, or that of an existing federation.
 */

import { randomBytes } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { quoteForShell } from '../../client/platform/command-line/shell-commands.js'
import { pathExists } from '../../client/platform/files/folders.js'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import { ensureFolderForPrivateFiles } from '../../client/platform/system/private-paths.js'
import type { TurnWrites } from '../../cluster/ports.js'
import {
  type CertifiedManifest,
  decodeManifest,
  describePolicyProblem,
  encodeManifest,
  type FederationPolicy,
  type ManifestChain,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { storeName } from '../backup/content.js'
import { describeFinding } from '../damage/remedies.js'
import { type DataPaths, dataPaths, hasEverRun } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import { createKeyFile } from '../keys/key-file.js'
import { openNameStore } from '../store/store.js'
import { defaultPolicy } from './default-policy.js'

export interface InitialiseOptions {
  readonly dataDirectory: string
  readonly admissionBits: number
  readonly quarantineMs: number
  /** The passphrase that encrypts the private keys. */
  readonly passphrase?: Uint8Array
}

export class InitialiseError extends Error {
  override readonly name = 'InitialiseError'
}

/**
 * Returns the default policy with the given values applied.
 * @throws InitialiseError if the result is invalid
 */
export function buildInitialPolicy(
  overrides: Pick<InitialiseOptions, 'admissionBits' | 'quarantineMs'>,
): FederationPolicy {
  const { admissionBits, quarantineMs } = overrides
  const policy = { ...defaultPolicy, admissionBits, quarantineMs }
  const fault = describePolicyProblem(policy)
  if (fault !== undefined) throw new InitialiseError(`The policy is not valid: ${fault}`)
  return policy
}

/**
 * Founds a federation of one, and returns its id.
 * @throws InitialiseError if the directory already holds a node or keys, or if the policy is invalid
 */
export function foundSingleMemberFederation(options: InitialiseOptions): Uint8Array {
  const { dataDirectory, passphrase } = options
  const policy = buildInitialPolicy(options)
  const paths = prepareNewDataDirectory(dataDirectory, 0)
  const nodeKey = createKeyFile(paths.nodeKey, 'node key', passphrase)
  const votingKey = createKeyFile(paths.votingKey(0), 'voting key', passphrase)
  const members = [
    { nodeKey: nodeKey.publicKey, votingKey: votingKey.publicKey, multiaddrs: [] as string[] },
  ]
  const bytes = encodeManifest({ epoch: 0, members, policy, random: randomBytes(32) })
  const manifest = decodeManifest(bytes)
  const approvals = [signManifestApproval(manifest.federationId, bytes, 0, nodeKey)]
  createStoreAtomically(paths, [{ manifest, approvals, round: 0, precommits: [] }])
  return manifest.federationId
}

export interface FollowOptions {
  readonly dataDirectory: string
  /** The verified chain of manifests of the federation to follow. */
  readonly chain: ManifestChain
  /** The node's role. A `member` announces voting keys and waits to be added. A `mirror` never votes. */
  readonly role: 'member' | 'mirror'
  readonly passphrase?: Uint8Array | undefined
}

/**
 * Creates a node that follows an existing federation. A member's first voting key is for the epoch after the newest one
 * in the chain.
 * @throws InitialiseError if the directory already holds a node or keys
 */
export function initialiseFollower(options: FollowOptions): {
  readonly nodeKey: Signer
  readonly votingKey: Signer | undefined
} {
  const { dataDirectory, chain, role, passphrase } = options
  const paths = prepareNewDataDirectory(dataDirectory, chain.length)
  const nodeKey = createKeyFile(paths.nodeKey, 'node key', passphrase)
  const votingKey =
    role === 'mirror'
      ? undefined
      : createKeyFile(paths.votingKey(chain.length), 'voting key', passphrase)
  if (role === 'mirror') writeDurably(paths.mirror, mirrorNote, { replace: false })
  createStoreAtomically(paths, chain)
  return { nodeKey, votingKey }
}

const mirrorNote = 'This node is a mirror: it has no voting keys and never votes.\n'

/**
 * Creates the directory if needed, and checks that a new node can be created in it. It deletes nothing.
 * @param epoch The epoch of the voting key that is about to be created.
 * @throws InitialiseError if the directory holds a node, or the leftovers of an interrupted init
 */
export function prepareNewDataDirectory(directory: string, epoch: number): DataPaths {
  ensureFolderForPrivateFiles(directory)
  const paths = dataPaths(directory)
  if (pathExists(paths.store, '--data')) {
    throw new InitialiseError(`There is already a node in ${paths.directory}. Nothing was changed.`)
  }
  assertNeverRun(paths)
  const files = [paths.nodeKey, paths.votingKey(0), paths.votingKey(epoch), paths.mirror]
  const unfinished = files.find((path) => existsSync(path))
  if (unfinished !== undefined) {
    throw new InitialiseError(
      `${unfinished} exists, but there is no node yet. Nothing was changed. If this node is a founder and waits for the ` +
        'genesis, go on with: rookery-node join GENESIS. Otherwise an init was interrupted: empty the directory, or ' +
        'choose another one, and run init again.',
    )
  }
  return paths
}

/**
 * Checks that a directory without a store has not lost it. With a new store, its node would give every name away again.
 * @throws InitialiseError
 */
export function assertNeverRun(paths: DataPaths): void {
  if (hasEverRun(paths)) throw new InitialiseError(missingNodeMessage(paths))
}

/** Returns the error message for a directory without a store, which tells the operator what to do next. */
export function missingNodeMessage(paths: DataPaths): string {
  if (hasEverRun(paths)) return describeFinding(paths, { file: storeName, state: 'missing' })
  const { directory, nodeKey } = paths
  const dataOption = `--data ${quoteForShell(directory)}`
  return existsSync(nodeKey)
    ? `${directory} has keys, but no genesis yet. When all founders have approved it, run: rookery-node join GENESIS ${dataOption}`
    : `There is no node in ${directory}. Create one: rookery-node init ${dataOption}`
}

/**
 * Creates the store with these manifests, and renames it into place atomically. Call this last, because a directory
 * counts as a node's once it has a store.
 */
export function createStoreAtomically(
  paths: DataPaths,
  manifests: readonly CertifiedManifest[],
  writes?: TurnWrites,
): void {
  const temporary = `${paths.store}.new`
  // Remove the leftovers of an interrupted attempt.
  for (const suffix of ['', '-wal', '-shm']) rmSync(`${temporary}${suffix}`, { force: true })
  const store = openNameStore(temporary)
  try {
    for (const one of manifests) store.addManifest(one)
    if (writes !== undefined) store.commit(writes, () => undefined)
  } finally {
    store.close()
  }
  renameFile(temporary, paths.store)
  fsyncDirectory(paths.directory)
}
