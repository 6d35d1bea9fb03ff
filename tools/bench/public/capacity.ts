/**
 * Estimates the capacity of one node. The mixnet and the clients need more processor time than the node, so one machine
 * cannot saturate it. This part measures the node's processor time per answer under load instead, and derives what one
 * core can handle.
 */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { openCarrier } from '../../../client/mixnet/open-carrier.js'
import { replyBlocksKept } from '../../../proto/limits.js'
import { encodeRequest } from '../../../proto/requests/requests.js'
import { importFrom } from '../../release/installed-release.js'
import { nextRequestId } from '../in-process-node.js'
import { type Row, readProcessorMs } from '../measure.js'
import {
  type BenchSetup,
  type CurrentAndRelease,
  createComparisonRowFactory,
  measureCurrentAndRelease,
} from './comparison.js'
import type { ConversationFigures } from './conversation.js'
import { gateways, type InstalledBuild, type Network } from './network.js'

const clientCount = 2
const openRequestsEach = 48
const warmUpMs = 4_000
const sampleMs = 8_000

export async function benchCapacity(
  setting: BenchSetup,
  conversation: CurrentAndRelease<ConversationFigures>,
): Promise<Row[]> {
  const figures = await measureCurrentAndRelease(setting, async (network, version) => {
    const { perSecond, answerMs } = await measureLookupCapacity(network, version)
    const { answers, pushes } = conversation[version === setting.current ? 'current' : 'release']
    const {
      mailboxTimings: { pingMs, fetchMs },
    } = await importFrom<typeof import('../../../client/messaging/mail/timings.js')>(
      version,
      'client/messaging/mail/timings.js',
    )
    return {
      perSecond,
      answerMs,
      messages: 1_000 / answerMs / (answers + pushes),
      users: 1 / answerMs / (1 / pingMs + 1 / fetchMs),
    }
  })
  const row = createComparisonRowFactory(figures)
  return [
    row(`Lookups at one node, ${clientCount * openRequestsEach} in flight`, 'perSecond', 'per s'),
    row('  its processor time for an answer', 'answerMs', 'ms'),
    row('  derived: messages that one core carries', 'messages', 'per s'),
    row('  or online users who only ping and fetch', 'users', 'users'),
  ]
}

async function measureLookupCapacity(network: Network, version: InstalledBuild) {
  const data = join(network.folder, `single-${version.name}`)
  await promisify(execFile)(process.execPath, [
    join(version.folder, 'dist/node/main.js'),
    'init',
    '--data',
    data,
  ])
  const node = await network.startNode(data, [], version)
  let answers = 0
  const carriers = await Promise.all(
    Array.from({ length: clientCount }, () =>
      startLookupLoop(network, String(node.ready.address), () => answers++),
    ),
  )
  await sleep(warmUpMs)
  const sample = () => ({
    answers,
    atMs: performance.now(),
    processorMs: readProcessorMs(`/proc/${node.pid}`),
  })
  const before = sample()
  await sleep(sampleMs)
  const after = sample()
  await Promise.all(carriers.map((carrier) => carrier.close()))
  await node.stop()
  const answered = after.answers - before.answers
  return {
    perSecond: (1_000 * answered) / (after.atMs - before.atMs),
    answerMs: (after.processorMs - before.processorMs) / answered,
  }
}

/** Sends a further lookup for each answer, until the returned carrier is closed. */
async function startLookupLoop(
  { apiUrl, gateway }: Network,
  address: string,
  onAnswer: () => void,
) {
  const ask = (replyBlocks: number): void => {
    const body = { kind: 'lookup', name: 'nobody', more: [] } as const
    carrier
      .send(address, encodeRequest({ id: nextRequestId(), body }), replyBlocks)
      .catch((error: unknown) => {
        if (carrier.state !== 'closed') throw error
      })
  }
  const carrier = await openCarrier(
    { kind: 'nym', apiUrl, preferredGateway: gateway(gateways.user), trafficMode: 'save-data' },
    {
      onFrame() {
        onAnswer()
        ask(1)
      },
    },
  )
  ask(replyBlocksKept)
  for (let i = 1; i < openRequestsEach; i++) ask(2)
  return carrier
}
