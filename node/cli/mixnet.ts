/** Which carrier the options ask for, and which gateways it may take. */

import { awaitGateway, bestGateway } from '../../client/mixnet/gateway-choice.js'
import { NetworkDirectory } from '../../client/mixnet/network-directory.js'
import {
  type CarrierConfiguration,
  isGatewayName,
  nymApiUrls,
  openCarrier,
} from '../../client/mixnet/open-carrier.js'
import { type ServedPlace, urlOf } from '../../client/platform/files/ports.js'
import { quoted } from '../../proto/basics/brief.js'
import type { NodeOptions } from '../compose.js'
import { placeOf } from './http.js'
import { type Chosen, type OptionName, UsageError } from './options.js'

/** Attempts after which a client that may move leaves the gateway that it has. */
const ownAttemptsOver = Number.POSITIVE_INFINITY
/** The best one is drawn by lot. In a network of few gateways it may be none but one that is known. */
const drawsMax = 10

/** How a node comes into the mixnet that a configuration names. */
export function mixnetOf(
  configuration: CarrierConfiguration,
): Pick<NodeOptions, 'openCarrier' | 'chooseGateway'> {
  if (configuration.kind === 'nym-client') {
    return { openCarrier: (events) => openCarrier(configuration, events) }
  }
  const { apiUrl = nymApiUrls, forceTls: tls = false } = configuration
  return {
    openCarrier(events, identity, { gateway, connectTimeoutMs }) {
      const chosen = gateway === undefined ? {} : { preferredGateway: gateway }
      return openCarrier({ ...configuration, connectTimeoutMs, ...chosen }, events, identity)
    },
    async chooseGateway(wish, known, signal) {
      const directory = new NetworkDirectory({ apiUrls: [apiUrl].flat(), fetch })
      const left = wish === bestGateway ? known.at(-1) : undefined
      const wished = { registered: left, mayMove: true, preferred: wish, tls }
      let waitsFor = 'nym-api does not answer'
      const onWaiting = (reason: string) => {
        waitsFor = reason
      }
      try {
        for (let draw = 1; ; draw++) {
          const chosen = await awaitGateway(directory, wished, ownAttemptsOver, onWaiting, signal)
          const isNew = wish !== bestGateway || !known.includes(chosen.identity)
          if (isNew || draw === drawsMax) return chosen.identity
        }
      } catch (error) {
        throw signal.aborted ? new Error(waitsFor, { cause: error }) : error
      }
    },
  }
}

/** @throws UsageError for options that do not go together */
export function carrierConfiguration(chosen: Chosen): CarrierConfiguration {
  const kind = chosen.get('mixnet')
  const apiUrl = chosen.list('mixnet-api') ?? ownApiOf(chosen)
  const toGateway = {
    preferredGateway: gatewayOf(chosen),
    forceTls: chosen.flag('tls'),
    // Everybody knows a node's address: an even flow of packets would hide nothing, and leave few answers.
    coverTraffic: false,
  }
  switch (kind) {
    case 'nym':
      refuse(chosen, kind, ['nym-client', 'mixnet-hop-delay-ms'])
      return { kind, ...toGateway, ...(apiUrl !== undefined && { apiUrl }) }
    case 'local': {
      refuse(chosen, kind, ['nym-client'])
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
      refuse(chosen, kind, ['mixnet-api', 'gateway', 'tls', 'mixnet-hop-delay-ms'])
      const url = chosen.text('nym-client')
      return { kind, ...(url !== undefined && { url }) }
    }
  }
}

/** Where this node answers as nym-api. @returns undefined: nowhere. @throws UsageError */
export function nymApiChoice(chosen: Chosen): ServedPlace | undefined {
  const place = chosen.text('serve-nym-api')
  return place === undefined ? undefined : placeOf('serve-nym-api', place)
}

/** In a mixnet of its own a node asks itself, as long as nobody else is named. */
function ownApiOf(chosen: Chosen): readonly string[] | undefined {
  const place = nymApiChoice(chosen)
  if (place === undefined || place.port === 0 || chosen.get('mixnet') !== 'local') return undefined
  return [`${urlOf(place)}api`]
}

/** @throws UsageError */
export function gatewayOf(chosen: Chosen): string {
  const gateway = chosen.get('gateway')
  if (isGatewayName(gateway)) return gateway
  throw new UsageError(
    `--gateway must be ${bestGateway} or the key of a gateway (the part after @ in an address), not ${quoted(gateway)}.`,
  )
}

function refuse(chosen: Chosen, kind: string, options: readonly OptionName[]): void {
  const wrong = options.find((name) => chosen.has(name))
  if (wrong === undefined) return
  throw new UsageError(`--${wrong} does not work with --mixnet ${kind}.`)
}
