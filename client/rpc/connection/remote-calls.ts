/** The JSON-RPC client with which a command makes requests to the process that keeps its home open. */

import type { Socket } from 'node:net'
import { JSONRPCErrorException } from 'json-rpc-2.0'
import { ClientError, unlessAborted } from '../../library/helpers.js'
import { RemoteError } from '../failures.js'
import type { ProgressOutput, ProgressUpdate } from '../progress.js'
import { type HomeEvent, homeEventKinds } from '../server/home-events.js'
import { isObject, openRpcConnection, type RpcConnection, socketStreams } from './rpc-connection.js'
import { processEndedError, toJsonRpcError } from './rpc-errors.js'

/** The description of the open home that the other process returns for `settings`. */
export interface RemoteHomeInfo {
  /** The command that has the home open, such as `rookery serve`. */
  readonly holder: string
  readonly process: number
  readonly invite: string | undefined
  /** The stored mixnet configuration as JSON, which `parseStoredMixnet` parses. */
  readonly mixnet: string | undefined
  /** The names of the home. */
  readonly names: readonly string[]
  readonly isOnline: boolean
  /** The server and account name, if the process is connected to a nymCHAT server instead of the federation. */
  readonly nymchat?: { readonly server: string; readonly name: string } | undefined
}

export interface RemoteCalls extends RemoteHomeInfo {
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
  const connection = openRpcConnection(socketStreams(socket), {
    lineBytesMax: Number.POSITIVE_INFINITY,
    errorOf: toJsonRpcError,
  })
  const close = () => {
    connection.close()
    socket.unref()
  }
  const settings = await unlessAborted(connection.request('settings'), signal).catch(
    () => undefined,
  )
  const info = parseRemoteHomeInfo(settings)
  if (info === undefined) {
    close()
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    return undefined
  }
  const gone = new AbortController()
  connection.inputEnded.addEventListener('abort', () => gone.abort(processEndedError()))
  connection.registerMethod('progress', (params) => {
    if (isObject(params)) feedback.tell(params as ProgressUpdate)
  })
  const request = async (method: string, params: object) => {
    const response = connection.request(method, params)
    try {
      return await (signal.aborted ? response : unlessAborted(response, signal))
    } catch (error) {
      throw toLocalError(error, connection)
    }
  }
  return {
    ...info,
    signal: AbortSignal.any([signal, gone.signal]),
    request: (method, params) => request(method, { ...params, progress: true }),
    hear: (method, listener) => connection.registerMethod(method, listener),
    async follow(as, listener) {
      for (const kind of Object.keys(homeEventKinds)) {
        connection.registerMethod(kind, (data) => listener({ kind, data } as HomeEvent))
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
function parseRemoteHomeInfo(settings: unknown): RemoteHomeInfo | undefined {
  if (!isObject(settings) || !('holder' in settings) || !Array.isArray(settings.names))
    return undefined
  const stringOrUndefined = (value: unknown) => (typeof value === 'string' ? value : undefined)
  return {
    holder: String(settings.holder),
    process: Number(settings.process),
    invite: stringOrUndefined(settings.invite),
    mixnet: stringOrUndefined(settings.mixnet),
    names: settings.names.map(String),
    isOnline: settings.isOnline === true,
    nymchat: isObject(settings.nymchat)
      ? { server: String(settings.nymchat.server), name: String(settings.nymchat.name) }
      : undefined,
  }
}

function toLocalError(error: unknown, { inputEnded: lastHeard }: RpcConnection): unknown {
  if (error instanceof ClientError) return error
  if (lastHeard.aborted) return processEndedError()
  if (!(error instanceof JSONRPCErrorException)) return error
  const { code = 'bug', ...details } = isObject(error.data) ? error.data : {}
  return new RemoteError(String(code), error.message, details)
}
