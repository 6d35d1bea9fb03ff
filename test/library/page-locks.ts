/**
 * A single-process polyfill of the Web Locks API, with which a page locks its storage. Node.js has the API from version
 * 24.
 */
if (navigator.locks === undefined) {
  const held = new Set<string>()
  const request = async (name: string, _: unknown, work: (lock: object | null) => unknown) => {
    if (held.has(name)) return work(null)
    held.add(name)
    try {
      return await work({ name })
    } finally {
      held.delete(name)
    }
  }
  Object.defineProperty(navigator, 'locks', { value: { request } })
}
