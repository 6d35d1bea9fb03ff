/** Serves JSON-RPC requests on the socket of a home that this process keeps open. */

import type { Socket } from 'node:net'
import { homeSocketPath, listenAtSocketPath } from '../connection/home-socket.js'
import {
  openRpcConnection,
  type RpcConnection,
  type RpcStreams,
  socketStreams,
} from '../connection/rpc-connection.js'
import { toJsonRpcError } from '../connection/rpc-errors.js'
import { requestLineBytesMax } from '../limits.js'
import type { ProgressOutput } from '../progress.js'
import { createRpcService, type SharedHome } from './rpc-service.js'

export interface HomeServer {
  /** The path of the home's socket, or undefined if it could not be created. */
  readonly socketPath: string | undefined
  /** Serves requests on these streams, in addition to the home's socket. */
  answer(streams: RpcStreams): RpcConnection
  /** Closes the socket and all connections. */
  close(): Promise<void>
}

/** Further methods that the server offers on each connection. */
export interface ExtraService {
  serve(connection: RpcConnection): void
  /** Ends the calls that are still running. */
  close(): Promise<void>
}

/** If the socket cannot be created, the server shows a warning, and other commands wait until the home is closed. */
export async function startHomeServer(
  shared: SharedHome,
  extra: ExtraService,
  feedback: Pick<ProgressOutput, 'show'>,
): Promise<HomeServer> {
  const programs = createRpcService(shared)
  const { folder } = shared.opened.home
  const connections = new Set<RpcConnection>()
  const answer = (streams: RpcStreams) => {
    const connection = openRpcConnection(streams, {
      lineBytesMax: requestLineBytesMax,
      errorOf: toJsonRpcError,
    })
    connections.add(connection)
    connection.signal.addEventListener('abort', () => connections.delete(connection))
    programs.serve(connection)
    extra.serve(connection)
    return connection
  }
  const onConnection = (socket: Socket) => void answer(socketStreams(socket))
  const path = homeSocketPath(folder)
  const socket = await listenAtSocketPath(path, onConnection).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error)
    feedback.show(`Warning: other commands must wait until this one ends: ${reason}`)
    return undefined
  })
  return {
    socketPath: socket?.path,
    answer,
    async close() {
      socket?.close()
      await extra.close()
      for (const connection of connections) connection.close()
    },
  }
}
