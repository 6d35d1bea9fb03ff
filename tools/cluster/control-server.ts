/** Serves the control socket of a running cluster. */
import { rmSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { listenOnOwnerOnlySocket } from '../../node/operator/private-socket.js'
import { usableSocketPath } from '../../node/operator/protocol.js'
import { ClusterError, exitCodes } from './cluster-error.js'
import {
  type ClusterAnswer,
  type ClusterRequest,
  parseRequest,
  requestLineCharactersMax,
} from './control-protocol.js'

type JsonObject = Readonly<Record<string, unknown>>

/**
 * Handles one control request.
 * @param progress sends a progress report to the client
 * @param signal aborts when the client disconnects
 * @returns the result to send to the client
 * @throws ClusterError
 */
export type HandleRequest = (
  request: ClusterRequest,
  progress: (report: JsonObject) => void,
  signal: AbortSignal,
) => Promise<JsonObject>

const connectionsMax = 32

/**
 * Listens on the control socket.
 * @param path the socket's path. The caller holds the directory's lock, so any file there was left by a dead cluster.
 * @returns a function that closes the server once pending requests are answered
 * @throws SocketPathError, or a system error
 */
export async function listenOnControlSocket(
  path: string,
  handle: HandleRequest,
): Promise<() => Promise<void>> {
  const usable = usableSocketPath(path)
  rmSync(usable, { force: true })
  const sockets = new Map<Socket, ControlRequestProgress>()
  const server = createServer((socket) => {
    sockets.set(socket, serveConnection(socket, handle))
    socket.on('close', () => sockets.delete(socket))
  })
  server.maxConnections = connectionsMax
  await listenOnOwnerOnlySocket(server, usable)
  return async () => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()))
    for (const [socket, { hasAsked, answered }] of sockets) {
      // A connection that has sent no request is destroyed, because it could keep the server open forever.
      if (hasAsked()) answered.then(() => socket.destroySoon())
      else socket.destroy()
    }
    await closed
  }
}

interface ControlRequestProgress {
  readonly hasAsked: () => boolean
  readonly answered: Promise<void>
}

function serveConnection(socket: Socket, handle: HandleRequest): ControlRequestProgress {
  let asked = false
  const line = readLine(socket).then((one) => {
    asked = true
    return one
  })
  return { hasAsked: () => asked, answered: answerRequest(socket, line, handle) }
}

async function answerRequest(
  socket: Socket,
  asked: Promise<string | undefined>,
  handle: HandleRequest,
): Promise<void> {
  const disconnected = new AbortController()
  socket.on('error', () => {})
  socket.once('close', () =>
    disconnected.abort(new ClusterError('Nobody waits for the answer any more.')),
  )
  const send = (answer: ClusterAnswer): void => {
    if (socket.writable) socket.write(`${JSON.stringify(answer)}\n`)
  }
  const line = await asked
  if (line !== undefined) {
    try {
      const request = parseRequest(line)
      send({ done: await handle(request, (progress) => send({ progress }), disconnected.signal) })
    } catch (error) {
      send({ failed: toFailureResponse(error) })
    }
  }
  socket.end()
}

function toFailureResponse(error: unknown) {
  if (error instanceof ClusterError) return { sentence: error.message, exitCode: error.exitCode }
  const sentence = error instanceof Error ? error.message : String(error)
  return { sentence, exitCode: exitCodes.failed }
}

/** Returns the first line from the socket, or undefined if the socket closes before one arrives. */
function readLine(socket: Socket): Promise<string | undefined> {
  return new Promise((resolve) => {
    let text = ''
    const onData = (chunk: string): void => {
      text += chunk
      const end = text.indexOf('\n')
      if (end === -1 && text.length <= requestLineCharactersMax) return
      socket.off('data', onData)
      // Further data is read and discarded, so that the end of the connection is noticed.
      socket.resume()
      resolve(end === -1 ? '' : text.slice(0, end))
    }
    socket.setEncoding('utf8')
    socket.on('data', onData)
    socket.once('close', () => resolve(undefined))
    socket.once('end', () => resolve(undefined))
  })
}
