/** What the browser carrier and the script of its workers agree on. */
import type { WorkerStart } from './nym-wasm-messages.js'

/** The first message to a worker. Without `start`, the worker is the pacer. */
export interface BrowserWorkerStart {
  readonly start?: WorkerStart
  readonly pacerPort?: MessagePort | undefined
}

/** A query parameter of the worker's URL. */
export const sdkParameter = 'sdk'
/** Where the SDK's own worker lies, relative to ours, unless the parameter says otherwise. */
export const sdkWorkerDefault = 'nym-sdk-worker.js'

/** The Nym client's database (docs/protocol/nym.md, "Identity"). */
export function databaseName(clientId: string): string {
  return `wasm-client-storage-${clientId}`
}
