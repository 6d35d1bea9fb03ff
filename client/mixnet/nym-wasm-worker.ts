/** The entry point of the SDK's thread in Node.js. `client-thread.ts` starts it. */
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'
import 'fake-indexeddb/auto'
import { watchSdkMemory } from './sdk-memory.js'
import { runStreamWorker } from './stream/stream-worker.js'
import { tryDecryptFrame } from './wire/sealed-frame.js'
import type { FromWorker, WorkerStart } from './worker-messages.js'

const { start, pacerPort } = workerData as { start: WorkerStart; pacerPort?: MessagePort }
const wasmFile = createRequire(import.meta.url).resolve(
  '@nymproject/nym-client-wasm-node/nym_client_wasm_bg.wasm',
)

const run = start.isUser
  ? runStreamWorker
  : (await import('./reply-block-renewal.js')).runRenewingStreamWorker

await run(start, {
  indexedDB,
  compileSdk: async () => new WebAssembly.Module(await readFile(wasmFile)),
  pacer: pacerPort ?? (await import('./node-socket.js')).openNodeSocket,
  decryptFrame: tryDecryptFrame,
  // Not `isUser`, which is also true for a node with cover traffic.
  onMemory: start.wish.mayMove
    ? undefined
    : watchSdkMemory((reason) =>
        parentPort?.postMessage({ kind: 'useless', reason } satisfies FromWorker),
      ),
  tell: (message) => parentPort?.postMessage(message),
  listen: (listener) => parentPort?.on('message', listener),
})
