/** Prepares the server before every start: checks the settings, and creates the node if there is none. */
import { accessSync, constants, existsSync, statSync } from 'node:fs'
import type { Environment } from '../../client/platform/files/environment.js'
import {
  formatRecoverySummary,
  isFingerprintOf,
  summariseRecovery,
} from '../../node/cli/confirm-recovery.js'
import { parseTransportOptions } from '../../node/cli/mixnet-options.js'
import { withReadOnlyStore } from '../../node/cli/node-directory.js'
import { optionNames } from '../../node/cli/option-specs.js'
import {
  type CliOptions,
  environmentVariableOfOption,
  parseCliOptions,
  UsageError,
} from '../../node/cli/options.js'
import { parseOverlayOptions } from '../../node/cli/overlay-options.js'
import { parsePushOptions } from '../../node/cli/push-options.js'
import { nodeSettingsFromOptions } from '../../node/cli/start.js'
import { describeDamage } from '../../node/damage/remedies.js'
import { type DataPaths, dataPaths } from '../../node/keys/data-directory.js'
import { isKeyFileUnencrypted, KeyFileError, openKeyFile } from '../../node/keys/key-file.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { verifyStoredChain } from '../../node/membership/federation.js'
import { GenesisFileError, readGenesisFile } from '../../node/membership/genesis-file.js'
import {
  assertNeverRun,
  foundSingleMemberFederation,
  initialiseFollower,
} from '../../node/membership/new-data-directory.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import { listBackups } from './backups.js'
import { saveSecrets } from './secrets.js'
import { readServerSettings, type ServerFolders, type ServerSettings } from './settings.js'

/** The federation that the settings tell the node to join. */
interface Joining {
  readonly chain: ManifestChain
  readonly role: 'member' | 'mirror'
}

/**
 * Creates the node on the first start. On later starts it only checks that the settings still fit the node.
 * @returns The lines to show to the operator.
 * @throws UsageError for a wrong setting, in which case nothing was changed
 */
export function setUpServer(environment: Environment, folders: ServerFolders): string[] {
  const settings = readServerSettings(environment)
  const options = readNodeOptions(environment)
  const joining = readFederationToJoin(settings, folders)
  assertBackupFolderWritable(folders)
  const paths = dataPaths(folders.data)
  const isNew = !existsSync(paths.store)
  const passphrase = Buffer.from(settings.passphrase.normalize('NFC'))
  if (isNew) {
    assertNeverRun(paths)
    assertNoNodeToRestore(folders)
    assertRecoveryConfirmed(joining?.chain, options.text('recovery'))
    createNode(folders.data, passphrase, joining, options)
  } else {
    const only = (file: string) => file === 'node.key' || file === 'names.sqlite'
    const damage = describeDamage(paths, { depth: 'header', passphrase, only })
    if (damage.length > 0) throw new Error(damage.join('\n'))
    assertPassphraseOpensKeys(paths, passphrase)
    if (joining !== undefined) assertHasJoined(paths, joining)
  }
  saveSecrets(folders, settings.passphrase)
  return [
    `${isNew ? 'Created a' : 'Found the'} node of federation ${federationIdOf(paths)}.`,
    `The chat page will be at https://${settings.domain}/ once the node has connected to the mixnet.`,
    ...(isKeyFileUnencrypted(paths.nodeKey, 'node key')
      ? ['Warning: this node was created without a passphrase, so its node key is not encrypted.']
      : []),
  ]
}

/**
 * Saves the passphrase for a restore.
 * @throws UsageError for a wrong setting, or if there is a node, whose passphrase must stay as it is
 */
export function prepareRestore(environment: Environment, folders: ServerFolders): void {
  const { passphrase } = readServerSettings(environment)
  if (existsSync(dataPaths(folders.data).store)) {
    throw new UsageError(
      'This server already has a node. A backup is restored only where there is none.',
    )
  }
  assertNeverRun(dataPaths(folders.data))
  saveSecrets(folders, passphrase)
}

/** Checks the node's own settings as `start` does, which would otherwise fail again after every restart. */
function readNodeOptions(environment: Environment): CliOptions {
  try {
    const options = parseCliOptions({}, environment)
    if (parseTransportOptions(options).kind === 'nym-client') {
      throw new UsageError('--mixnet must be nym or local: this server runs no nym-client.')
    }
    parseOverlayOptions(options)
    parsePushOptions(options)
    nodeSettingsFromOptions(options)
    return options
  } catch (cause) {
    if (!(cause instanceof UsageError)) throw cause
    throw new UsageError(withVariablesForOptions(cause.message), { cause })
  }
}

/** Replaces options such as `--peer` in a message by the variables that the settings file uses for them. */
function withVariablesForOptions(message: string): string {
  return message.replace(/--([a-z-]+)/g, (option, name) =>
    optionNames.includes(name) ? environmentVariableOfOption(name) : option,
  )
}

function readFederationToJoin(
  { joinAs }: ServerSettings,
  { genesis }: ServerFolders,
): Joining | undefined {
  if (joinAs === undefined) return undefined
  if (!statSync(genesis, { throwIfNoEntry: false })?.isFile()) {
    throw new UsageError('ROOKERY_GENESIS_FILE must be the path of a file.')
  }
  try {
    return { chain: readGenesisFile(genesis, nodeSignatures), role: joinAs }
  } catch (cause) {
    if (!(cause instanceof GenesisFileError)) throw cause
    throw new UsageError(`ROOKERY_GENESIS_FILE: ${cause.message}`, { cause })
  }
}

/** Checks the fingerprint as `rookery-node init` does, because anybody can add a recovery to a genesis file. */
function assertRecoveryConfirmed(
  chain: ManifestChain | undefined,
  given: string | undefined,
): void {
  const entry = chain && newestRecoveryOf(chain)
  if (chain === undefined || entry === undefined) {
    if (given === undefined) return
    throw new UsageError(
      'ROOKERY_NODE_RECOVERY needs a ROOKERY_GENESIS_FILE from after the recovery. Ask a member for one.',
    )
  }
  const summary = summariseRecovery(chain, entry)
  if (isFingerprintOf(summary, given)) return
  const problem =
    given === undefined
      ? 'ROOKERY_GENESIS_FILE contains a recovery. Ask the operators for its fingerprint, by another channel than the file, and set ROOKERY_NODE_RECOVERY to it.'
      : 'ROOKERY_GENESIS_FILE has another fingerprint than ROOKERY_NODE_RECOVERY. Do not use it before you know why.'
  throw new UsageError([problem, ...formatRecoverySummary(summary)].join('\n'))
}

function assertBackupFolderWritable({ backups }: ServerFolders): void {
  try {
    accessSync(backups, constants.R_OK | constants.W_OK | constants.X_OK)
  } catch (cause) {
    throw new UsageError(
      'ROOKERY_BACKUP_FOLDER must be writable for user id 1000. Choose a new folder, or run: sudo chown -R 1000 FOLDER',
      { cause },
    )
  }
}

/** Keeps a server that has lost its data from publishing a new federation under the old domain. */
function assertNoNodeToRestore({ backups }: ServerFolders): void {
  const [newest] = listBackups(backups)
  if (newest === undefined) return
  throw new UsageError(
    'There is no node, but ROOKERY_BACKUP_FOLDER has backups of one. To create a new node, move them away. ' +
      `To restore the newest, run: docker compose run --rm setup restore /backups/${newest.name}`,
  )
}

function createNode(
  dataDirectory: string,
  passphrase: Uint8Array,
  joining: Joining | undefined,
  options: CliOptions,
): void {
  if (joining !== undefined) {
    initialiseFollower({ dataDirectory, passphrase, ...joining })
    return
  }
  foundSingleMemberFederation({
    dataDirectory,
    passphrase,
    admissionBits: options.get('admission-bits'),
    quarantineMs: options.get('quarantine-days') * dayMs,
  })
}

function assertPassphraseOpensKeys({ nodeKey }: DataPaths, passphrase: Uint8Array): void {
  if (isKeyFileUnencrypted(nodeKey, 'node key')) return
  try {
    openKeyFile(nodeKey, 'node key', passphrase)
  } catch (cause) {
    if (!(cause instanceof KeyFileError)) throw cause
    throw new UsageError(
      "ROOKERY_PASSPHRASE does not open the node's keys. Set the passphrase with which the node was created: it cannot be changed.",
      { cause },
    )
  }
}

function assertHasJoined(paths: DataPaths, { chain, role }: Joining): void {
  const own = federationIdOf(paths)
  if (own !== bytesToHex(chain[0].manifest.federationId)) {
    throw new UsageError(
      `ROOKERY_GENESIS_FILE names another federation than this node's, ${own}. A node cannot change its federation.`,
    )
  }
  const ownRole = existsSync(paths.mirror) ? 'mirror' : 'member'
  if (ownRole !== role) {
    throw new UsageError(`ROOKERY_JOIN_AS must be ${ownRole}, as when this node was created.`)
  }
}

function federationIdOf(paths: DataPaths): string {
  const manifests = withReadOnlyStore(paths, (store) => store.manifests())
  return bytesToHex(verifyStoredChain(manifests, nodeSignatures)[0].manifest.federationId)
}
