/** The JSON-RPC client with which a command makes requests to the process that keeps its home open. */

import type { Socket } from 'node:net'
import { JSONRPCErrorException } from 'json-rpc-2.0'
import { ClientError, unlessAborted } from '../../library/helpers.js'
import { ToldError } from '../failures.js'
import type { ProgressOutput, Told } from '../progress.js'
import { type HomeEvent, homeEventKinds } from '../server/home-events.js'
import { isObject, openRpc, type RpcConnection, socketStreams } from './rpc-connection.js'
import { endedError, rpcErrorOf } from './rpc-errors.js'

/** The description of the open home that the other process returns for `settings`. */
export interface RemoteFacts {
  /** The command that has the home open, such as `rookery serve`. */
  readonly holder: string
  readonly process: number
  readonly invite: string | undefined
  /** The stored mixnet configuration as JSON, which `storedMixnet` parses. */
  readonly mixnet: string | undefined
  /** The names of the home. */
  readonly names: readonly string[]
  readonly isOnline: boolean
  /** The server and account name, if the process is connected to a nymCHAT server instead of the federation. */
  readonly nymchat?: { readonly server: string; readonly name: string } | undefined
}

export interface RemoteCalls extends RemoteFacts {
  /**
   * Aborts when the command must end: either the user stopped it, or the other process exited, in which case the reason
   * is a HomeError.
   */
  readonly signal: AbortSignal
  /**
   * Makes a request. One made after the user has stopped the command is not aborted, because it is part of a graceful
   * shutdown.
   * @throws RemoteError, ClientError `aborted`, HomeError `ended`
   */
  request(method: string, params: object): Promise<unknown>
  /** Sets the listener for the notifications of one method. */
  hear(method: string, listener: (params: unknown) => void): void
  /**
   * Subscribes to all further events of the home.
   * @param as The name whose events are wanted. If undefined, the active name.
   */
  follow(as: string | undefined, listener: (event: HomeEvent) => void): Promise<void>
  close(): void
}

/**
 * Connects to the other process.
 * @returns Undefined if it is exiting, or is an older version that accepts only whole command lines.
 */
export async function openRemoteCalls(
  socket: Socket,
  { signal, feedback }: { readonly signal: AbortSignal; readonly feedback: ProgressOutput },
): Promise<RemoteCalls | undefined> {
  const connection = openRpc(socketStreams(socket), {
    lineBytesMax: Number.POSITIVE_INFINITY,
    errorOf: rpcErrorOf,
  })
  const close = () => {
    connection.close()
    socket.unref()
  }
  const told = await unlessAborted(connection.request('settings'), signal).catch(() => undefined)
  const facts = factsIn(told)
  if (facts === undefined) {
    close()
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    return undefined
  }
  const gone = new AbortController()
  connection.lastHeard.addEventListener('abort', () => gone.abort(endedError()))
  connection.method('progress', (params) => {
    if (isObject(params)) feedback.tell(params as Told)
  })
  const request = async (method: string, params: object) => {
    const asked = connection.request(method, params)
    try {
      return await (signal.aborted ? asked : unlessAborted(asked, signal))
    } catch (error) {
      throw failureIn(error, connection)
    }
  }
  return {
    ...facts,
    signal: AbortSignal.any([signal, gone.signal]),
    request: (method, params) => request(method, { ...params, progress: true }),
    hear: (method, listener) => connection.method(method, listener),
    async follow(as, listener) {
      for (const kind of Object.keys(homeEventKinds)) {
        connection.method(kind, (data) => listener({ kind, data } as HomeEvent))
      }
      await request('subscribe', { as, markRead: false })
    },
    close,
  }
}

/**
 * Parses the result of `settings`. Returns undefined if it comes from an older version, which lacks the required
 * fields.
 */
function factsIn(told: unknown): RemoteFacts | undefined {
  if (!isObject(told) || !('holder' in told) || !Array.isArray(told.names)) return undefined
  const textIn = (value: unknown) => (typeof value === 'string' ? value : undefined)
  return {
    holder: String(told.holder),
    process: Number(told.process),
    invite: textIn(told.invite),
    mixnet: textIn(told.mixnet),
    names: told.names.map(String),
    isOnline: told.isOnline === true,
    nymchat: isObject(told.nymchat)
      ? { server: String(told.nymchat.server), name: String(told.nymchat.name) }
      : undefined,
  }
}

function failureIn(error: unknown, { lastHeard }: RpcConnection): unknown {
  if (error instanceof ClientError) return error
  if (lastHeard.aborted) return endedError()
  if (!(error instanceof JSONRPCErrorException)) return error
  const { code = 'bug', ...details } = isObject(error.data) ? error.data : {}
  return new ToldError(String(code), error.message, details)
}
