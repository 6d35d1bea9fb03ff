/**
 * Finds the SDK client that a frame from the gateway is meant for. Passing each frame to all clients would cost too
 * much processor time.
 *
 * The SDK generates 16 random bytes for the IV of an ack and for the key of a reply block, and a frame begins with that
 * IV or with the hash of that key. So the client that generated those bytes is the receiver.
 */
import { blake3 } from '@noble/hashes/blake3.js'
import { routerEntriesMax } from '../settings.js'

export const randomValueBytes = 16
/** The length of an ack's plaintext, which is its IV and the encrypted id of a fragment. */
export const ackBytes = 21

export interface FrameRoute {
  readonly client: number
  /** The IV of the ack, or the key of the reply. */
  readonly drawn: Uint8Array
}

export class FrameRouter {
  readonly #valuesByClient = new Map<number, Map<string, Uint8Array>>()

  addRouteFromRandomBytes(client: number, bytes: Uint8Array): void {
    if (bytes.length !== randomValueBytes) return
    const drawn = bytes.slice()
    const values = this.#valuesByClient.get(client) ?? new Map<string, Uint8Array>()
    this.#valuesByClient.set(
      client,
      values.set(lookupKeyOf(drawn), drawn).set(lookupKeyOf(blake3(drawn)), drawn),
    )
    for (const oldest of values.keys()) {
      if (values.size <= routerEntriesMax) break
      values.delete(oldest)
    }
  }

  /** Returns the route of the client that expects this plaintext, if any, and removes that route. */
  takeMatchingRoute(plaintext: Uint8Array): FrameRoute | undefined {
    const lookupKey = lookupKeyOf(plaintext)
    for (const [client, values] of this.#valuesByClient) {
      const drawn = values.get(lookupKey)
      if (drawn === undefined) continue
      values.delete(lookupKeyOf(drawn))
      values.delete(lookupKeyOf(blake3(drawn)))
      return { client, drawn }
    }
    return undefined
  }

  removeRoutesOfClient(client: number): void {
    this.#valuesByClient.delete(client)
  }
}

export function lookupKeyOf(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes.subarray(0, 8))
}
