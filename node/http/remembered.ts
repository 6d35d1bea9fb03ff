/** Caches the result of `compute` for `ttlMs`, so that many simultaneous requests cause only one call. */
export function remembered<Value>(freshMs: number, look: () => Value): () => Value {
  let last: { readonly value: Value; readonly atMs: number } | undefined
  return () => {
    const nowMs = performance.now()
    if (last === undefined || nowMs - last.atMs >= freshMs) {
      last = { value: look(), atMs: nowMs }
    }
    return last.value
  }
}
