/** The faults of a connection, each with the figures that it measures. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { startLocalnet } from '../../../localnet/index.js'
import { importFrom } from '../../../release/installed-release.js'
import { timed } from '../../measure.js'
import {
  type Scene,
  secondsToDeliver,
  secondsUntil,
  secondsUntilShown,
  userGateway,
} from './scene.js'

export interface SituationContext {
  /** The folder of the measured version. */
  readonly folder: string
  readonly startScene: () => Promise<Scene>
  readonly fallAsleep: (ms: number) => Promise<() => void>
}

interface Situation {
  readonly rows: readonly (readonly [what: string, unit: string, atMost: number])[]
  /** Returns one figure for each row. */
  measure(context: SituationContext): Promise<number[]>
}

const fileBytes = 300_000
const overloadMs = 40_000
const hourMs = 3_600_000

/** Starts an upload, and returns a function that tells whether it is complete. */
function startUpload({ user, peer }: Scene): () => boolean {
  let isDone = false
  void user
    .sendFile(peer.name ?? '', randomBytes(fileBytes), { timeoutMs: hourMs })
    .then(({ upload }) => {
      isDone = upload === undefined
    })
  return () => isDone
}

function slowUplink(kbits: number, secondsAtMost: number): Situation {
  return {
    rows: [
      [`A file of 300 KB at ${kbits} kbit/s`, 's', secondsAtMost],
      ['  its upload', 'MB', 1.2],
      ['  a text meanwhile', 's', 5],
    ],
    async measure({ startScene }) {
      const scene = await startScene()
      scene.network.faults.limitUplink(userGateway, kbits)
      const bytesBefore = scene.uploadedBytes()
      const text = sleep(10_000).then(() => secondsToDeliver(scene.user, scene.peer))
      const seconds = await secondsUntil(startUpload(scene))
      return [seconds, (scene.uploadedBytes() - bytesBefore) / 1e6, await text]
    },
  }
}

export const situations: Readonly<Record<string, Situation>> = {
  '256-kbit': slowUplink(256, 45),
  '128-kbit': slowUplink(128, 90),
  overload: {
    rows: [['After an overload, until three pictures and a text are through', 's', 30]],
    async measure({ startScene }) {
      const scene = await startScene()
      const uploads = [1, 2, 3].map(() => startUpload(scene))
      await sleep(4_000)
      // The mixnet and the node, with its responder, get a hundredth of their processor time. The SDK's threads keep running.
      const never = new Int32Array(new SharedArrayBuffer(4))
      const stalls = setInterval(() => Atomics.wait(never, 0, 0, 500), 505)
      await sleep(overloadMs)
      clearInterval(stalls)
      const seconds = await Promise.all([
        ...uploads.map(secondsUntil),
        secondsToDeliver(scene.user, scene.peer),
      ])
      return [Math.max(...seconds)]
    },
  },
  'isolated-gateway': {
    rows: [['A gateway forwards nothing, until a message arrives', 's', 60]],
    async measure({ startScene }) {
      const { network, user, peer } = await startScene()
      network.faults.isolateGateway(userGateway, true)
      return [await secondsToDeliver(peer, user)]
    },
  },
  wake: {
    rows: [['Waking after the key change, until a message arrives', 's', 15]],
    async measure({ startScene, fallAsleep }) {
      const { network, user, peer, register, stopNode, startNode } = await startScene()
      network.faults.freezeConnections(userGateway)
      // The others do not sleep, so they start anew with the current keys.
      await Promise.all([peer.close(), stopNode()])
      const wake = await fallAsleep(26 * hourMs)
      await startNode()
      const writer = await register('cat')
      await writer.send(user.name ?? '', 'Good morning')
      wake()
      return [await secondsUntilShown(writer, user, 'Good morning')]
    },
  },
  'dead-socket': {
    rows: [
      ['A dead socket, until it is noticed', 's', 5],
      ['  until a message arrives', 's', 15],
    ],
    async measure({ startScene }) {
      const { network, user, peer } = await startScene()
      network.faults.freezeConnections(userGateway)
      return Promise.all([
        secondsUntil(() => user.client?.connection !== 'connected'),
        secondsToDeliver(peer, user),
      ])
    },
  },
  'silent-api': {
    rows: [
      ['Two silent nym-api addresses, first download', 's', 5],
      ['  the next download', 's', 1],
    ],
    async measure(context) {
      const { NetworkDirectory } = await importFrom<
        typeof import('../../../../client/mixnet/network-directory.js')
      >(context, 'client/mixnet/network-directory.js')
      const networks = await Promise.all([1, 2, 3].map(() => startLocalnet({ likePublic: true })))
      for (const { faults } of networks.slice(0, 2)) faults.silenceApi(true)
      const directory = new NetworkDirectory({
        apiUrls: networks.map(({ apiUrl }) => apiUrl),
        fetch,
      })
      const downloads = [await timed(directory.refresh()), await timed(directory.refresh())]
      return downloads.map(({ ms }) => ms / 1_000)
    },
  },
}
