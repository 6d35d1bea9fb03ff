/** Opens the keys and databases of a data directory, and checks that they belong together. */
import { existsSync } from 'node:fs'
import { pathExists } from '../client/platform/files/folders.js'
import { acquireExclusiveFileLock } from '../client/platform/sqlite/file-lock.js'
import type { OrderStore } from '../cluster/orders/order-book.js'
import type { NymNodeList } from '../proto/members/nym-node-list.js'
import type { Signer } from '../proto/signatures/signatures.js'
import { readAddresses, type SavedAddresses } from './addresses/saved-addresses.js'
import { openBlobDatabase } from './blobs/database.js'
import { FileWatch } from './damage/file-watch.js'
import { createLastVoteWriter, isMarkedIncomplete } from './damage/sole-member.js'
import type { DataPaths } from './keys/data-directory.js'
import { openKeyFileWithSeed } from './keys/key-file.js'
import { nodeSignatures } from './keys/signatures.js'
import { openVotingKeyFiles, type VotingKeyFiles } from './keys/voting-keys.js'
import { type MailboxDatabase, openMailboxDatabase } from './mailboxes/database.js'
import {
  assertKeysMatchChain,
  type Federation,
  FederationError,
  federationFromVerifiedManifests,
} from './membership/federation.js'
import { missingNodeMessage } from './membership/new-data-directory.js'
import { OperatorApprovals } from './membership/operator-approvals.js'
import { readNymNodeLists } from './nym-api/nym-node-lists-file.js'
import { openReplyKey } from './nymchat/reply-key.js'
import { openOrderStore } from './orders/order-store.js'
import { openPushDatabase } from './push/database.js'
import { openPushKey, type PushKey } from './push/push-key.js'
import type { ShutdownSequence } from './shutdown.js'
import { type NameStore, openNameStore } from './store/store.js'

export interface NodeStores {
  readonly store: NameStore
  readonly files: FileWatch
  /** Updates `last-vote.json` if this node is the only member. */
  readonly recordLastVote: () => void
  /** The database of messages. It is created if missing, as in the directory of an earlier version. */
  readonly mailboxDatabase: MailboxDatabase
  /** The database of the blob store. It is created if missing. */
  readonly blobDatabase: MailboxDatabase
  /** The database of push addresses and push tokens. It is created if missing. */
  readonly pushDatabase: MailboxDatabase
  readonly orderStore: OrderStore
  readonly federation: Federation
  readonly votingKeys: VotingKeyFiles
  readonly approvals: OperatorApprovals
  /** The key that signs replies to nymCHAT clients. */
  readonly nymchatKey: Signer
  /** The key for Web Push. Undefined if this node sends no push notifications. */
  readonly pushKey: PushKey | undefined
  /** The secret seed of the node key, which is also the node's identity in the overlay. */
  readonly nodeSeed: Uint8Array
  /** Whether the node is a permanent mirror. */
  readonly isMirror: boolean
  /** The node's saved mixnet addresses. */
  readonly addresses: SavedAddresses
  /** The members' lists of nodes for the federation's own mixnet. */
  readonly nymNodeLists: readonly NymNodeList[]
}

export interface OpenStoresOptions {
  readonly passphrase?: Uint8Array | undefined
  readonly cachedNamesMax: number
  /** Whether this node sends push notifications. */
  readonly sendsPush?: boolean
  /** Called with the number of messages before those of an earlier version are migrated, which may take seconds. */
  readonly onTakeover?: (messages: number) => void
  /** Called for each file without which the node starts, and for a failed backup. */
  readonly onWarning?: (message: string) => void
}

/**
 * Locks a data directory and opens everything in it.
 * @param shutdown Receives the steps that close the databases and release the lock.
 * @throws LockedError, StoreFault, KeyFileError, FederationError, RefusedError (a broken manifest chain), CarrierError
 *   (a damaged list of mixnet addresses)
 */
export function lockDirectoryAndOpenStores(
  paths: DataPaths,
  options: OpenStoresOptions,
  shutdown: ShutdownSequence,
): NodeStores {
  if (!pathExists(paths.store, '--data')) {
    throw new FederationError(missingNodeMessage(paths))
  }
  const lock = acquireExclusiveFileLock(paths.lock)
  shutdown.add(() => lock.release())
  const { passphrase, cachedNamesMax, onTakeover, sendsPush = false } = options
  const { signer: nodeKey, seed } = openKeyFileWithSeed(paths.nodeKey, 'node key', passphrase)
  const files = new FileWatch(paths, nodeKey.publicKey)
  for (const warning of files.warnings) options.onWarning?.(warning)
  const addresses = readAddresses(paths)
  const nymNodeLists = readNymNodeLists(paths.nymNodes)
  const approvals = new OperatorApprovals(paths.approvals)
  const store = openNameStore(paths.store, { nodeKey: nodeKey.publicKey, cachedNamesMax })
  shutdown.add(() => store.close())
  const federation = federationFromVerifiedManifests(store.manifests(), nodeKey, nodeSignatures)
  const votingKeys = openVotingKeyFiles(paths, passphrase)
  const hasGivenUpVote = isMarkedIncomplete(paths.store)
  assertKeysMatchChain(federation, votingKeys, { hasGivenUpVote })
  const writeLastVote = createLastVoteWriter(paths, store, nodeKey.publicKey)
  const recordLastVote = () => {
    if (!files.areNamesDamaged && !hasGivenUpVote) writeLastVote()
  }
  recordLastVote()
  const mailboxDatabase = openMailboxDatabase(paths.mailboxes, onTakeover)
  shutdown.add(() => mailboxDatabase.close())
  const blobDatabase = openBlobDatabase(paths.shelf)
  shutdown.add(() => blobDatabase.close())
  const pushDatabase = openPushDatabase(paths.rings)
  shutdown.add(() => pushDatabase.close())
  const orderStore = openOrderStore(paths.orders)
  shutdown.add(() => orderStore.close())
  const isMirror = existsSync(paths.mirror)
  const nymchatKey = openReplyKey(paths, passphrase)
  const pushKey = sendsPush ? openPushKey(paths, passphrase) : undefined
  return {
    store,
    files,
    recordLastVote,
    mailboxDatabase,
    blobDatabase,
    pushDatabase,
    orderStore,
    federation,
    votingKeys,
    approvals,
    nymchatKey,
    pushKey,
    nodeSeed: seed,
    isMirror,
    addresses,
    nymNodeLists,
  }
}
