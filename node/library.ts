/** The entry `rookery/node`: runs a discovery node inside a program. `rookery-node` is the same as a command. */
import { existsSync } from 'node:fs'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
} from '../client/mixnet/open-carrier.js'
import { openOverlay } from '../cluster/overlay/open-overlay.js'
import {
  callback,
  count,
  listOf,
  number,
  object,
  oneOf,
  options as optionsOf,
  text,
} from '../proto/basics/input-kinds.js'
import { mixnetOf } from './cli/mixnet.js'
import { type RunningNode, startNode } from './compose.js'
import { dataPaths } from './keys/data-directory.js'
import { type LogLevel, logLevels } from './log-levels.js'
import { createLoggers } from './loggers.js'
import { defaultPolicy } from './membership/default-policy.js'
import { initialise } from './membership/new-data-directory.js'
import { usableSocketPath } from './operator/protocol.js'
import { expectTcpMultiaddr } from './peers/multiaddrs.js'
import { nodeOfMultiaddr } from './peers/peer-address.js'
import { defaultSettings, type NodeSettings } from './settings.js'

export type { CarrierConfiguration } from '../client/mixnet/open-carrier.js'
export type { LogLevel } from './log-levels.js'
export type { NodeSettings } from './settings.js'
export type { NodeStatus } from './status/status.js'

/** Where a node keeps what it knows, and how others reach it. */
export interface DiscoveryNodeOptions {
  /**
   * The node's folder, `--data` of the command, for one process at a time. Where there is no node yet, one is made that is a
   * federation of its own. For a member or a mirror of another one make the folder with `rookery-node init`.
   */
  readonly data: string
  /** The way into the mixnet: the public Nym network when absent. */
  readonly mixnet?: CarrierConfiguration
  /** Protects the private keys in the folder. */
  readonly passphrase?: string
  /** Of a federation that is made now; it cannot be changed alone later. */
  readonly founding?: {
    /** How much work a new name costs: 18 when absent, some tenths of a second; 0 to 40. */
    readonly admissionBits?: number
    /** For how long a name that was given up is nobody's: 30 days when absent. */
    readonly quarantineMs?: number
  }
  /** Where other nodes reach this one, for instance `/ip4/0.0.0.0/tcp/7470`. A federation of one needs none. */
  readonly listen?: readonly string[]
  /** The same as others should dial it, where that differs. */
  readonly announce?: readonly string[]
  /** Nodes to dial besides the members: `/ip4/…/tcp/…/p2p/…`. */
  readonly peers?: readonly string[]
  /** What differs from the defaults of node/settings.ts. */
  readonly settings?: Partial<NodeSettings>
  /** Gets each line of the log, which is JSON; nobody when absent. */
  readonly onLog?: (line: string) => void
  /** `info` when absent. */
  readonly logLevel?: LogLevel
}

/** A node that runs. */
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
  passphrase: text,
  founding: optionsOf({ admissionBits: count, quarantineMs: count }),
  listen: listOf(text),
  announce: listOf(text),
  peers: listOf(text),
  settings: optionsOf(Object.fromEntries(settingKinds)),
  onLog: callback,
  logLevel: oneOf(logLevels),
})

/**
 * Starts a node. Resolves when clients can reach it; where the mixnet lets nothing through, after half a minute all the same,
 * and `status().mixnetReason` says why.
 * @throws InputError (an option), CarrierError `configuration` (the mixnet), InitialiseError, KeyFileError (a wrong passphrase), LockedError (it runs in
 *   another process), MultiaddrError, OperatorError (the folder's path is too long)
 */
export async function openNode(given: DiscoveryNodeOptions): Promise<DiscoveryNode> {
  const options = optionKinds.take(given, 'openNode()') as DiscoveryNodeOptions
  const { data: dataDirectory, mixnet = { kind: 'nym' }, founding, settings } = options ?? {}
  text.take(dataDirectory, "The option 'data' of openNode()")
  checkCarrierConfiguration(mixnet)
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
    initialise({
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
    // As the command does: everybody knows a node's address, and dummy packets would hide nothing.
    ...mixnetOf(mixnet.kind === 'nym-client' ? mixnet : { coverTraffic: false, ...mixnet }),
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
