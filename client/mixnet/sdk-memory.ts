/**
 * Watches the memory of a node's Nym client. It keeps every reply block that it is sent, and the id of every message,
 * and only a new client frees them.
 */

const sdkMemoryBytesMax = 512 * 2 ** 20
const checkMs = 10_000

interface Memory {
  readonly buffer: { readonly byteLength: number }
}

/** Returns the function that gets the memory of each new client. It watches the first, which receives the requests. */
export function watchSdkMemory(onExceeded: (reason: string) => void): (memory: Memory) => void {
  let isWatching = false
  return (memory) => {
    if (isWatching) return
    isWatching = true
    setInterval(() => {
      if (memory.buffer.byteLength > sdkMemoryBytesMax)
        onExceeded(
          `the Nym client uses more than ${sdkMemoryBytesMax / 2 ** 20} MiB of memory, and is restarted`,
        )
    }, checkMs)
  }
}
