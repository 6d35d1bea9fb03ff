/**
 * Runs a stand-in for nym-client, with nymCHAT clients on an in-memory mixnet behind it. nymchat.ts starts this process
 * and runs the node in another one, because the real server also had its own process when it was measured.
 */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import process from 'node:process'
import { WebSocketServer } from 'ws'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { serveApplicationSocket } from '../nym-client/application.js'
import { IncomingQueue } from '../nym-client/incoming-queue.js'
import {
  measureNymchatRates,
  type NymchatRates,
  openNymchatBenchClient,
} from './nymchat-clients.js'

export interface MeasureRequest {
  readonly server: string
  readonly clients: number
  readonly counts: NymchatRates
}

export type StandInMessage =
  { readonly url: string } | { readonly rates: NymchatRates } | { readonly error: string }

const network = createMemoryNetwork()
const postbox = new IncomingQueue()
const transport = await network.open({ onFrame: (frame) => postbox.enqueueDroppingOldest(frame) })
const websockets = new WebSocketServer({ host: '127.0.0.1', port: 0 })
websockets.on('connection', (websocket) => serveApplicationSocket(websocket, transport, postbox))
await once(websockets, 'listening')

async function openClientsAndMeasureRates({
  server,
  clients: count,
  counts,
}: MeasureRequest): Promise<NymchatRates> {
  const open = () => openNymchatBenchClient(server, (events) => network.open(events))
  const clients = await Promise.all(Array.from({ length: count }, open))
  return measureNymchatRates(clients, counts, 1)
}

function sendToParent(message: StandInMessage): void {
  process.send?.(message)
}

process.on('message', (request: MeasureRequest) => {
  openClientsAndMeasureRates(request).then(
    (rates) => sendToParent({ rates }),
    (error: unknown) => sendToParent({ error: String(error) }),
  )
})
sendToParent({ url: `ws://127.0.0.1:${(websockets.address() as AddressInfo).port}` })
