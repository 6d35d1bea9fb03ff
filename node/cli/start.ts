import { describeDiskError } from '../../client/platform/files/disk-errors.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { cleanTypedName, describeNameFault, widestNameGrammar } from '../../proto/names/names.js'
import { createLoggers } from '../loggers.js'
import { defaultSettings, type NodeSettings } from '../settings.js'
import { type NodeOptions, type RunningNode, startNode } from '../start-node.js'
import { parseHttpOptions } from './http-options.js'
import { createMixnetAccess, parseNymApiAddress, parseTransportOptions } from './mixnet-options.js'
import { megabyte } from './option-specs.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'
import { parseOverlayOptions } from './overlay-options.js'
import { readExistingPassphrase } from './passphrases.js'
import { parsePushOptions } from './push-options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export type WrapNode = (options: NodeOptions) => NodeOptions

/**
 * Runs a node until it gets a stop signal or hits a fatal error. The process then exits immediately, because a mixnet
 * client that is still starting would keep it alive for minutes.
 */
export async function runNodeUntilStopped(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
  wrap: WrapNode = (options) => options,
): Promise<ExitCode> {
  const configuration = parseTransportOptions(cliOptions)
  const http = parseHttpOptions(cliOptions)
  const push = parsePushOptions(cliOptions)
  const loggers = createLoggers(cliOptions.get('log-level'), {
    write: (line) => terminal.notice(line.trimEnd()),
  })
  const stopRequested = terminal.stopRequested()
  const starting = startNode(
    wrap({
      dataDirectory: dataDirectoryOf(cliOptions),
      passphrase: readExistingPassphrase(cliOptions),
      settings: nodeSettingsFromOptions(cliOptions),
      loggers,
      clock: Date.now,
      ...createMixnetAccess(configuration, cliOptions.get('transport')),
      overlay: parseOverlayOptions(cliOptions),
      http,
      nymApi: parseNymApiAddress(cliOptions),
      push,
    }),
  )
  // Connecting may take a long time, and a stop signal should not have to wait for it.
  const stoppedEarly = stopRequested.then(() => undefined)
  const node = await Promise.race([starting, stoppedEarly])
  if (node === undefined) {
    loggers.node.info('stopped while starting')
    return terminal.abandon(exitCodes.done)
  }
  terminal.data(json ? JSON.stringify(readyReportOf(node)) : `Ready. Invite: ${node.invite}`)
  if (!json && node.http !== undefined) terminal.data(`Dashboard: ${node.http}`)
  if (!json && node.nymApi !== undefined) terminal.data(`nym-api: ${node.nymApi}`)
  const end = await Promise.race([
    stopRequested.then((signal) => ({ signal })),
    node.faulted.then((fault) => ({ fault })),
  ])
  if ('signal' in end) {
    loggers.node.info({ signal: end.signal }, 'stopping')
    await node.close()
    return terminal.abandon(exitCodes.done)
  }
  const disk = describeDiskError(end.fault, dataDirectoryOf(cliOptions))
  loggers.node.error({ err: end.fault }, `fatal error, stopping${disk ? `. ${disk}` : ''}`)
  await node.close().catch((error: unknown) => loggers.node.error({ err: error }, 'closing failed'))
  return terminal.abandon(exitCodes.failed)
}

function readyReportOf(node: RunningNode) {
  return {
    ready: true,
    invite: node.invite,
    address: node.address,
    federationId: bytesToHex(node.federationId),
    nodeKey: bytesToHex(node.nodeKey),
    multiaddrs: node.multiaddrs,
    pid: process.pid,
    ...(node.http !== undefined && { dashboard: node.http }),
    ...(node.nymApi !== undefined && { nymApi: node.nymApi }),
  }
}

/**
 * Returns the settings that the options describe.
 * @throws UsageError
 */
export function nodeSettingsFromOptions(cliOptions: CliOptions): NodeSettings {
  const requestsPerMinute = cliOptions.get('requests-per-minute')
  const nodeRequestsPerSecond = cliOptions.get('node-requests-per-second')
  const { requestBurst, nodeRequestBurst } = defaultSettings
  return {
    ...defaultSettings,
    requestsPerMinute,
    nodeRequestsPerSecond,
    // A burst covers at least one second of requests, so that the configured rate can be reached.
    requestBurst: Math.max(requestBurst, Math.ceil(requestsPerMinute / 60)),
    nodeRequestBurst: Math.max(nodeRequestBurst, nodeRequestsPerSecond),
    sessionSeconds: cliOptions.get('session-hours') * 3_600,
    routesMax: cliOptions.get('sessions-max'),
    loopProbeMs: cliOptions.get('loop-probe-seconds') * 1_000,
    epochMs: cliOptions.get('epoch-seconds') * 1_000,
    rotationEpochs: cliOptions.get('rotation-epochs'),
    mailboxes: {
      ...defaultSettings.mailboxes,
      messagesPerName: cliOptions.get('mailbox-messages'),
      bytesPerName: cliOptions.get('mailbox-megabytes') * megabyte,
      bytesMax: cliOptions.get('mailboxes-megabytes') * megabyte,
    },
    shelf: { ...defaultSettings.shelf, bytesMax: cliOptions.get('shelf-megabytes') * megabyte },
    reportsTo: parseReportRecipient(cliOptions),
  }
}

/**
 * Returns the name given with `--reports-to`, in normal form.
 * @throws UsageError
 */
function parseReportRecipient(cliOptions: CliOptions): string | undefined {
  const typed = cliOptions.text('reports-to')
  if (typed === undefined) return undefined
  const name = cleanTypedName(typed)
  const fault = describeNameFault(name, widestNameGrammar)
  if (fault === undefined) return name
  throw new UsageError(`--reports-to must be a name. ${fault}`)
}
