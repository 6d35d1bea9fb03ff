/** Opens the keys and databases of a data directory, and checks that they belong together. */
import { existsSync } from 'node:fs'
import { isThere } from '../client/platform/files/folders.js'
import type { NymNodeList } from '../proto/members/nym-node-list.js'
import type { Signer } from '../proto/signatures/signatures.js'
import { type KeptAddresses, readAddresses } from './addresses/kept-addresses.js'
import { openShelfDatabase } from './blobs/database.js'
import type { DataPaths } from './keys/data-directory.js'
import { openKeyFileWithSeed } from './keys/key-file.js'
import { nodeSignatures } from './keys/signatures.js'
import { type VotingKeyFiles, votingKeyFiles } from './keys/voting-keys.js'
import { type MailboxDatabase, openMailboxDatabase } from './mailboxes/database.js'
import {
  expectOwnKeys,
  type Federation,
  FederationError,
  openFederation,
} from './membership/federation.js'
import { noNodeSentence } from './membership/new-data-directory.js'
import { readNymNodeLists } from './nym-api/kept-lists.js'
import { openReplyKey } from './nymchat/reply-key.js'
import { openRingDatabase } from './push/database.js'
import { openPushKey, type PushKey } from './push/push-key.js'
import type { Shutdown } from './shutdown.js'
import { takeLock } from './store/lock.js'
import { openStore, type Store } from './store/store.js'

export interface Data {
  readonly store: Store
  /** The database of messages. It is created if missing, as in the directory of an earlier version. */
  readonly mailboxDatabase: MailboxDatabase
  /** The database of the blob store. It is created if missing. */
  readonly shelfDatabase: MailboxDatabase
  /** The database of push addresses and push tokens. It is created if missing. */
  readonly ringDatabase: MailboxDatabase
  readonly federation: Federation
  readonly votingKeys: VotingKeyFiles
  /** The key that signs replies to nymCHAT clients. */
  readonly nymchatKey: Signer
  /** The key for Web Push. Undefined if this node sends no push notifications. */
  readonly pushKey: PushKey | undefined
  /** The secret seed of the node key, which is also the node's identity in the overlay. */
  readonly nodeSeed: Uint8Array
  /** Whether the node is a permanent mirror. */
  readonly isMirror: boolean
  /** The node's saved mixnet addresses. */
  readonly addresses: KeptAddresses
  /** The members' lists of nodes for the federation's own mixnet. */
  readonly nymNodeLists: readonly NymNodeList[]
}

export interface DataOptions {
  readonly passphrase?: Uint8Array | undefined
  readonly cachedNamesMax: number
  /** Whether this node sends push notifications. */
  readonly isRinging?: boolean
  /** Called with the number of messages before those of an earlier version are migrated, which may take seconds. */
  readonly onTakeover?: (messages: number) => void
}

/**
 * Locks a data directory and opens everything in it.
 * @param shutdown Receives the steps that close the databases and release the lock.
 * @throws LockedError, StoreFault, KeyFileError, FederationError, RefusedError (a broken manifest chain), CarrierError
 *   (a damaged list of mixnet addresses)
 */
export function openData(paths: DataPaths, options: DataOptions, closing: Shutdown): Data {
  if (!isThere(paths.store, '--data')) {
    throw new FederationError(noNodeSentence(paths))
  }
  const lock = takeLock(paths.lock)
  closing.add(() => lock.release())
  const addresses = readAddresses(paths)
  const nymNodeLists = readNymNodeLists(paths.nymNodes)
  const { passphrase, cachedNamesMax, onTakeover, isRinging = false } = options
  const { signer: nodeKey, seed } = openKeyFileWithSeed(paths.nodeKey, 'node key', passphrase)
  const store = openStore(paths.store, { nodeKey: nodeKey.publicKey, cachedNamesMax })
  closing.add(() => store.close())
  const federation = openFederation(store.manifests(), nodeKey, nodeSignatures)
  const votingKeys = votingKeyFiles(paths, passphrase)
  expectOwnKeys(federation, votingKeys)
  const mailboxDatabase = openMailboxDatabase(paths.mailboxes, onTakeover)
  closing.add(() => mailboxDatabase.close())
  const shelfDatabase = openShelfDatabase(paths.shelf)
  closing.add(() => shelfDatabase.close())
  const ringDatabase = openRingDatabase(paths.rings)
  closing.add(() => ringDatabase.close())
  const isMirror = existsSync(paths.mirror)
  const nymchatKey = openReplyKey(paths, passphrase)
  const pushKey = isRinging ? openPushKey(paths, passphrase) : undefined
  return {
    store,
    mailboxDatabase,
    shelfDatabase,
    ringDatabase,
    federation,
    votingKeys,
    nymchatKey,
    pushKey,
    nodeSeed: seed,
    isMirror,
    addresses,
    nymNodeLists,
  }
}
