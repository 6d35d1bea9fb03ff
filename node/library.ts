/**
 * The entry point `rookery/node`, which runs a discovery node inside a program. The `rookery-node` command runs the
 * same node.
 */
import { existsSync } from 'node:fs'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
} from '../client/mixnet/open-carrier.js'
import { CarrierError } from '../client/mixnet/transport.js'
import { openOverlay } from '../cluster/overlay/open-overlay.js'
import {
  callback,
  count,
  listValidator,
  number,
  object,
  oneOfValidator,
  optionsObjectValidator as optionsOf,
  text,
} from '../proto/basics/input-validators.js'
import { createMixnetAccess } from './cli/mixnet-options.js'
import { dataPaths } from './keys/data-directory.js'
import { type LogLevel, logLevels } from './log-levels.js'
import { createLoggers } from './loggers.js'
import { defaultPolicy } from './membership/default-policy.js'
import { foundSingleMemberFederation } from './membership/new-data-directory.js'
import { transportNames } from './mixnet/node-transport.js'
import { usableSocketPath } from './operator/protocol.js'
import { expectTcpMultiaddr } from './peers/multiaddrs.js'
import { nodeOfMultiaddr } from './peers/peer-address.js'
import { defaultSettings, type NodeSettings } from './settings.js'
import { type RunningNode, startNode } from './start-node.js'

export type { CarrierConfiguration } from '../client/mixnet/open-carrier.js'
export type { FilesStatus } from './damage/file-watch.js'
export type { BackupRecord } from './damage/records.js'
export type { LogLevel } from './log-levels.js'
export type { NodeSettings } from './settings.js'
export type { NodeStatus } from './status/status.js'

/** The options of `openNode`: where the node stores its data, and how clients and other nodes reach it. */
export interface DiscoveryNodeOptions {
  /**
   * The node's data directory, like `--data` of the command. Only one process can use it at a time. If it holds no node
   * yet, a new federation with this node as its only member is created. To be a member or mirror of another federation,
   * create the directory with `rookery-node init`.
   */
  readonly data: string
  /** The mixnet to connect to. The default is the public Nym network. */
  readonly mixnet?: CarrierConfiguration
  /** The mixnet client, like `--transport`. The default is `responder`, or `sdk` if `mixnet` asks for cover traffic, which only the SDK sends. */
  readonly transport?: 'sdk' | 'responder'
  /** The passphrase that encrypts the private keys in the data directory. */
  readonly passphrase?: string
  /**
   * The policy of the new federation, if this call creates one. Later, the policy changes only through a proposal that
   * the members approve.
   */
  readonly founding?: {
    /** The proof of work for a new name, from 0 to 40 bits. The default is 18, which takes a few tenths of a second. */
    readonly admissionBits?: number
    /** How long a retired name is reserved before others can register it. The default is 30 days. */
    readonly quarantineMs?: number
  }
  /**
   * The multiaddrs on which to listen for other nodes, for instance `/ip4/0.0.0.0/tcp/7470`. A federation of one needs
   * none.
   */
  readonly listen?: readonly string[]
  /** The multiaddrs that other nodes should dial, if they differ from `listen`. */
  readonly announce?: readonly string[]
  /** The nodes to dial in addition to the members, as `/ip4/…/tcp/…/p2p/…`. */
  readonly peers?: readonly string[]
  /** Overrides for the default settings in node/settings.ts. */
  readonly settings?: Partial<NodeSettings>
  /** Receives each line of the log, as JSON. Without it, nothing is logged. */
  readonly onLog?: (line: string) => void
  /** The log level. The default is `info`. */
  readonly logLevel?: LogLevel
}

/** A running node. */
export interface DiscoveryNode
  extends Pick<RunningNode, 'address' | 'invite' | 'multiaddrs' | 'faulted' | 'status' | 'close'> {
  [Symbol.asyncDispose](): Promise<void>
}

const settingKinds = Object.entries(defaultSettings).map(([name, value]) => {
  return [name, typeof value === 'number' ? number : object] as const
})

const optionKinds = optionsOf({
  data: text,
  mixnet: object,
  transport: oneOfValidator(transportNames),
  passphrase: text,
  founding: optionsOf({ admissionBits: count, quarantineMs: count }),
  listen: listValidator(text),
  announce: listValidator(text),
  peers: listValidator(text),
  settings: optionsOf(Object.fromEntries(settingKinds)),
  onLog: callback,
  logLevel: oneOfValidator(logLevels),
})

/**
 * Starts a node, and resolves when clients can reach it. If no message gets through the mixnet, it resolves after half
 * a minute anyway, and `status().mixnetReason` gives the reason.
 * @throws InputError (an invalid option), CarrierError `configuration` (invalid mixnet options), InitialiseError,
 *   KeyFileError (a wrong passphrase), LockedError (the node runs in another process), MultiaddrError, OperatorError
 *   (the path of the data directory is too long)
 */
export async function openNode(given: DiscoveryNodeOptions): Promise<DiscoveryNode> {
  const options = optionKinds.take(given, 'openNode()') as DiscoveryNodeOptions
  const { data: dataDirectory, mixnet = { kind: 'nym' }, founding, settings } = options ?? {}
  text.take(dataDirectory, "The option 'data' of openNode()")
  checkCarrierConfiguration(mixnet)
  if (mixnet.kind === 'nym-client' && options.transport !== undefined)
    throw new CarrierError('configuration', 'the option transport does not work with a nym-client')
  const overlay = {
    open: openOverlay,
    listen: options.listen?.map(expectTcpMultiaddr),
    announce: options.announce?.map(expectTcpMultiaddr),
    peers: options.peers?.map(nodeOfMultiaddr),
    faultInjection: false,
  }
  const passphrase =
    options.passphrase === undefined ? undefined : Buffer.from(options.passphrase.normalize('NFC'))
  const { store, operatorSocket } = dataPaths(dataDirectory)
  usableSocketPath(operatorSocket)
  if (!existsSync(store)) {
    foundSingleMemberFederation({
      dataDirectory,
      ...defaultPolicy,
      ...founding,
      ...(passphrase && { passphrase }),
    })
  }
  const { onLog, logLevel = 'info' } = options
  const node = await startNode({
    dataDirectory,
    passphrase,
    overlay,
    clock: Date.now,
    // As in the command, cover traffic is off by default: a node's address is public, so it would hide nothing.
    ...createMixnetAccess(
      mixnet.kind === 'nym-client' ? mixnet : { coverTraffic: false, ...mixnet },
      options.transport,
    ),
    settings: { ...defaultSettings, ...settings },
    loggers: createLoggers(onLog ? logLevel : 'silent', {
      write: (line) => onLog?.(line.trimEnd()),
    }),
  })
  return {
    get address() {
      return node.address
    },
    get invite() {
      return node.invite
    },
    multiaddrs: node.multiaddrs,
    faulted: node.faulted,
    status: () => node.status(),
    close: () => node.close(),
    [Symbol.asyncDispose]: () => node.close(),
  }
}
