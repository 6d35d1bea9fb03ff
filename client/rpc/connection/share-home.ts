/** Lets other `rookery` commands and other programs use the home that this process keeps open. */
import type { Socket } from 'node:net'
import type { Running } from '../../cli/running.js'
import { createWholeCommands } from '../../cli/whole-commands/run-here.js'
import { createProgramService, type SharedHome } from '../server/program-service.js'
import { homeSocketPath, openSocket } from './home-socket.js'
import { openRpc, type RpcConnection, type RpcStreams, socketStreams } from './rpc-connection.js'
import { rpcErrorOf } from './rpc-errors.js'

/** The maximum length of a request. It is large enough for a message that a command has read from stdin. */
export const lineBytesMax = 8 * 1024 * 1024

export interface Sharing {
  /** The path of the home's socket, or undefined if it could not be created. */
  readonly socketPath: string | undefined
  /** Serves requests on these streams, in addition to the home's socket. */
  answer(streams: RpcStreams): RpcConnection
  /** Closes the socket and all connections. */
  close(): Promise<void>
}

/**
 * Starts serving the home at its socket. If the socket cannot be created, a warning is printed and other commands must
 * wait for the home.
 */
export async function shareHome(running: Running, shared: SharedHome): Promise<Sharing> {
  const programs = createProgramService(shared)
  const { folder } = shared.opened.home
  const { version, ways } = running
  const commands = createWholeCommands({ version, ways, home: folder })
  const connections = new Set<RpcConnection>()
  const answer = (streams: RpcStreams) => {
    const connection = openRpc(streams, { lineBytesMax, errorOf: rpcErrorOf })
    connections.add(connection)
    connection.signal.addEventListener('abort', () => connections.delete(connection))
    programs.serve(connection)
    commands.serve(connection)
    return connection
  }
  const onConnection = (socket: Socket) => void answer(socketStreams(socket))
  const path = homeSocketPath(folder)
  const socket = await openSocket(path, onConnection).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error)
    running.feedback.show(`Warning: other commands must wait until this one ends: ${reason}`)
    return undefined
  })
  return {
    socketPath: socket?.path,
    answer,
    async close() {
      socket?.close()
      await commands.close()
      for (const connection of connections) connection.close()
    },
  }
}
