/**
 * Runs the unmodified Nym SDK in Node.js, and works around its pitfalls (docs/protocol/nym.md, "Nym's client programs"). It needs a
 * process of its own: the SDK's timers never end, and this module silences the console. It uses no code of Rookery.
 */
import { createRequire } from 'node:module'
import { base58 } from '@scure/base'
import 'fake-indexeddb/auto'
import WebSocket from 'ws'

export interface WasmClient {
  selfAddress(): string
  send_regular_message(bytes: Uint8Array, to: string): Promise<void>
  send_anonymous_message(bytes: Uint8Array, to: string, surbs: number): Promise<void>
  send_reply(bytes: Uint8Array, tag: string): Promise<void>
}

interface WasmTag {
  readonly __wbg_ptr: number
  free(): void
}

interface WasmModule {
  readonly __wasm: { readonly memory: WebAssembly.Memory }
  readonly NymClient: new (
    onMessage: (bytes: Uint8Array, tag: WasmTag | undefined) => void,
    options: object,
  ) => Promise<WasmClient>
}

type Listener = (event: unknown) => void

/** Works around an SDK pitfall: the SDK frees the listeners of its first socket, and ws still calls one of them. */
class TolerantWebSocket extends WebSocket {
  override addEventListener(type: string, listener: unknown, options?: object): void {
    const call = (listener as { handleEvent?: Listener }).handleEvent?.bind(listener)
    const tolerant: Listener = (event) => {
      try {
        const handle = call ?? (listener as Listener)
        handle(event)
      } catch (error) {
        if (!String(error).includes('after being dropped')) throw error
      }
    }
    super.addEventListener(type as 'open', tolerant as () => void, options)
  }
}

Object.assign(globalThis, { WebSocket: TolerantWebSocket })
for (const name of ['log', 'info', 'warn', 'error', 'debug'] as const) console[name] = () => {}
const sdk = createRequire(import.meta.url)('@nymproject/nym-client-wasm-node') as WasmModule

type OnMessage = (bytes: Uint8Array, senderTag: string | undefined) => void

/** @param options The SDK's `ClientOpts`. */
export function connectPlainSdk(onMessage: OnMessage, options: object): Promise<WasmClient> {
  return new sdk.NymClient((bytes, tag) => onMessage(bytes, tag && readTag(tag)), options)
}

/** Connects to a mixnet on this machine, without cover traffic. */
export function connectToLocalMixnet(
  nymApiUrl: string,
  onMessage: OnMessage,
  preferredGateway?: string,
): Promise<WasmClient> {
  const clientOverride = {
    traffic: { disableMainPoissonPacketDistribution: true },
    coverTraffic: { disableLoopCoverTrafficStream: true },
  }
  return connectPlainSdk(onMessage, {
    clientId: crypto.randomUUID(),
    nymApiUrl,
    preferredGateway,
    forceTls: false,
    clientOverride,
  })
}

/** Works around an SDK pitfall: a sender tag is opaque, so its 16 bytes are read from the module's memory. */
function readTag(tag: WasmTag): string {
  const at = tag.__wbg_ptr + 4
  const text = base58.encode(new Uint8Array(sdk.__wasm.memory.buffer.slice(at, at + 16)))
  tag.free()
  return text
}
