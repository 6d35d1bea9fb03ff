/** Turns the mixnet options into a transport configuration, and chooses gateways accordingly. */

import { bestGateway, pollForSuitableGateway } from '../../client/mixnet/gateway-choice.js'
import { NetworkDirectory } from '../../client/mixnet/network-directory.js'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
  isGatewayName,
  nymApiUrls,
  openCarrier,
  wasmTransportOptionsOf,
} from '../../client/mixnet/open-carrier.js'
import { trafficModeOf } from '../../client/mixnet/traffic-modes.js'
import { type ListenAddress, localServerUrl } from '../../client/platform/files/listen-address.js'
import { quoteTruncated } from '../../proto/basics/truncate.js'
import type { TransportName } from '../mixnet/node-transport.js'
import type { NodeOptions } from '../start-node.js'
import { parseListenAddress } from './http-options.js'
import { gatewayPicksMax } from './limits.js'
import type { OptionName } from './option-specs.js'
import { type CliOptions, UsageError } from './options.js'

/** An attempt count high enough that `pollForSuitableGateway` gives up the node's current gateway and picks another. */
const attemptsExhausted = Number.POSITIVE_INFINITY

/** Returns the functions with which a node connects to the configured mixnet and chooses its gateways. */
export function createMixnetAccess(
  configuration: CarrierConfiguration,
  chosenTransport?: TransportName,
): Pick<NodeOptions, 'openCarrier' | 'chooseGateway'> {
  if (configuration.kind === 'nym-client') {
    return { openCarrier: (events) => openCarrier(configuration, events) }
  }
  const { apiUrl = nymApiUrls, forceTls: tls = false } = configuration
  // Only the SDK can send cover traffic.
  const transport =
    chosenTransport ??
    (trafficModeOf(configuration, 'save-data') === 'save-data' ? 'responder' : 'sdk')
  return {
    async openCarrier(events, identity, { gateway, connectTimeoutMs }) {
      const chosen = gateway === undefined ? {} : { preferredGateway: gateway }
      const complete = { ...configuration, connectTimeoutMs, ...chosen }
      if (transport === 'sdk') return openCarrier(complete, events, identity)
      checkCarrierConfiguration(complete)
      const { openResponder } = await import('../responder/open-responder.js')
      return openResponder(
        { ...wasmTransportOptionsOf(complete, identity), identityStore: identity },
        events,
      )
    },
    async chooseGateway(requested, known, signal) {
      const directory = new NetworkDirectory({ apiUrls: [apiUrl].flat(), fetch })
      const left = requested === bestGateway ? known.at(-1) : undefined
      const criteria = { registered: left, mayMove: true, preferred: requested, tls }
      let waitsFor = 'nym-api does not answer'
      const onWaiting = (reason: string) => {
        waitsFor = reason
      }
      try {
        for (let pick = 1; ; pick++) {
          const chosen = await pollForSuitableGateway(
            directory,
            criteria,
            attemptsExhausted,
            onWaiting,
            signal,
          )
          const isNew = requested !== bestGateway || !known.includes(chosen.identity)
          if (isNew || pick === gatewayPicksMax) return chosen.identity
        }
      } catch (error) {
        throw signal.aborted ? new Error(waitsFor, { cause: error }) : error
      }
    },
  }
}

/**
 * Returns the transport configuration that the options describe.
 * @throws UsageError for options that conflict
 */
export function parseTransportOptions(chosen: CliOptions): CarrierConfiguration {
  const kind = chosen.get('mixnet')
  const apiUrl = chosen.list('mixnet-api') ?? ownNymApiUrls(chosen)
  const toGateway = {
    preferredGateway: parseGatewayOption(chosen),
    forceTls: chosen.flag('tls'),
    // A node's address is public, so cover traffic would hide nothing, and would leave little capacity for replies.
    coverTraffic: false,
  }
  switch (kind) {
    case 'nym':
      assertOptionsNotGiven(chosen, kind, ['nym-client', 'mixnet-hop-delay-ms'])
      return { kind, ...toGateway, ...(apiUrl !== undefined && { apiUrl }) }
    case 'local': {
      assertOptionsNotGiven(chosen, kind, ['nym-client'])
      if (apiUrl === undefined) {
        throw new UsageError(
          '--mixnet local needs the nym-api of your network: --mixnet-api http://127.0.0.1:PORT/api',
        )
      }
      const averageHopDelayMs = chosen.get('mixnet-hop-delay-ms')
      return {
        kind,
        ...toGateway,
        apiUrl,
        ...(averageHopDelayMs !== undefined && { averageHopDelayMs: Number(averageHopDelayMs) }),
      }
    }
    case 'nym-client': {
      assertOptionsNotGiven(chosen, kind, [
        'mixnet-api',
        'gateway',
        'tls',
        'transport',
        'mixnet-hop-delay-ms',
      ])
      const url = chosen.text('nym-client')
      return { kind, ...(url !== undefined && { url }) }
    }
  }
}

/**
 * Returns the address at which this node serves nym-api, or undefined if it serves none.
 * @throws UsageError
 */
export function parseNymApiAddress(chosen: CliOptions): ListenAddress | undefined {
  const address = chosen.text('serve-nym-api')
  return address === undefined ? undefined : parseListenAddress('serve-nym-api', address)
}

/**
 * Returns the URL of the nym-api that this node serves itself. It is the default for `--mixnet-api` on a local mixnet.
 */
function ownNymApiUrls(chosen: CliOptions): readonly string[] | undefined {
  const address = parseNymApiAddress(chosen)
  if (address === undefined || address.port === 0 || chosen.get('mixnet') !== 'local')
    return undefined
  return [`${localServerUrl(address)}api`]
}

/**
 * Returns the validated value of `--gateway`.
 * @throws UsageError
 */
export function parseGatewayOption(chosen: CliOptions): string {
  const gateway = chosen.get('gateway')
  if (isGatewayName(gateway)) return gateway
  throw new UsageError(
    `--gateway must be ${bestGateway} or the key of a gateway (the part after @ in an address), not ${quoteTruncated(gateway)}.`,
  )
}

function assertOptionsNotGiven(
  chosen: CliOptions,
  kind: string,
  options: readonly OptionName[],
): void {
  const wrong = options.find((name) => chosen.has(name))
  if (wrong === undefined) return
  throw new UsageError(`--${wrong} does not work with --mixnet ${kind}.`)
}
