/** The part of a ReadableStream that is used here. proto is compiled without the types of the DOM and of Node.js. */
interface ByteStream {
  getReader(): {
    read(): Promise<{ done: false; value: Uint8Array } | { done: true }>
    cancel(): Promise<void>
  }
}

/** Yields the chunks of a stream. It is needed because not every browser can iterate over a ReadableStream. */
export async function* iterateStreamChunks(
  stream: ByteStream,
): AsyncGenerator<Uint8Array, void, undefined> {
  const reader = stream.getReader()
  try {
    for (;;) {
      const result = await reader.read()
      if (result.done) return
      yield result.value
    }
  } finally {
    await reader.cancel()
  }
}
