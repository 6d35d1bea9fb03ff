/** Defines the start message and the names that the browser transport shares with its worker script. */
import type { WorkerStart } from './worker-messages.js'

/** The first message to a worker. Without `start`, the worker is the pacer. */
export interface BrowserWorkerStart {
  readonly start?: WorkerStart
  readonly pacerPort?: MessagePort | undefined
}

/** The query parameter of the worker's URL that overrides the location of the SDK's script. */
export const sdkParameter = 'sdk'
/** The default location of the SDK's worker script, relative to our own. */
export const sdkWorkerDefault = 'nym-sdk-worker.js'

/** Returns the name of the Nym client's IndexedDB database (docs/protocol/nym.md, "Identity"). */
export function nymClientDatabaseName(clientId: string): string {
  return `wasm-client-storage-${clientId}`
}
