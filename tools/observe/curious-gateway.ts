/**
 * Runs a mixnet whose gateway records all frames of its clients, and compares their minutes with and without messages.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { ackBytes } from '../../client/mixnet/stream/frame-router.js'
import { type TrafficMode, trafficModes } from '../../client/mixnet/traffic-modes.js'
import { type GatewayEvent, subscribeToGatewayEvents } from '../localnet/gateway/gateway-events.js'
import { startLocalnet } from '../localnet/index.js'
import {
  compareActiveAndIdleMinutes,
  type FeatureFindings,
  type FrameObservation,
} from './gateway-features.js'
import type { GatewayUsersOptions, UserMinute } from './gateway-users.js'

export interface GatewayFindings {
  readonly mode: TrafficMode
  readonly features: readonly FeatureFindings[]
}

export async function runGatewayTrafficAnalysis({
  signal,
  ...options
}: Pick<GatewayUsersOptions, 'directory' | 'minutes' | 'seed'> & {
  readonly signal: AbortSignal
}): Promise<GatewayFindings[]> {
  mkdirSync(options.directory, { recursive: true, mode: 0o700 })
  const network = await startLocalnet({ gateways: 1, loss: 0.005, seed: String(options.seed) })
  const framesByClient = new Map<string, FrameObservation[]>()
  const stopWatching = subscribeToGatewayEvents((event) => {
    const sightings = framesByClient.get(event.client) ?? []
    sightings.push(toFrameObservation(event))
    framesByClient.set(event.client, sightings)
  })
  const gateways = network.gateways.map(({ identity }) => identity)
  const usersOptions: GatewayUsersOptions = {
    ...options,
    apiUrl: network.apiUrl,
    gateways,
    modes: trafficModes,
  }
  const users = fork(new URL('./gateway-users.js', import.meta.url), [JSON.stringify(usersOptions)])
  const failed = once(users, 'exit').then(([code]) => {
    throw new Error(`The process of the users has ended with ${code}.`)
  })
  try {
    const [played] = (await Promise.race([once(users, 'message', { signal }), failed])) as [
      UserMinute[],
    ]
    const withSightings = ({ client, fromMs, toMs, hasMessages }: UserMinute) => ({
      hasMessages,
      sightings: (framesByClient.get(client) ?? []).filter(
        ({ atMs }) => atMs >= fromMs && atMs < toMs,
      ),
    })
    return trafficModes.map((mode) => ({
      mode,
      features: compareActiveAndIdleMinutes(
        played.filter((minute) => minute.mode === mode).map(withSightings),
      ),
    }))
  } finally {
    stopWatching()
    users.kill()
    await network.close()
  }
}

export function toFrameObservation(event: GatewayEvent): FrameObservation {
  const atMs = Date.now()
  if (event.kind !== 'received')
    return { atMs, kind: event.kind, form: event.kind === 'sent' ? `${event.bytes}` : '' }
  const { version, message } = event
  const form = `${message.length} ${version}`
  if (message.length === ackBytes) return { atMs, kind: 'ack', form }
  return { atMs, kind: 'message', form, head: Uint8Array.from(message.subarray(0, 32)) }
}
