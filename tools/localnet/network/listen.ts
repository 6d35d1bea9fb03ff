import { once } from 'node:events'
import type { AddressInfo, Server } from 'node:net'

/** A server could not listen on the requested port. */
export class ListenError extends Error {
  override readonly name = 'ListenError'

  /** Whether another program uses the port. */
  get isInUse(): boolean {
    return (this.cause as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE'
  }
}

/**
 * Starts a server listening.
 * @param port The port, or 0 for any free one.
 * @returns the actual port
 * @throws ListenError with a message that says what to change
 */
export async function listenAndGetPort(
  server: Server,
  host: string,
  port: number,
  serverName: string,
): Promise<number> {
  server.listen(port, host)
  try {
    await once(server, 'listening')
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code
    const reasons: Record<string, string> = {
      EADDRINUSE: `port ${port} of ${host} is in use`,
      EACCES: `port ${port} of ${host} needs more rights`,
      EADDRNOTAVAIL: `${host} is not an address of this machine`,
      ENOTFOUND: `the host name ${host} is unknown`,
    }
    const reason = reasons[code ?? ''] ?? String(error)
    throw new ListenError(`${serverName} cannot listen: ${reason}`, { cause: error })
  }
  return (server.address() as AddressInfo).port
}
