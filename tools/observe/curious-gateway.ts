/**
 * Runs a mixnet whose gateway records all frames of its clients, and compares their minutes with and without messages.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { ackBytes } from '../../client/mixnet/stream/push-routes.js'
import { type TrafficMode, trafficModes } from '../../client/mixnet/traffic-modes.js'
import { type GatewayEvent, watchGateways } from '../localnet/gateway/gateway-view.js'
import { startLocalnet } from '../localnet/index.js'
import { compareMinutes, type FeatureFindings, type Sighting } from './gateway-features.js'
import type { GatewayUsersOptions, PlayedMinute } from './gateway-users.js'

export interface GatewayFindings {
  readonly mode: TrafficMode
  readonly features: readonly FeatureFindings[]
}

export async function observeGateway({
  signal,
  ...options
}: Pick<GatewayUsersOptions, 'directory' | 'minutes' | 'seed'> & {
  readonly signal: AbortSignal
}): Promise<GatewayFindings[]> {
  mkdirSync(options.directory, { recursive: true, mode: 0o700 })
  const network = await startLocalnet({ gateways: 1, loss: 0.005, seed: String(options.seed) })
  const seen = new Map<string, Sighting[]>()
  const stopWatching = watchGateways((event) => {
    const sightings = seen.get(event.client) ?? []
    sightings.push(sightingOf(event))
    seen.set(event.client, sightings)
  })
  const gateways = network.gateways.map(({ identity }) => identity)
  const wishes: GatewayUsersOptions = {
    ...options,
    apiUrl: network.apiUrl,
    gateways,
    modes: trafficModes,
  }
  const users = fork(new URL('./gateway-users.js', import.meta.url), [JSON.stringify(wishes)])
  const failed = once(users, 'exit').then(([code]) => {
    throw new Error(`The process of the users has ended with ${code}.`)
  })
  try {
    const [played] = (await Promise.race([once(users, 'message', { signal }), failed])) as [
      PlayedMinute[],
    ]
    const withSightings = ({ client, fromMs, toMs, hasMessages }: PlayedMinute) => ({
      hasMessages,
      sightings: (seen.get(client) ?? []).filter(({ atMs }) => atMs >= fromMs && atMs < toMs),
    })
    return trafficModes.map((mode) => ({
      mode,
      features: compareMinutes(played.filter((minute) => minute.mode === mode).map(withSightings)),
    }))
  } finally {
    stopWatching()
    users.kill()
    await network.close()
  }
}

export function sightingOf(event: GatewayEvent): Sighting {
  const atMs = Date.now()
  if (event.kind !== 'received')
    return { atMs, kind: event.kind, form: event.kind === 'sent' ? `${event.bytes}` : '' }
  const { version, message } = event
  const form = `${message.length} ${version}`
  if (message.length === ackBytes) return { atMs, kind: 'ack', form }
  return { atMs, kind: 'message', form, head: Uint8Array.from(message.subarray(0, 32)) }
}
