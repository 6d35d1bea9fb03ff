import { diskFault } from '../../client/platform/files/disk.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type NodeOptions, type RunningNode, startNode } from '../compose.js'
import { createLoggers } from '../loggers.js'
import { defaultSettings, type NodeSettings } from '../settings.js'
import { httpChoice } from './http.js'
import { carrierConfiguration, mixnetOf, nymApiChoice } from './mixnet.js'
import { type Chosen, dataDirectoryOf, megabyte, openingPassphraseOf } from './options.js'
import { overlayChoice } from './overlay.js'
import { pushChoice } from './push.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export type WrapNode = (options: NodeOptions) => NodeOptions

/**
 * Runs a node until it gets a stop signal or hits a fatal error. The process then exits immediately, because a mixnet
 * client that is still starting would keep it alive for minutes.
 */
export async function start(
  chosen: Chosen,
  json: boolean,
  terminal: Terminal,
  wrap: WrapNode = (options) => options,
): Promise<ExitCode> {
  const configuration = carrierConfiguration(chosen)
  const http = httpChoice(chosen)
  const push = pushChoice(chosen)
  const loggers = createLoggers(chosen.get('log-level'), {
    write: (line) => terminal.notice(line.trimEnd()),
  })
  const stopRequested = terminal.stopRequested()
  const starting = startNode(
    wrap({
      dataDirectory: dataDirectoryOf(chosen),
      passphrase: openingPassphraseOf(chosen),
      settings: settingsOf(chosen),
      loggers,
      clock: Date.now,
      ...mixnetOf(configuration),
      overlay: overlayChoice(chosen),
      http,
      nymApi: nymApiChoice(chosen),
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
  terminal.data(json ? JSON.stringify(readiness(node)) : `Ready. Invite: ${node.invite}`)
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
  const disk = diskFault(end.fault, dataDirectoryOf(chosen))
  loggers.node.error({ err: end.fault }, `fatal error, stopping${disk ? `. ${disk}` : ''}`)
  await node.close().catch((error: unknown) => loggers.node.error({ err: error }, 'closing failed'))
  return terminal.abandon(exitCodes.failed)
}

function readiness(node: RunningNode) {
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

function settingsOf(chosen: Chosen): NodeSettings {
  const requestsPerMinute = chosen.get('requests-per-minute')
  const nodeRequestsPerSecond = chosen.get('node-requests-per-second')
  const { requestBurst, nodeRequestBurst } = defaultSettings
  return {
    ...defaultSettings,
    requestsPerMinute,
    nodeRequestsPerSecond,
    // A burst covers at least one second of requests, so that the configured rate can be reached.
    requestBurst: Math.max(requestBurst, Math.ceil(requestsPerMinute / 60)),
    nodeRequestBurst: Math.max(nodeRequestBurst, nodeRequestsPerSecond),
    sessionSeconds: chosen.get('session-hours') * 3_600,
    routesMax: chosen.get('sessions-max'),
    loopProbeMs: chosen.get('loop-probe-seconds') * 1_000,
    epochMs: chosen.get('epoch-seconds') * 1_000,
    rotationEpochs: chosen.get('rotation-epochs'),
    mailboxes: {
      ...defaultSettings.mailboxes,
      messagesPerName: chosen.get('mailbox-messages'),
      bytesPerName: chosen.get('mailbox-megabytes') * megabyte,
      bytesMax: chosen.get('mailboxes-megabytes') * megabyte,
    },
    shelf: { ...defaultSettings.shelf, bytesMax: chosen.get('shelf-megabytes') * megabyte },
  }
}
