/** Caches the result of `compute` for `ttlMs`, so that many simultaneous requests cause only one call. */
export function memoiseWithTtl<Value>(ttlMs: number, compute: () => Value): () => Value {
  let last: { readonly value: Value; readonly atMs: number } | undefined
  return () => {
    const nowMs = performance.now()
    if (last === undefined || nowMs - last.atMs >= ttlMs) {
      last = { value: compute(), atMs: nowMs }
    }
    return last.value
  }
}
