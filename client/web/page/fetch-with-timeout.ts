/**
 * Fetches with timeouts. `fetch` alone waits for ever on a network that accepts requests but delivers no responses, as
 * on a train.
 */
import { freshResponseWaitMs } from './limits.js'

/**
 * Fetches a resource.
 * @param timeoutMs The time allowed until the response begins. The body may take longer.
 * @throws DOMException `TimeoutError`, and any error of `fetch`.
 */
export async function fetchWithTimeout(
  request: Request | string,
  timeoutMs: number,
): Promise<Response> {
  const controller = new AbortController()
  const timeoutError = new DOMException('The server does not answer.', 'TimeoutError')
  const timer = setTimeout(() => controller.abort(timeoutError), timeoutMs)
  try {
    return await fetch(request, { signal: controller.signal })
  } finally {
    clearTimeout(timer)
  }
}

/** The part of `Cache` that `fetchOrCached` uses. */
export type ResponseCache = Pick<Cache, 'match' | 'put'>

/**
 * Returns the server's response, or the cached one if the server fails or does not respond soon.
 * @throws As `fetchWithTimeout` does, if nothing is cached.
 */
export async function fetchOrCached(
  request: Request,
  cache: ResponseCache,
  timeoutMs: number,
): Promise<Response> {
  const cached = await cache.match(request)
  const fetching = fetchWithTimeout(request, timeoutMs).then(async (response) => {
    if (response.ok) await cache.put(request, response.clone())
    return response
  })
  if (cached === undefined) return fetching
  // A response that arrives after the timeout is still cached for the next visit.
  const fallback = new Promise<Response>((resolve) =>
    setTimeout(() => resolve(cached), freshResponseWaitMs),
  )
  // A reverse proxy answers with a server error while the server behind it restarts.
  const answered = fetching.then((response) => (response.status >= 500 ? cached : response))
  return Promise.race([answered.catch(() => cached), fallback])
}
