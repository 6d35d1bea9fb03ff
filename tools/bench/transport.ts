/** Benchmarks the Nym WASM transport over the local mixnet without mix delay: connecting, round trips and sending. */

import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { Frame, ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { createResultRow, quantile, type Row, runAndTimeConcurrentJobs, timed } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'

export async function benchTransport(): Promise<Row[]> {
  const mixnet = await startMixnetProcess('--mean-delay-ms', '0')
  const open = (events: TransportEvents): Promise<ServerTransport> =>
    openNymWasmTransport(
      { apiUrl: mixnet.apiUrl, coverTraffic: false, averageHopDelayMs: 0 },
      events,
    )
  try {
    const connects = await measureConnectTimes(open)
    const roundTrips = await measureRoundTripTimes(open, 100)
    const perSecond = await messagesPerSecond(open, 400)
    return [
      createResultRow('Carrier, connect, p50', quantile(connects, 0.5), 'ms', {
        target: { of: 'value', atMost: 1000 },
      }),
      createResultRow('Carrier, question and SURB reply, p50', quantile(roundTrips, 0.5), 'ms'),
      createResultRow('Carrier, question and SURB reply, p90', quantile(roundTrips, 0.9), 'ms'),
      createResultRow('Carrier, 200-byte messages, one sender', perSecond, 'messages/s'),
    ]
  } finally {
    await mixnet.stop()
  }
}

/**
 * Returns the round trips per second with no node involved, which is the most that the SDK and the mixnet allow on
 * these cores. Requests have the size of a lookup, and responses that of a certificate.
 */
export async function measureBareRoundTrips(apiUrl: string, count: number, concurrency: number) {
  const open: Open = (events) =>
    openNymWasmTransport({ apiUrl, coverTraffic: false, averageHopDelayMs: 0 }, events)
  const answer = new Uint8Array(600)
  const answerer: ServerTransport = await open({
    onFrame: ({ senderTag, bytes }) => {
      if (senderTag === undefined) return
      answer.set(bytes.subarray(0, 4))
      void answerer.reply(senderTag, answer.slice())
    },
  })
  const waiting = new Map<number, () => void>()
  const onFrame = ({ bytes }: Frame): void => waiting.get(readLeadingUint32(bytes))?.()
  const askers = await Promise.all([open({ onFrame }), open({ onFrame })])
  const exchange = (size: number, first: number) =>
    runAndTimeConcurrentJobs(size, concurrency, async (i) => {
      const request = new Uint8Array(40)
      new DataView(request.buffer).setUint32(0, first + i)
      const answered = new Promise<void>((resolve) => waiting.set(first + i, resolve))
      await askers[i % 2]?.send(answerer.address, request, 2)
      await answered
      waiting.delete(first + i)
    })
  await exchange(Math.ceil(count / 10), 0)
  const { perSecond } = await exchange(count, count)
  await Promise.all([...askers, answerer].map((carrier) => carrier.close()))
  return perSecond
}

function readLeadingUint32(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(0)
}

type Open = (events: TransportEvents) => Promise<ServerTransport>

async function measureConnectTimes(open: Open): Promise<number[]> {
  const times: number[] = []
  for (let i = 0; i < 7; i++) {
    const { value, ms } = await timed(open({ onFrame() {} }))
    times.push(ms)
    await value.close()
  }
  return times
}

/** Returns the times of `count` sequential round trips in ms, after ten round trips of warm-up. */
async function measureRoundTripTimes(open: Open, count: number): Promise<number[]> {
  let arrived: (frame: Frame) => void = () => {}
  const answerer: ServerTransport = await open({
    onFrame: ({ senderTag, bytes }) => {
      if (senderTag !== undefined) void answerer.reply(senderTag, bytes)
    },
  })
  const asker = await open({ onFrame: (frame) => arrived(frame) })
  const times: number[] = []
  for (let i = 0; i < count + 10; i++) {
    const reply = new Promise<Frame>((resolve) => {
      arrived = resolve
    })
    const request = asker.send(answerer.address, new Uint8Array(200).fill(i), 2)
    const { ms } = await timed(Promise.all([request, reply]))
    if (i >= 10) times.push(ms)
  }
  await Promise.all([asker.close(), answerer.close()])
  return times
}

async function messagesPerSecond(open: Open, count: number): Promise<number> {
  let left = count
  let done: () => void = () => {}
  const all = new Promise<void>((resolve) => {
    done = resolve
  })
  const receiver = await open({
    onFrame: () => {
      left -= 1
      if (left === 0) done()
    },
  })
  const sender = await open({ onFrame() {} })
  const bytes = new Uint8Array(200)
  const sends = Array.from({ length: count }, () => sender.send(receiver.address, bytes, 0))
  const { ms } = await timed(Promise.all([...sends, all]))
  await Promise.all([sender.close(), receiver.close()])
  return count / (ms / 1000)
}
