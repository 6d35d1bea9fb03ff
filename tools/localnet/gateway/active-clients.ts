import type { Connection } from './connection.js'
import { alreadyConnected, authenticationRefusedError } from './refusal.js'

/** A connected client that has authenticated or registered. */
export interface ActiveClient {
  /** The client's identity key, in hexadecimal. */
  readonly id: string
  /** The shared key that encrypts the client's frames. */
  readonly key: Buffer
  /** The timestamp that the client signed in its authentication, or the time of its registration. */
  readonly startedAtMs: number
  readonly connection: Connection
}

/** The clients that are connected to a gateway. Each client has at most one connection. */
export class ActiveClients {
  readonly #clients = new Map<string, ActiveClient>()

  get(id: string): ActiveClient | undefined {
    const client = this.#clients.get(id)
    return client?.connection.isOpen() ? client : undefined
  }

  size(): number {
    return this.#clients.size
  }

  all(): Iterable<ActiveClient> {
    return this.#clients.values()
  }

  /**
   * Adds a client.
   * @returns false if another connection of the same client was added first
   */
  add(client: ActiveClient): boolean {
    if (this.get(client.id) !== undefined) return false
    this.#clients.set(client.id, client)
    return true
  }

  remove(client: ActiveClient): void {
    if (this.#clients.get(client.id) === client) this.#clients.delete(client.id)
  }

  clear(): void {
    this.#clients.clear()
  }

  /**
   * Closes a client's older connection so that a new one can replace it. If the older connection answers a ping, it
   * stays and the new one is refused.
   * @throws RefusedError
   */
  async evictUnresponsiveConnection(id: string, startsAtMs: number): Promise<void> {
    const older = this.get(id)
    if (older === undefined) return
    if (startsAtMs <= older.startedAtMs) {
      const reason = 'attempted to overwrite client session with a stale authentication'
      throw authenticationRefusedError(reason)
    }
    if (await older.connection.pingAndAwaitPong())
      throw authenticationRefusedError(alreadyConnected)
    this.remove(older)
    older.connection.closeImmediately()
  }
}
