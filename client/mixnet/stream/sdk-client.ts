/** Starts a client of Nym's unmodified SDK in a WASM instance of its own, with its own clock, random source and websocket. */
import { base58 } from '@scure/base'
import type { PausableClock } from './pausable-clock.js'
import { instantiate, type NymClient, type SdkOptions } from './sdk-bindings.js'

/**
 * The environment that all clients of one stream share. They use one database, and therefore one identity and address.
 */
export interface SdkEnvironment {
  readonly module: WebAssembly.Module
  readonly indexedDB: IDBFactory
  readonly fetch: typeof fetch
  readonly options: SdkOptions
  /** Called with the WASM memory of each new client. */
  readonly onMemory?: ((memory: WebAssembly.Memory) => void) | undefined
  /**
   * Called with the location in the SDK's source at which a client has panicked. The text of a panic could contain
   * anything, so it is dropped.
   */
  readonly onPanic: (location: string) => void
}

export interface SdkClientDeps {
  readonly clock: PausableClock
  readonly openSocket: (url: string) => object
  readonly onMessage: (bytes: Uint8Array, senderTag: string | undefined) => void
  /** Called with all random bytes that the client generates. */
  readonly onRandom: (bytes: Uint8Array) => void
  /** Closes the client's database connections when it fires. */
  readonly stopped: AbortSignal
}

/**
 * The offset of a sender tag's bytes within its object in WASM memory (docs/protocol/nym.md, "Addresses and sender
 * tags").
 */
const senderTagOffset = 4
const senderTagBytes = 16

export async function startSdkClient(
  { module, indexedDB, fetch, options, onMemory, onPanic }: SdkEnvironment,
  { clock, openSocket, onMessage, onRandom, stopped }: SdkClientDeps,
): Promise<NymClient> {
  const silent = (): void => {}
  const error = (text: unknown): void => {
    const location = /panicked at ([^\s:]+:\d+)/.exec(String(text))?.[1]
    if (location !== undefined) onPanic(location)
  }
  const scope = {
    ...clock.globals,
    fetch,
    indexedDB: closeConnectionsOnAbort(stopped, indexedDB),
    // Silence the client, which logs every step, including addresses.
    console: { log: silent, info: silent, debug: silent, warn: silent, error },
    crypto: {
      getRandomValues: (bytes: Uint8Array<ArrayBuffer>) => onRandom(crypto.getRandomValues(bytes)),
    },
    WebSocket: new Proxy(Object, { construct: (_, [url]) => openSocket(url) }),
  }
  // The client checks for the `global` property to detect its environment.
  const { memory, start } = await instantiate(module, Object.assign(scope, { global: scope }))
  onMemory?.(memory)
  return start((bytes, tag) => {
    const tagBytes =
      tag && new Uint8Array(memory.buffer, tag.__wbg_ptr + senderTagOffset, senderTagBytes)
    const senderTag = tagBytes && base58.encode(tagBytes)
    tag?.free()
    onMessage(bytes.slice(), senderTag)
  }, options)
}

/**
 * Wraps IndexedDB so that its connections close when `stopped` fires. An open connection would keep the whole instance
 * in memory, and block the deletion of the database.
 */
function closeConnectionsOnAbort(
  stopped: AbortSignal,
  factory: IDBFactory,
): Pick<IDBFactory, 'open'> {
  return {
    open(name, version) {
      const request = factory.open(name, version)
      request.addEventListener('success', () => {
        if (stopped.aborted) request.result.close()
        else stopped.addEventListener('abort', () => request.result.close())
      })
      return request
    },
  }
}
