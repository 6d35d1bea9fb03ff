/** Founds a federation of several members in one step, generating all their keys on this machine. */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { ensureFolderForPrivateFiles } from '../../client/platform/system/private-paths.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  type FederationPolicy,
  type ManifestApproval,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { storeName } from '../backup/content.js'
import { inspectFiles } from '../damage/inspect.js'
import { describeFinding } from '../damage/remedies.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { createKeyFile, type KeyKind, openKeyFile, readPublicKey } from '../keys/key-file.js'
import { openNameStore } from '../store/store.js'
import { assertMembersCount } from './members-count.js'
import { assertNeverRun, createStoreAtomically, InitialiseError } from './new-data-directory.js'

export interface FoundOptions {
  /** The data directory of each member, in the order in which the genesis lists them. */
  readonly directories: readonly string[]
  /** The multiaddrs at which each member can be dialled, in the order of `directories`. */
  readonly addresses: readonly (readonly string[])[]
  readonly policy: FederationPolicy
  /** The passphrase that encrypts all private keys. */
  readonly passphrase?: Uint8Array | undefined
}

export interface FoundingResult {
  /** Whether anything was created. False if the federation already existed in full. */
  readonly made: boolean
  readonly genesis: CertifiedManifest
}

/**
 * Creates whatever is missing: the keys, then the genesis signed by all members, then the stores. The call is
 * idempotent, and completes an interrupted founding.
 * @throws InitialiseError if the directories do not belong together, KeyFileError, or RefusedError for addresses that
 *   are invalid in a manifest
 */
export function foundFederationIfMissing(options: FoundOptions): FoundingResult {
  const { directories, addresses } = options
  assertMembersCount(directories.length)
  if (addresses.length !== directories.length) {
    throw new RangeError('Every member has its addresses')
  }
  const members = directories.map(dataPaths)
  const unfinished = members.filter(({ store }) => !existsSync(store))
  for (const paths of unfinished) assertNeverRun(paths)
  const genesis = findExistingGenesis(members)
  if (genesis === undefined)
    return { made: true, genesis: createKeysAndSignedGenesis(members, options) }
  for (const paths of members) assertListedInGenesis(paths, members.indexOf(paths), genesis)
  for (const paths of unfinished) createStoreAtomically(paths, [genesis])
  return { made: unfinished.length > 0, genesis }
}

/** Returns the genesis that these directories were founded with, or undefined if none has a store yet. */
function findExistingGenesis(members: readonly DataPaths[]): CertifiedManifest | undefined {
  let found: CertifiedManifest | undefined
  for (const paths of members) {
    const { directory } = paths
    if (!existsSync(paths.store)) continue
    const [damage] = inspectFiles(paths, { depth: 'header', only: (file) => file === storeName })
    if (damage !== undefined) throw new InitialiseError(describeFinding(paths, damage))
    const store = openNameStore(paths.store, { readonly: true })
    const [genesis] = store.manifests()
    store.close()
    if (genesis === undefined)
      throw new InitialiseError(`The database in ${directory} has no genesis.`)
    const { federationId } = genesis.manifest
    if (found !== undefined && !equalBytes(found.manifest.federationId, federationId)) {
      throw new InitialiseError(
        `The node in ${directory} belongs to a different federation than the others. Nothing was changed.`,
      )
    }
    found = genesis
  }
  return found
}

/**
 * Checks that the directory belongs to the genesis member with this index.
 * @throws InitialiseError
 */
function assertListedInGenesis(
  { directory, nodeKey }: DataPaths,
  index: number,
  { manifest }: CertifiedManifest,
): void {
  const listed = manifest.members[index]
  const isListed =
    listed !== undefined &&
    existsSync(nodeKey) &&
    equalBytes(listed.nodeKey, readPublicKey(nodeKey, 'node key'))
  if (isListed) return
  throw new InitialiseError(
    `The existing federation does not list ${directory} as member ${index}. Nothing was changed.`,
  )
}

function createKeysAndSignedGenesis(
  members: readonly DataPaths[],
  { addresses, policy, passphrase }: FoundOptions,
): CertifiedManifest {
  const keys = members.map((paths) => {
    ensureFolderForPrivateFiles(paths.directory)
    return {
      node: openOrCreateKey(paths.nodeKey, 'node key', passphrase),
      voting: openOrCreateKey(paths.votingKey(0), 'voting key', passphrase),
    }
  })
  const bytes = encodeManifest({
    epoch: 0,
    members: keys.map(({ node, voting }, i) => ({
      nodeKey: node.publicKey,
      votingKey: voting.publicKey,
      multiaddrs: addresses[i] ?? [],
    })),
    policy,
    random: randomBytes(32),
  })
  const manifest = decodeManifest(bytes)
  const approvals: ManifestApproval[] = keys.map(({ node }, i) => {
    return signManifestApproval(manifest.federationId, bytes, i, node)
  })
  const genesis = { manifest, approvals, round: 0, precommits: [] }
  for (const paths of members) createStoreAtomically(paths, [genesis])
  return genesis
}

/**
 * Opens or creates a key file. A key left by an interrupted founding is safe to reuse, because it was never published.
 */
function openOrCreateKey(path: string, kind: KeyKind, passphrase: Uint8Array | undefined): Signer {
  return existsSync(path)
    ? openKeyFile(path, kind, passphrase)
    : createKeyFile(path, kind, passphrase)
}
