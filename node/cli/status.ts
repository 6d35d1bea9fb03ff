/** The `status` and `health` commands, with output for people or as JSON. */

import { isLockHeld } from '../../client/platform/sqlite/file-lock.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { FormerAddressStatus } from '../addresses/former-address-status.js'
import { readBackupRecord } from '../damage/records.js'
import { describeDamage } from '../damage/remedies.js'
import type { DataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { askOperatorJson, BusyNodeError } from '../operator/client.js'
import { formatMember } from '../orders/labels.js'
import type { Health } from '../status/health.js'
import type { PeerStatus } from '../status/peer-status.js'
import type { NodeStatus } from '../status/status.js'
import type { NameStore } from '../store/store.js'
import { healthTimeoutMs } from './limits.js'
import { requireInitialisedDataPaths, withReadOnlyStore } from './node-directory.js'
import type { CliOptions } from './options.js'
import { formatTable } from './table.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function runStatusCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const running = await askOperatorJson(paths.operatorSocket, 'status')
  const inUse = running === undefined && isLockHeld(paths.lock)
  const fields = running
    ? { running: true, ...running }
    : {
        running: false,
        ...(inUse && { inUse }),
        ...withReadOnlyStore(paths, readStoredStatus),
        ...storedWarnings(paths),
      }
  if (json) terminal.data(JSON.stringify(fields))
  else printStatus(fields, terminal)
  if (inUse) terminal.notice(`rookery-node: ${inUseMessage}`)
  return running ? exitCodes.done : exitCodes.notRunning
}

/**
 * The message for a locked data directory whose operator socket does not answer. Once the socket is up, the node
 * reports its own state.
 */
const inUseMessage =
  'Another process uses this data directory and does not answer yet: a node that is just starting or stopping, or ' +
  'an import.'

function storedWarnings(paths: DataPaths) {
  const damage = describeDamage(paths, { depth: 'quick' })
  const warnings = damage.concat(readBackupRecord(paths)?.failure ?? [])
  return warnings.length === 0 ? {} : { warnings }
}

function readStoredStatus(store: NameStore) {
  const [genesis, ...later] = verifyStoredChain(store.manifests(), nodeSignatures)
  const federationId = bytesToHex(genesis.manifest.federationId)
  store.advanceNamesRoot(Number.POSITIVE_INFINITY)
  const namesRoot = bytesToHex(store.namesRoot() ?? new Uint8Array())
  return { federationId, epoch: later.length, ...store.counts(), namesRoot }
}

/** Prints the status: first the plain fields, then a table of the other nodes, and the warnings last. */
function printStatus(fields: object, terminal: Terminal): void {
  const {
    peers = [],
    warnings = [],
    formerAddresses = [],
    invitations,
    orders,
    ...plain
  } = fields as {
    invitations?: NodeStatus['invitations']
    orders?: NodeStatus['orders']
    peers?: readonly PeerStatus[]
    warnings?: readonly string[]
    formerAddresses?: readonly FormerAddressStatus[]
  }
  // An empty prefix matches every slot.
  const differs = 'divergingRange' in plain && plain.divergingRange === ''
  const shown = differs ? { ...plain, divergingRange: 'all' } : plain
  for (const line of formatFields(shown)) terminal.data(line)
  for (const { mixnetAddress, mixnet, mixnetReason, servedUntil } of formerAddresses) {
    const why = mixnetReason === undefined ? '' : ` (${mixnetReason})`
    terminal.data(`former address: ${mixnetAddress}, until ${servedUntil}: ${mixnet}${why}`)
  }
  if (invitations !== undefined) {
    const { vouchers, ...counts } = invitations
    for (const line of formatFields({ invitations: counts })) terminal.data(line)
    for (const { nodeKey, given, usedTwice } of vouchers) {
      const reuseWarning =
        usedTwice === 0 ? '' : `, ${usedTwice} with a number used twice: ask its operator`
      terminal.data(
        `  new names by ${formatMember(nodeKey, orders?.labels)} in a week: ${given}${reuseWarning}`,
      )
    }
  }
  if (orders !== undefined) {
    const { labels, ...counts } = orders
    for (const line of formatFields({ orders: counts })) terminal.data(line)
    for (const { nodeKey, contact } of labels)
      terminal.data(`  member ${formatMember(nodeKey, labels)}, contact: ${contact || 'none'}`)
  }
  if (peers.length > 0) {
    terminal.data('')
    const nodeColumn = [
      'node',
      (peer: PeerStatus) => formatMember(peer.nodeKey, orders?.labels),
    ] as const
    for (const line of formatTable([nodeColumn, ...peerColumns], peers)) terminal.data(line)
  }
  for (const warning of warnings) terminal.data(`warning: ${warning}`)
}

function formatFields(fields: object, indent = ''): string[] {
  return Object.entries(fields).flatMap(([key, value]) => {
    if (Array.isArray(value)) return [`${indent}${key}: ${value.join(', ') || 'none'}`]
    return typeof value === 'object' && value !== null
      ? [`${indent}${key}:`, ...formatFields(value, `${indent}  `)]
      : [`${indent}${key}: ${value === null || value === '' ? 'none' : value}`]
  })
}

const peerColumns: readonly (readonly [string, (peer: PeerStatus) => string | number | null])[] = [
  ['role', ({ member, role }) => (member === null ? (role ?? 'unknown') : `member ${member}`)],
  ['connected', ({ connected }) => (connected ? 'yes' : 'no')],
  ['state', ({ state }) => state],
  ['epoch', ({ epoch }) => epoch],
  // A running node of an older version has no `certificates`, and counts certificates as names.
  ['names', ({ names, certificates }) => (certificates === undefined ? null : names)],
  ['same names', ({ agrees }) => (agrees === null ? null : agrees ? 'yes' : 'no')],
  ['root', ({ namesRoot }) => namesRoot?.slice(0, 8) ?? null],
  ['last heard', ({ lagMs }) => (lagMs === null ? null : `${Math.round(lagMs / 1_000)} s ago`)],
  ['can vote', ({ voting }) => voting],
]

export async function runHealthCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const { healthy, reasons, warnings } = await queryHealth(paths, {
    requiresQuorum: cliOptions.flag('require-quorum'),
  })
  if (json) terminal.data(JSON.stringify({ healthy, reasons, warnings }))
  else terminal.data(healthy ? 'healthy' : `unhealthy: ${reasons.join(' ')}`)
  if (!json) for (const warning of warnings ?? []) terminal.notice(`warning: ${warning}`)
  return healthy ? exitCodes.done : exitCodes.failed
}

async function queryHealth(
  { operatorSocket, lock }: DataPaths,
  { requiresQuorum }: { readonly requiresQuorum: boolean },
): Promise<Health> {
  const unhealthy = (reason: string): Health => ({ healthy: false, reasons: [reason] })
  try {
    const answer = await askOperatorJson(operatorSocket, 'health', {}, undefined, healthTimeoutMs)
    if (answer === undefined)
      return unhealthy(isLockHeld(lock) ? inUseMessage : 'The node is not running.')
    const reasons = Array.isArray(answer.reasons) ? answer.reasons.map(String) : []
    const quorumReason = requiresQuorum ? await queryQuorumReason(operatorSocket) : undefined
    return {
      healthy: answer.healthy === true && quorumReason === undefined,
      reasons: reasons.concat(quorumReason ?? []),
      ...(Array.isArray(answer.warnings) && { warnings: answer.warnings.map(String) }),
    }
  } catch (error) {
    if (error instanceof BusyNodeError) return unhealthy(error.message)
    throw error
  }
}

/** Returns undefined if a quorum can vote, and otherwise the reason why it cannot, or why that is unknown. */
async function queryQuorumReason(operatorSocket: string): Promise<string | undefined> {
  const status = await askOperatorJson(operatorSocket, 'status', {}, undefined, healthTimeoutMs)
  if (status === undefined) return 'The node is not running.'
  if (status.quorumCanVote === 'yes') return undefined
  if (typeof status.quorumReason === 'string') return status.quorumReason
  return 'The running node is of an older version, and does not know whether a quorum can vote. Restart it.'
}
