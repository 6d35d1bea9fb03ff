/**
 * Saturates a node. Clients and mixes cost several times as much as the node, so one machine cannot do that with them.
 * This relay stands before the node's gateway, delivers made-up requests, and counts and discards the answers. All other
 * traffic, such as the node's loop probes, goes through the local mixnet.
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { WebSocket, WebSocketServer } from 'ws'
import { parseAddress, senderTagBytes } from '../../../client/mixnet/address.js'
import { unlimitedBandwidth } from '../../../client/mixnet/gateway-text-frames.js'
import { ackBytes } from '../../../client/mixnet/stream/frame-router.js'
import { encodePaddedAddress, parseNodeAddress } from '../../../client/mixnet/wire/node-address.js'
import {
  pushedMessageKind,
  sealFrame,
  tryDecryptFrame,
} from '../../../client/mixnet/wire/sealed-frame.js'
import { headerBytes, payloadSeedBytes } from '../../../client/mixnet/wire/sphinx/constants.js'
import { encryptForRecipient, keyHintBytes } from '../../../node/responder/fragment-cipher.js'
import { fragmentBytes, splitMessage } from '../../../node/responder/fragments.js'
import { encodeRepliable, replyKeyBytes } from '../../../node/responder/messages.js'
import { encodeRequest, type RequestBody } from '../../../proto/requests/requests.js'
import type { Localnet } from '../../localnet/index.js'
import { nextRequestId } from '../in-process-node.js'

/** The first hop of the made-up reply blocks, by which answers are recognized. */
const marker = encodePaddedAddress(parseNodeAddress('127.0.0.1', 1), 32)
const blockAfterKey = Buffer.concat([
  randomBytes(headerBytes),
  marker,
  randomBytes(4 * payloadSeedBytes),
])
const forwarded = JSON.stringify({ type: 'send', remaining_bandwidth: unlimitedBandwidth })
/** Below the backlog at which a node drops requests. */
const openPacketsMax = 96
/** After this silence, the open requests count as dropped or refused. */
const stallMs = 1_000

export interface Load {
  readonly request: RequestBody
  /** The size of its answer. */
  readonly packets: number
}

export type LoadKind = 'lookup' | 'chunk'

export interface LoadTarget {
  readonly address: string
  readonly gatewayKey: Uint8Array
  readonly loads: Readonly<Record<LoadKind, Load>>
}

export interface LoadGateway {
  /** The nym-api that lists this relay as the gateway. */
  readonly apiUrl: string
  /** Sends requests, each with a new sender tag, until the node has sent the packets of `count` answers. */
  saturate(target: LoadTarget, kind: LoadKind, count: number): Promise<void>
  /** Requests chunks under some tags, without waiting for answers, until the returned function is called. */
  flood(target: LoadTarget, tagCount: number, packetsPerSecond: number): () => void
  close(): void
}

export async function startLoadGateway({ apiUrl, gateways }: Localnet): Promise<LoadGateway> {
  const server = createServer(async (request, response) => {
    const document = await (await fetch(new URL(request.url ?? '', apiUrl))).text()
    response.end(document.replace(/"ws_port":\d+/, `"ws_port":${port}`))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  let node: WebSocket | undefined
  let takeAnswer: (frame: Buffer) => boolean = () => false
  new WebSocketServer({ server }).on('connection', (socket) => {
    node = socket
    relay(socket, new WebSocket(gateways[0]?.url ?? ''), (frame) => takeAnswer(frame))
  })
  /** Starts discarding answers, and returns a function that sends one request. */
  function attach(
    target: LoadTarget,
    kind: LoadKind,
    onPacket: () => void,
  ): (tag: Uint8Array) => void {
    const { address, gatewayKey, loads } = target
    const push = (content: Uint8Array): void =>
      node?.send(sealFrame(gatewayKey, pushedMessageKind, content))
    const packetsFor = createRequestSource(address, loads[kind])
    takeAnswer = (frame) => {
      if (!tryDecryptFrame(frame, gatewayKey)?.subarray(1, 8).equals(marker.subarray(0, 7)))
        return false
      node?.send(forwarded)
      push(randomBytes(ackBytes))
      onPacket()
      return true
    }
    return (tag) => packetsFor(tag).forEach(push)
  }
  return {
    apiUrl: `http://127.0.0.1:${port}/api`,
    close: () => void server.close(),
    saturate: (target, kind, count) =>
      new Promise((resolve, reject) => {
        const { packets } = target.loads[kind]
        // Long answers may use only half of the backlog.
        const openMax = packets > 1 ? 1 : openPacketsMax
        let [asked, answered] = [0, 0]
        const send = attach(target, kind, () => {
          if (++answered < count * packets) stall.refresh()
          else resolve(clearTimeout(stall))
          ask()
        })
        const ask = (): void => {
          for (; asked < Math.min(count * packets, answered + openMax); asked += packets)
            send(randomBytes(senderTagBytes))
        }
        const stall = setTimeout(() => {
          if (node?.readyState !== WebSocket.OPEN)
            return reject(new Error('The node has disconnected.'))
          asked = answered
          stall.refresh()
          ask()
        }, stallMs)
        ask()
      }),
    flood(target, tagCount, packetsPerSecond) {
      const send = attach(target, 'chunk', () => {})
      const tags = Array.from({ length: tagCount }, () => randomBytes(senderTagBytes))
      const intervalMs = (1_000 * target.loads.chunk.packets) / packetsPerSecond
      const startMs = performance.now()
      let sent = 0
      const timer = setInterval(() => {
        while (sent * intervalMs < performance.now() - startMs)
          send(tags[sent++ % tagCount] as Buffer)
      }, intervalMs)
      return () => clearInterval(timer)
    },
  }
}

function relay(node: WebSocket, gateway: WebSocket, takeAnswer: (frame: Buffer) => boolean): void {
  const opened = once(gateway, 'open')
  gateway.on('message', (data, binary) => node.send(data, { binary }))
  node.on('close', () => gateway.close())
  node.on('message', (data: Buffer, binary) => {
    if (!(binary && takeAnswer(data))) void opened.then(() => gateway.send(data, { binary }))
  })
}

/** All requests share one ephemeral key, and so one keystream. That saves time here, but none in the node. */
function createRequestSource(
  address: string,
  { request: body, packets }: Load,
): (tag: Uint8Array) => Uint8Array[] {
  const keystream = encryptForRecipient(
    parseAddress(address).encryption,
    Buffer.alloc(fragmentBytes),
  )
  return (tag) => {
    const bytes = encodeRequest({ id: nextRequestId(), body })
    const blocks = Array.from({ length: packets + 2 }, () =>
      Buffer.concat([randomBytes(replyKeyBytes), blockAfterKey]),
    )
    return splitMessage(encodeRepliable(tag, { blocks, parity: 0, bytes })).map((fragment) => {
      const content = Buffer.concat([Buffer.alloc(keyHintBytes), fragment])
      for (let i = 0; i < content.length; i++) content[i] = (content[i] ?? 0) ^ (keystream[i] ?? 0)
      return content
    })
  }
}
