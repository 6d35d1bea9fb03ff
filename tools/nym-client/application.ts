import { type RawData, WebSocket } from 'ws'
import {
  decodeRequest,
  encodeResponse,
  formatTextResponse,
  NymClientFrameError,
  type NymClientRequest,
  type NymClientResponse,
  parseTextRequest,
} from '../../client/mixnet/nym-client-frames.js'
import { replySurbsMax } from '../../client/mixnet/settings.js'
import {
  CarrierError,
  type SenderTag,
  type ServerTransport,
} from '../../client/mixnet/transport.js'
import type { IncomingQueue } from './incoming-queue.js'
import { formatWaitMsMax, frameBytesMax, pendingRequestsMax, unreadBytesMax } from './limits.js'

/** The connection to the application at the other end of the websocket. */
export interface ApplicationConnection {
  /** Resolves when the application has disconnected. */
  readonly left: Promise<void>
  cutOff(): void
}

/** The codes of the native client's ErrorKind: MalformedRequest and Other. */
const malformedRequestCode = 4
const otherErrorCode = 255

/** Serves one application until it disconnects: handles its requests in order, and pushes messages as they arrive. */
export function serveApplicationSocket(
  websocket: WebSocket,
  carrier: ServerTransport,
  queue: IncomingQueue,
): ApplicationConnection {
  // As in the native client, messages are pushed in the format (text or binary) of the last request. Queued messages
  // are held back until the first request shows the format, or until `formatWaitMsMax` has passed.
  let usesText: boolean | undefined
  let tail = Promise.resolve()
  let pending = 0

  const respond = (response: NymClientResponse, asText: boolean) => {
    if (websocket.readyState !== WebSocket.OPEN) return
    websocket.send(asText ? formatTextResponse(response) : encodeResponse(response), pushMessages)
  }
  const pushMessages = () => {
    if (usesText === undefined) return
    while (websocket.readyState === WebSocket.OPEN && websocket.bufferedAmount < unreadBytesMax) {
      const frame = queue.take()
      if (frame === undefined) return
      const { bytes: message, senderTag } = frame
      const response = { kind: 'received', message, ...(senderTag && { senderTag }) } as const
      const content = usesText ? formatTextResponse(response) : encodeResponse(response)
      if (Buffer.byteLength(content) > frameBytesMax) queue.dropped.oversized += 1
      else websocket.send(content, pushMessages)
    }
  }
  const setFormat = (text: boolean) => {
    clearTimeout(formatTimer)
    usesText = text
    pushMessages()
  }
  const formatTimer = setTimeout(() => setFormat(false), formatWaitMsMax)
  websocket.on('message', (data: RawData, isBinary) => {
    setFormat(!isBinary)
    pending += 1
    if (pending >= pendingRequestsMax) websocket.pause()
    tail = tail.then(async () => {
      const response = await handleFrame(data as Buffer, isBinary, carrier)
      if (response !== undefined) respond(response, !isBinary)
      pending -= 1
      if (websocket.isPaused && pending < pendingRequestsMax / 2) websocket.resume()
    })
  })
  // An invalid frame closes this connection, and must not affect anything else.
  websocket.on('error', () => {})
  const left = new Promise<void>((resolve) => {
    websocket.once('close', () => {
      clearTimeout(formatTimer)
      queue.reader = undefined
      resolve()
    })
  })
  queue.reader = pushMessages
  return { left, cutOff: () => websocket.terminate() }
}

/** Parses and performs one request. Any problem with it becomes an `error` response. */
async function handleFrame(
  frame: Buffer,
  isBinary: boolean,
  carrier: ServerTransport,
): Promise<NymClientResponse | undefined> {
  try {
    if (frame.length > frameBytesMax) {
      const text = `a frame has at most ${frameBytesMax} bytes, this one has ${frame.length}`
      return { kind: 'error', code: otherErrorCode, message: text }
    }
    const request = isBinary ? decodeRequest(frame) : parseTextRequest(frame.toString('utf8'))
    return await performRequest(request, carrier)
  } catch (error) {
    return errorResponseOf(error)
  }
}

async function performRequest(
  request: NymClientRequest,
  carrier: ServerTransport,
): Promise<NymClientResponse | undefined> {
  switch (request.kind) {
    case 'selfAddress':
      return { kind: 'selfAddress', address: carrier.address }
    case 'send':
      await carrier.send(request.recipient, request.message, 0)
      return emptyQueueLengthResponse(request.connectionId)
    case 'sendAnonymous': {
      const replySurbs = Math.min(request.replySurbs, replySurbsMax)
      await carrier.send(request.recipient, request.message, replySurbs)
      return emptyQueueLengthResponse(request.connectionId)
    }
    case 'reply':
      await carrier.reply(request.senderTag as SenderTag, request.message)
      return emptyQueueLengthResponse(request.connectionId)
    case 'laneQueueLength':
      return emptyQueueLengthResponse(request.connectionId)
    case 'closedConnection':
      return undefined
  }
}

/**
 * Returns the queue length, which is always 0: there are no lanes here, and an accepted message has already left the
 * queue. Only a request with a connection id gets this response.
 */
function emptyQueueLengthResponse(connectionId: bigint | undefined): NymClientResponse | undefined {
  if (connectionId === undefined) return undefined
  return { kind: 'laneQueueLength', lane: connectionId, queueLength: 0n }
}

function errorResponseOf(error: unknown): NymClientResponse {
  if (error instanceof NymClientFrameError) {
    return { kind: 'error', code: error.code, message: error.message }
  }
  if (error instanceof CarrierError) {
    const code = error.code === 'invalid-address' ? malformedRequestCode : otherErrorCode
    return { kind: 'error', code, message: error.message }
  }
  throw error
}
