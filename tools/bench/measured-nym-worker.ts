/**
 * The Nym client's thread, as a carrier runs it, with its memory looked at: on a channel of its own it answers how
 * many bytes the WASM instance has. For reply-blocks.ts.
 */
import { createRequire } from 'node:module'
import { BroadcastChannel } from 'node:worker_threads'

const memoryChannel = 'memory of the Nym client'

const channel = new BroadcastChannel(memoryChannel)
channel.unref()
// Node.js has WASM instances of its own, so the client's module is asked for its one.
channel.onmessage = () => {
  const { __wasm }: { __wasm: { memory: WebAssembly.Memory } } = createRequire(import.meta.url)(
    '@nymproject/nym-client-wasm-node',
  )
  channel.postMessage(__wasm.memory.buffer.byteLength)
}

await import('../../client/mixnet/nym-wasm-worker.js')
