import {
  type BandwidthAllowance,
  noBandwidth,
  type RegisteredClient,
  StoreFullError,
} from '../gateway/gateway-store.js'

/**
 * The registered clients of a gateway, ordered by when they were last seen. Test runs leave many clients that never
 * return, so a full table evicts the least recently seen.
 */
export interface ClientTable {
  get(client: string): RegisteredClient | undefined
  size(): number
  clients(): readonly string[]
  all(): readonly (readonly [string, RegisteredClient])[]
  /** Adds a client, or replaces the key of a known one. */
  setKey(client: string, key: Buffer): void
  /** Records a login and marks the client as most recently seen. Does nothing if the client is not registered. */
  setAuthenticated(client: string, timestampSeconds: number): void
  /** Updates a client's bandwidth. Does nothing if the client is not registered. */
  setBandwidth(client: string, bandwidth: BandwidthAllowance): void
  delete(client: string): void
  /**
   * Returns the client that must be evicted to make space for `client`, or undefined if there is space.
   * @throws StoreFullError if no client may be evicted
   */
  findClientToEvict(client: string, mayForget: (client: string) => boolean): string | undefined
}

export function createClientTable(clientsMax: number): ClientTable {
  // A Map keeps insertion order, so reinserting an entry marks it as most recently seen.
  const registrations = new Map<string, RegisteredClient>()
  const touch = (client: string, registration: RegisteredClient): void => {
    registrations.delete(client)
    registrations.set(client, registration)
  }
  return {
    get: (client) => registrations.get(client),
    size: () => registrations.size,
    clients: () => [...registrations.keys()],
    all: () => [...registrations],
    setKey(client, key) {
      const { authenticatedAtSeconds = 0, bandwidth = noBandwidth } =
        registrations.get(client) ?? {}
      touch(client, { key, authenticatedAtSeconds, bandwidth })
    },
    setAuthenticated(client, authenticatedAtSeconds) {
      const registration = registrations.get(client)
      if (registration !== undefined) touch(client, { ...registration, authenticatedAtSeconds })
    },
    setBandwidth(client, bandwidth) {
      const registration = registrations.get(client)
      if (registration === undefined) return
      const { key, authenticatedAtSeconds } = registration
      registrations.set(client, { key, authenticatedAtSeconds, bandwidth })
    },
    delete(client) {
      registrations.delete(client)
    },
    findClientToEvict(client, mayForget) {
      if (registrations.has(client) || registrations.size < clientsMax) return undefined
      for (const candidate of registrations.keys()) if (mayForget(candidate)) return candidate
      throw new StoreFullError(`${clientsMax} clients are connected, and no more are served`)
    },
  }
}
