/**
 * Measures the memory that a node's transport keeps for a logged-in, idle user. The Nym client holds the user's reply
 * blocks (SURBs) in WASM memory, which the node's own heap figures do not include.
 */
import { BroadcastChannel, Worker } from 'node:worker_threads'
import { buildNymConfigOverride } from '../../client/mixnet/client-override.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { localAckWaitMs } from '../../client/mixnet/settings.js'
import type { FromWorker, WorkerStart } from '../../client/mixnet/worker-messages.js'
import { replyBlocksKept } from '../../proto/limits.js'
import { createResultRow, type Row } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'

/** The number of users who log in before the measurement, so that the client's one-time allocations are not counted. */
const warmUpUsers = 16
/** The most users to measure. WASM memory grows in steps of 64 KiB, so this many give a figure accurate to a tenth. */
const measuredUsersMax = 96
const measuringMs = 45_000
/**
 * The number of users who log in at once. Each is a separate Nym client, and more of them cause more retransmissions.
 */
const concurrentLogins = 4
const memoryChannel = 'memory of the Nym client'
const tuning = { coverTraffic: false, averageHopDelayMs: 0, ackPatienceMs: localAckWaitMs }

export async function benchReplyBlocks(): Promise<Row[]> {
  const mixnet = await startMixnetProcess('--mean-delay-ms', '0')
  try {
    const answerer = await openMeasuredClient(mixnet.apiUrl)
    try {
      const { bytes, users } = await bytesPerUser(mixnet.apiUrl, answerer)
      const what = `  beside it, in the Nym client: ${replyBlocksKept} SURBs each, of ${users} users`
      return [createResultRow(what, bytes, 'bytes')]
    } finally {
      await answerer.close()
    }
  } finally {
    await mixnet.stop()
  }
}

type MeasuredClient = Awaited<ReturnType<typeof openMeasuredClient>>

async function bytesPerUser(apiUrl: string, answerer: MeasuredClient) {
  /** Logs in up to `usersMax` more users, and returns the size of the WASM memory afterwards. */
  const logInUsers = async (usersMax: number, untilMs: number) => {
    const last = answerer.tags.size + usersMax
    let next = answerer.tags.size
    const logInLoop = async () => {
      while (next < last && performance.now() < untilMs)
        await sendLoginReplyBlocks(apiUrl, answerer, next++)
    }
    await Promise.all(Array.from({ length: concurrentLogins }, logInLoop))
    return answerer.memoryBytes()
  }
  const before = await logInUsers(warmUpUsers, Number.POSITIVE_INFINITY)
  const after = await logInUsers(measuredUsersMax, performance.now() + measuringMs)
  const users = answerer.tags.size - warmUpUsers
  return { bytes: (after - before) / users, users }
}

/** Sends as many reply blocks as a login would, and disconnects. The node's Nym client keeps the reply blocks. */
async function sendLoginReplyBlocks(
  apiUrl: string,
  answerer: MeasuredClient,
  user: number,
): Promise<void> {
  const asker = await openNymWasmTransport({ apiUrl, ...tuning }, { onFrame() {} })
  const received = answerer.hears(user)
  await asker.send(answerer.address, new Uint8Array(200).fill(user), replyBlocksKept)
  await received
  await asker.close()
}

/** Opens a node's Nym client without a node behind it. It receives frames and never replies. */
async function openMeasuredClient(apiUrl: string) {
  const start: WorkerStart = {
    clientId: 'rookery',
    failedBefore: [],
    moves: [],
    directoryHistory: {},
    pace: undefined,
    hasPacerThread: false,
    isUser: false,
    apiUrls: [apiUrl],
    wish: { tls: false },
    attempt: 0,
    identity: undefined,
    isForgotten: false,
    clientOverride: buildNymConfigOverride(tuning, { isUser: false }),
  }
  const worker = new Worker(new URL('./measured-nym-worker.js', import.meta.url), {
    workerData: { start },
    execArgv: [],
    stdout: true,
    stderr: true,
  })
  worker.stdout.resume()
  worker.stderr.resume()
  const tags = new Set<string>()
  const waiting = new Map<number, () => void>()
  const address = await new Promise<string>((resolve, reject) => {
    worker.once('error', reject)
    worker.on('message', (message: FromWorker) => {
      if (message.kind === 'ready') resolve(message.address)
      else if (message.kind === 'unready') reject(new Error(message.reason))
      else if (message.kind === 'frame' && message.senderTag !== undefined) {
        tags.add(message.senderTag)
        waiting.get(message.bytes[0] ?? 0)?.()
      }
    })
  })
  const channel = new BroadcastChannel(memoryChannel)
  return {
    address,
    tags,
    /** Resolves when a frame that begins with this byte has arrived. */
    hears: (byte: number) => new Promise<void>((resolve) => waiting.set(byte, resolve)),
    memoryBytes: () =>
      new Promise<number>((resolve) => {
        channel.onmessage = (event) => resolve(Number((event as { data: unknown }).data))
        channel.postMessage('how much')
      }),
    async close() {
      channel.close()
      await worker.terminate()
    },
  }
}
