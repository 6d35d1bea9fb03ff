/** The bytes that a client may still send, and when that allowance expires. */
export interface BandwidthAllowance {
  readonly bytes: number
  readonly endsAtMs: number
}

export const noBandwidth: BandwidthAllowance = { bytes: 0, endsAtMs: 0 }

/** A gateway's record of a registered client. */
export interface RegisteredClient {
  /** The AES-256-GCM-SIV key that client and gateway share. */
  readonly key: Buffer
  /**
   * The timestamp of the client's last authentication, or 0 before the first. Each must be later than the previous one.
   */
  readonly authenticatedAtSeconds: number
  readonly bandwidth: BandwidthAllowance
}

/** A gateway's store: its registered clients, and the messages queued for those that are offline. */
export interface GatewayStore {
  registration(client: string): RegisteredClient | undefined
  clients(): readonly string[]
  clientCount(): number
  /**
   * Registers a client, and resolves once that is durable. Registering again changes only the key. If there are too
   * many clients, this evicts the least recently seen one that `mayForget` allows.
   * @throws StoreFullError
   */
  register(client: string, key: Buffer, mayForget: (client: string) => boolean): Promise<void>
  /** Records that the client has logged in. Resolves once the timestamp is durable. */
  setAuthenticated(client: string, timestampSeconds: number): Promise<void>
  /**
   * Updates the client's bandwidth in memory immediately. A crash may lose the record of the last half MiB that it
   * used.
   */
  setBandwidth(client: string, bandwidth: BandwidthAllowance): void
  /** Deletes the client's registration and its queued messages. */
  forget(client: string): void
  /** Deletes all clients and messages. Resolves once that is durable. */
  forgetAll(): Promise<void>
  /**
   * Queues a message. The address need not be registered, because its client may be about to register.
   * @param durable Called once the message would survive the end of this process.
   * @returns false if the message does not fit, in which case it is not stored
   */
  enqueue(client: string, message: Buffer, durable: () => void): boolean
  /** Returns the oldest queued messages of a client, without removing them. */
  peek(client: string, max: number): StoredMessage[]
  removeThrough(client: string, sequence: number): void
  totals(): { readonly messages: number; readonly bytes: number }
  /**
   * Deletes the messages that are older than `messageAgeMsMax`.
   * @returns the number deleted
   */
  expire(): number
  close(): Promise<void>
}

export interface StoredMessage {
  readonly sequence: number
  readonly message: Buffer
}

export interface StoreLimits {
  readonly clientsMax: number
  readonly messagesPerClientMax: number
  readonly bytesPerClientMax: number
  readonly bytesPerGatewayMax: number
  readonly messageAgeMsMax: number
}

/** The store has too many clients, and none of them may be evicted. */
export class StoreFullError extends Error {
  override readonly name = 'StoreFullError'
}
