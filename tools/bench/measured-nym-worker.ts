/**
 * The Nym client's worker thread as the transport runs it, instrumented for reply-blocks.ts: it reports the size of its
 * WASM memory on a separate broadcast channel.
 */
import { BroadcastChannel } from 'node:worker_threads'

const memoryChannel = 'memory of the Nym client'

const channel = new BroadcastChannel(memoryChannel)
channel.unref()
// The SDK's WASM instance is recognised by its `__wbindgen_start` export.
const { instantiate } = WebAssembly
WebAssembly.instantiate = (async (module: WebAssembly.Module, imports: WebAssembly.Imports) => {
  const instance = await instantiate(module, imports)
  const { memory, __wbindgen_start } = instance.exports ?? {}
  if (__wbindgen_start && memory instanceof WebAssembly.Memory) {
    channel.onmessage = () => channel.postMessage(memory.buffer.byteLength)
  }
  return instance
}) as typeof instantiate

await import('../../client/mixnet/nym-wasm-worker.js')
