/** Requests of a command to the process that keeps its home open. */

import type { Socket } from 'node:net'
import { JSONRPCErrorException } from 'json-rpc-2.0'
import { ClientError, unlessAborted } from '../../library/helpers.js'
import { ToldError } from '../failures.js'
import type { ProgressOutput, Told } from '../progress.js'
import { type HomeEvent, homeEventKinds } from '../server/home-events.js'
import { isObject, openRpc, type RpcConnection, socketStreams } from './rpc-connection.js'
import { endedError, rpcErrorOf } from './rpc-errors.js'

/** What a process tells of the home that it keeps open. */
export interface RemoteFacts {
  /** As it was typed: `rookery serve`. */
  readonly holder: string
  readonly process: number
  readonly invite: string | undefined
  /** JSON, for `storedMixnet`. */
  readonly mixnet: string | undefined
  /** Of the home. */
  readonly names: readonly string[]
  readonly isOnline: boolean
  /** It is at a nymCHAT server instead, with this name. */
  readonly nymchat?: { readonly server: string; readonly name: string } | undefined
}

export interface RemoteCalls extends RemoteFacts {
  /** Fires when the command has to end: its user stops it, or the other process ends, which is the reason then. */
  readonly signal: AbortSignal
  /** What is asked after the user has stopped it belongs to an orderly end. @throws ToldError, ClientError `aborted`, HomeError `ended` */
  request(method: string, params: object): Promise<unknown>
  /** Takes notifications of one method. */
  hear(method: string, listener: (params: unknown) => void): void
  /** Tells what happens in the home from now on. @param as of which name; undefined: the one that speaks */
  follow(as: string | undefined, listener: (event: HomeEvent) => void): Promise<void>
  close(): void
}

/** @returns undefined: the process ends, or is of a version that takes whole commands only */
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

/** @returns undefined: they are of an earlier version, which tells less */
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
