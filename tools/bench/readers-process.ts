/**
 * Simulates many recipients who download one picture at the same moment, each with a separate Nym client. It is started
 * by files.ts. Real recipients would use other computers, so this process gets only the processor time that the node,
 * the mixnet and the sender leave.
 */
import { constants, setPriority } from 'node:os'
import { type Client, connect, contextOf } from '../../client/core/connect.js'
import type { AttachedFile } from '../../client/messaging/content/attached-file.js'
import { ChunkFetcher } from '../../client/messaging/files/chunk-fetcher.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { serveParent } from '../people/user-process.js'
import { runAndTimeConcurrentJobs } from './measure.js'

export interface ReadersRequest {
  readonly invite: string
  readonly apiUrl: string
  readonly averageHopDelayMs: number
  readonly readers: number
  readonly file: AttachedFile
}

/** The number of chunks downloaded in parallel, as in `FileTransfers`. */
const chunksAtOnce = 2
const timeoutMs = 300_000

async function download(client: Client, file: AttachedFile): Promise<void> {
  const { federation, clock, closed: signal } = contextOf(client)
  const downloader = new ChunkFetcher({
    clock,
    signal,
    file,
    patienceMs: timeoutMs,
    open: async () => ({ federation, close: async () => {} }),
    others: async () => [],
    onWaiting: () => {},
  })
  await runAndTimeConcurrentJobs(
    file.pieces,
    chunksAtOnce,
    async (number) => void (await downloader.fetchAndDecryptChunk(number)),
  )
}

// Threads that start later inherit this priority.
setPriority(constants.priority.PRIORITY_LOW)
const clients: Client[] = []

const calls = {
  async connect({ invite, readers, ...mixnet }: Omit<ReadersRequest, 'file'>): Promise<void> {
    while (clients.length < readers) {
      const client = await connect({
        invite,
        signatures: nodeSignatures,
        openCarrier: (events) => openNymWasmTransport({ ...mixnet, coverTraffic: false }, events),
      })
      clients.push(client)
    }
  },
  async download(file: AttachedFile): Promise<void> {
    await Promise.all(clients.map((client) => download(client, file)))
  },
}

export type ReaderCalls = typeof calls

serveParent(calls)
