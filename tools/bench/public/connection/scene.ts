/** Starts a mixnet like the public one, a node, and two users who have written to each other, all in this process. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Rookery } from '../../../../client/library/index.js'
import type { CarrierConfiguration } from '../../../../client/mixnet/open-carrier.js'
import { type Localnet, startLocalnet } from '../../../localnet/index.js'
import { importFrom } from '../../../release/installed-release.js'

/** Only the measured user is at this gateway. */
export const userGateway = 1
/** A measurement ends after this time, which then stands as its result. */
export const secondsMax = 240
const timeoutMs = secondsMax * 1_000

export interface Scene {
  readonly network: Localnet
  /** The measured user, who has the public defaults. */
  readonly user: Rookery
  readonly peer: Rookery
  register(name: string): Promise<Rookery>
  stopNode(): Promise<void>
  startNode(): Promise<void>
  uploadedBytes(): number
}

/** @param folder The folder of the version that the node and the users run. */
export async function startScene(folder: string, data: string): Promise<Scene> {
  const { openNode } = await importFrom<typeof import('../../../../node/library.js')>(
    { folder },
    'node/library.js',
  )
  const { openRookery } = await importFrom<typeof import('../../../../client/library/index.js')>(
    { folder },
    'client/library/index.js',
  )
  const network = await startLocalnet({ gateways: 2, likePublic: true })
  const keyOf = (gateway: number): string => network.gateways[gateway]?.identity ?? ''
  const mixnetAt = (gateway: number): CarrierConfiguration => ({
    kind: 'nym',
    apiUrl: network.apiUrl,
    preferredGateway: keyOf(gateway),
    ...(gateway !== userGateway && { trafficMode: 'save-data' }),
  })
  const nodeOptions = { data, mixnet: mixnetAt(0), founding: { admissionBits: 0 } }
  let node = await openNode(nodeOptions)
  const register = async (name: string, gateway = 0): Promise<Rookery> => {
    const rookery = await openRookery({
      memory: true,
      invite: node.invite,
      mixnet: mixnetAt(gateway),
      timeoutMs,
    })
    await rookery.register(name)
    await rookery.start()
    return rookery
  }
  const [user, peer] = await Promise.all([register('ann', userGateway), register('bob')])
  await secondsToDeliver(user, peer)
  await secondsToDeliver(peer, user)
  return {
    network,
    user,
    peer,
    register,
    stopNode: () => node.close(),
    async startNode() {
      node = await openNode(nodeOptions)
    },
    uploadedBytes: () =>
      network.counters().nodes.find(({ identity }) => identity === keyOf(userGateway))?.traffic
        ?.receivedBytes ?? 0,
  }
}

export async function secondsUntil(holds: () => boolean | Promise<boolean>): Promise<number> {
  const startMs = performance.now()
  while (!(await holds()) && performance.now() - startMs < timeoutMs) await sleep(100)
  return Math.min(secondsMax, (performance.now() - startMs) / 1_000)
}

/** Sends a text, and returns the time until the recipient shows it. */
export function secondsToDeliver(from: Rookery, to: Rookery): Promise<number> {
  const text = crypto.randomUUID()
  void from.send(to.name ?? '', text)
  return secondsUntilShown(from, to, text)
}

export function secondsUntilShown(from: Rookery, to: Rookery, text: string): Promise<number> {
  return secondsUntil(async () =>
    (await to.history(`@${from.name}`).catch(() => [])).some((one) => one.text === text),
  )
}
