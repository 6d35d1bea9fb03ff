/**
 * Tests the renewal of reply blocks with the real SDK and the epochs of the public network. The clients run in this
 * thread, so that the test can set their date and fire their intervals.
 */

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { until } from '../support/until.js'
import 'fake-indexeddb/auto'
import t from 'tap'
import { openNodeSocket } from '../../client/mixnet/node-socket.js'
import { runRenewingStreamWorker } from '../../client/mixnet/reply-block-renewal.js'
import { SdkTransport } from '../../client/mixnet/sdk-transport.js'
import { runStreamWorker } from '../../client/mixnet/stream/stream-worker.js'
import type { StartThreads, ToWorker } from '../../client/mixnet/worker-messages.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { startTestNetwork } from './test-network.js'

const minuteMs = 60_000
const halfDay = 12 * 60
/** The intervals at which the SDK reads the node lists, and sweeps its reply blocks. */
const [listsMs, sweepMs] = [5 * minuteMs, 7.5 * minuteMs]

const startMs = Date.now()
let nowMs = startMs
Date.now = () => nowMs
globalThis.Date = new Proxy(Date, {
  construct: (real, given) => Reflect.construct(real, given.length > 0 ? given : [nowMs]),
})
const network = await startTestNetwork({ gateways: 1, bandwidthSeconds: 7 * 86_400 })
const intervals: { readonly call: () => void; readonly ms: number }[] = []
const realSetInterval = setInterval
globalThis.setInterval = ((call: () => void, ms: number) => {
  intervals.push({ call, ms })
  return realSetInterval(() => {}, ms).unref()
}) as typeof setInterval

const sdk = new WebAssembly.Module(
  readFileSync(
    createRequire(import.meta.url).resolve(
      '@nymproject/nym-client-wasm-node/nym_client_wasm_bg.wasm',
    ),
  ),
)

async function open(clientId: string, run: typeof runStreamWorker) {
  const inbox = new Inbox()
  const seen = {
    supplies: [] as [string, number][],
    downloadMs: 0,
    renewals: [] as [senderTag: string, endMinute: number][],
  }
  let post = (_message: ToWorker): void => {}
  const startThreads: StartThreads = (start, { onMessage }) => {
    void run(start, {
      indexedDB,
      compileSdk: async () => sdk,
      pacer: openNodeSocket,
      listen(listener) {
        post = listener
      },
      tell(message) {
        if (message.kind === 'directory') seen.downloadMs = message.download.atMs
        if (message.kind === 'renewed')
          seen.renewals.push([message.senderTag, (message.endMs - startMs) / minuteMs])
        if (message.kind === 'supplied') seen.supplies.push([message.senderTag, message.count])
        setImmediate(onMessage, message)
      },
    })
    return { post: (message) => post(message), terminate: async () => {} }
  }
  // Without retransmissions, a reply through an invalid block never arrives.
  const options = {
    apiUrl: network.apiUrl,
    coverTraffic: false,
    averageHopDelayMs: 0,
    ackPatienceMs: 600_000,
  }
  const transport = new SdkTransport(
    options,
    { clientId, wish: { mayMove: false }, startThreads },
    inbox,
  )
  await transport.connect()
  return { transport, inbox, seen, check: () => post({ kind: 'check' }) }
}

const node = await open('node', runRenewingStreamWorker)
const idle = await open('idle', runStreamWorker)
t.teardown(async () => {
  await Promise.all([node, idle].map(({ transport }) => transport.close()))
  await network.close()
})

/** Fires intervals, and lets the clients act on them while a packet goes through the mixnet. */
async function fire(intervalMs: number): Promise<void> {
  for (const { call, ms } of intervals) if (ms === intervalMs) call()
  const { length } = node.inbox.frames
  await node.transport.send(node.transport.address, utf8('loop'), 0)
  await node.inbox.until(() => node.inbox.frames.length > length, 'the loop')
}

async function advanceTo(minute: number): Promise<void> {
  nowMs = startMs + minute * minuteMs
  for (const { check, seen } of [node, idle]) {
    check()
    await until(() => seen.downloadMs === nowMs, 'the directory is downloaded')
  }
  await fire(listsMs)
  await fire(sweepMs)
}

t.test('an idle sender gets replies before, during and after two key rotations', async (t) => {
  await advanceTo(120)
  await idle.transport.send(node.transport.address, utf8('the only request'), 30)
  const { senderTag } = await node.inbox.frame(
    (frame) => frame.senderTag !== undefined,
    'the request',
  )
  for (const period of [1, 2, 3, 4]) {
    for (const minute of [-8, 1, 8, 16, 23, 31, 46, 53, 61, 120]) {
      await advanceTo(period * halfDay + minute)
      if (minute === 23)
        await until(() => node.seen.renewals.length === period, 'the blocks are renewed')
      if (![8, 46, 120].includes(minute)) continue
      const text = `minute ${minute} of period ${period}`
      await node.transport.reply(senderTag, utf8(text))
      await t.resolves(
        idle.inbox.frame(({ bytes }) => sameBytes(bytes, utf8(text)), text),
        text,
      )
    }
    const endMinute = (period + 1) * halfDay + 40
    t.strictSame(node.seen.renewals.at(-1), [senderTag, endMinute])
    t.equal(node.transport.replyBlocksEndMs, startMs + endMinute * minuteMs)
  }
})

t.test('reports the blocks that a sender supplies when they have run out', async (t) => {
  const { senderTag } = await node.inbox.frame(
    (frame) => frame.senderTag !== undefined,
    'the request',
  )
  const { supplies } = node.seen
  supplies.length = 0
  for (let i = 0; i < 200 && supplies.length === 0; i++) {
    await node.transport.reply(senderTag, utf8(`reply ${i}`))
    await idle.inbox.frame(({ bytes }) => sameBytes(bytes, utf8(`reply ${i}`)), 'the reply')
  }
  t.strictSame(supplies[0], [senderTag, 10])
})
