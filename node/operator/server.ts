/** The server side of the operator socket, which answers commands on a running node. */
import { rmSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { RefusedError } from '../../proto/errors.js'
import type { Logger } from '../loggers.js'
import {
  operatorConnectionsMax,
  operatorIdleTimeoutMs,
  operatorRequestLineBytesMax,
} from '../settings.js'
import { listenOnOwnerOnlySocket } from './private-socket.js'
import { OperatorError, usableSocketPath } from './protocol.js'

/** The arguments of an operator's request, parsed from JSON but not validated. */
export type OperatorArguments = Readonly<Record<string, unknown>>

/**
 * The handler for one kind of request. If it throws an OperatorError or RefusedError, the message is sent to the
 * operator.
 */
export type OperatorHandler =
  | {
      readonly kind: 'json'
      readonly answer: (args: OperatorArguments) => object | Promise<object>
    }
  /** A streaming handler, which yields progress and finally the result. It is stopped if the operator disconnects. */
  | { readonly kind: 'lines'; readonly answer: (args: OperatorArguments) => AsyncIterable<object> }
  | { readonly kind: 'bytes'; readonly answer: (args: OperatorArguments) => Iterable<Uint8Array> }

export interface OperatorServerDeps {
  /**
   * The path of the socket. The caller holds the data directory's lock, so an existing socket file belongs to a dead
   * node.
   */
  readonly path: string
  /** The handlers, keyed by the request's `ask` field. */
  readonly answers: ReadonlyMap<string, OperatorHandler>
  readonly log: Logger
}

/**
 * Listens on the operator socket, and returns a function that closes it.
 * @throws SocketPathError, or a system error
 */
export async function listenOnOperatorSocket(
  deps: OperatorServerDeps,
): Promise<() => Promise<void>> {
  const path = usableSocketPath(deps.path)
  rmSync(path, { force: true })
  const sockets = new Set<Socket>()
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    socket.on('error', (error) => deps.log.debug({ reason: error.message }, 'operator left'))
    socket.setTimeout(operatorIdleTimeoutMs, () => socket.destroy())
    readFirstLine(socket, (line) => {
      handleRequest(deps, socket, line).catch((error: Error) => {
        deps.log.warn({ reason: error.message }, 'the operator could not be answered')
        socket.destroy()
      })
    })
  })
  server.maxConnections = operatorConnectionsMax
  await listenOnOwnerOnlySocket(server, path)
  return async () => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()))
    for (const socket of sockets) socket.destroy()
    await closed
  }
}

function readFirstLine(socket: Socket, onLine: (line: string) => void): void {
  let text = ''
  const onData = (chunk: Buffer) => {
    text += chunk.toString('utf8')
    const end = text.indexOf('\n')
    if (end === -1 && text.length <= operatorRequestLineBytesMax) return
    socket.off('data', onData)
    socket.resume()
    onLine(text.slice(0, end === -1 ? 0 : end))
  }
  socket.on('data', onData)
}

async function handleRequest(
  deps: OperatorServerDeps,
  socket: Socket,
  line: string,
): Promise<void> {
  const args = parseRequestOrEmpty(line)
  const ask = typeof args.ask === 'string' ? args.ask : ''
  const handler = deps.answers.get(ask)
  deps.log.debug({ ask: handler === undefined ? 'unknown' : ask }, 'operator')
  if (handler?.kind === 'bytes') {
    await pipeline(Readable.from(handler.answer(args), { objectMode: false }), socket)
    return
  }
  await pipeline(
    Readable.from(runHandlerAndYieldLines(handler, args), { objectMode: false }),
    socket,
  )
}

async function* runHandlerAndYieldLines(
  handler: OperatorHandler | undefined,
  args: OperatorArguments,
): AsyncGenerator<string> {
  try {
    if (handler === undefined)
      throw new OperatorError(
        'unknown request. Restart the node with the same version as this command.',
      )
    if (handler.kind === 'json') yield `${JSON.stringify(await handler.answer(args))}\n`
    if (handler.kind !== 'lines') return
    for await (const one of handler.answer(args)) yield `${JSON.stringify(one)}\n`
  } catch (error) {
    if (!(error instanceof OperatorError || error instanceof RefusedError)) throw error
    yield `${JSON.stringify({ error: error.message })}\n`
  }
}

function parseRequestOrEmpty(line: string): OperatorArguments {
  try {
    const args: unknown = JSON.parse(line)
    return typeof args === 'object' && args !== null ? (args as OperatorArguments) : {}
  } catch {
    return {}
  }
}
