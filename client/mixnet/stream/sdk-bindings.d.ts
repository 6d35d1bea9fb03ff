/** The JavaScript bindings of Nym's WASM client. `tools/nym-bindings.mjs` takes them from `@nymproject/sdk` and writes this module. */

export interface SdkOptions {
  readonly clientId: string
  readonly nymApiUrl: string
  readonly forceTls: boolean
  readonly clientOverride: Record<string, Record<string, number | boolean>>
  readonly preferredGateway: string
}

export interface SdkSenderTag {
  readonly __wbg_ptr: number
  free(): void
}

export interface NymClient {
  selfAddress(): string
  send_regular_message(bytes: Uint8Array, address: string): Promise<void>
  send_anonymous_message(bytes: Uint8Array, address: string, replySurbs: number): Promise<void>
  send_reply(bytes: Uint8Array, senderTag: string): Promise<void>
}

export interface SdkInstance {
  readonly memory: WebAssembly.Memory
  start(
    onMessage: (bytes: Uint8Array, tag?: SdkSenderTag) => void,
    options: SdkOptions,
  ): Promise<NymClient>
}

/**
 * Creates a WASM instance that uses `scope` as its global object. `scope` must provide the timers, `console`, `fetch`
 * and `WebSocket`.
 */
export function instantiate(module: WebAssembly.Module, scope: object): Promise<SdkInstance>
