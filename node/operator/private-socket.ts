/** Listens on and connects to a Unix socket that only its owner may open. */
import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { createConnection, type Server, type Socket } from 'node:net'
import { usableSocketPath } from './protocol.js'

/**
 * Listens on a socket with mode 0600. The umask protects the socket between its creation and the chmod.
 * @throws A system error
 */
export async function listenOnOwnerOnlySocket(server: Server, path: string): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    const mask = process.umask(0o177)
    try {
      server.listen(path, resolve)
    } finally {
      process.umask(mask)
    }
  })
  chmodSync(path, 0o600)
}

/**
 * Connects to the socket. Returns undefined if the file does not exist or no process listens on it.
 * @throws SocketPathError, or a system error
 */
export async function connectIfListening(path: string): Promise<Socket | undefined> {
  const socket = createConnection(usableSocketPath(path))
  try {
    await once(socket, 'connect')
    return socket
  } catch (error) {
    const { code } = error as { code?: unknown }
    if (code === 'ENOENT' || code === 'ECONNREFUSED') return undefined
    throw error
  }
}
