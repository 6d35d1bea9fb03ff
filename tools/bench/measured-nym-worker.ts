/**
 * The Nym client's thread, as a carrier runs it, with its memory looked at: on a channel of its own it answers how
 * many bytes the WASM instance has. For reply-blocks.ts.
 */
import { BroadcastChannel } from 'node:worker_threads'

const memoryChannel = 'memory of the Nym client'

const channel = new BroadcastChannel(memoryChannel)
channel.unref()
// The SDK's instance is the one that has its start function.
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
