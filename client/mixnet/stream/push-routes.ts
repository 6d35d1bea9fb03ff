/**
 * Finds the client that a frame of the gateway is for. Showing each frame to all clients would cost too much processor time. The SDK
 * draws 16 random bytes for the IV of an ack and for the key of a reply block, and a frame begins with that IV or with the hash
 * of that key. So the client that drew the bytes is the receiver.
 */
import { blake3 } from '@noble/hashes/blake3.js'

const drawBytes = 16
/** The plaintext of an ack: its IV, and the encrypted id of a fragment. */
export const ackBytes = 21
/** Per client, the oldest are forgotten beyond this. A client has a few hundred packets and reply blocks outstanding at most. */
const namesMax = 4_096

export class PushRoutes {
  readonly #names = new Map<number, Set<string>>()

  noteRandom(client: number, bytes: Uint8Array): void {
    if (bytes.length !== drawBytes) return
    const names = this.#names.get(client) ?? new Set()
    this.#names.set(client, names.add(nameOf(bytes)).add(nameOf(blake3(bytes))))
    for (const oldest of names) {
      if (names.size <= namesMax) break
      names.delete(oldest)
    }
  }

  /** Returns the client that expects this plaintext, if any. */
  take(plaintext: Uint8Array): number | undefined {
    const name = nameOf(plaintext)
    for (const [client, names] of this.#names) if (names.delete(name)) return client
    return undefined
  }

  forget(client: number): void {
    this.#names.delete(client)
  }
}

function nameOf(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes.subarray(0, 8))
}
