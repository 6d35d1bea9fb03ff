/**
 * Fetches with timeouts. `fetch` alone waits for ever on a network that accepts requests but delivers no responses, as
 * on a train.
 */

/**
 * Fetches a resource.
 * @param timeoutMs The time allowed until the response begins. The body may take longer.
 * @throws DOMException `TimeoutError`, and any error of `fetch`.
 */
export async function answered(request: Request | string, msMax: number): Promise<Response> {
  const ending = new AbortController()
  const late = new DOMException('The server does not answer.', 'TimeoutError')
  const timer = setTimeout(() => ending.abort(late), msMax)
  try {
    return await fetch(request, { signal: ending.signal })
  } finally {
    clearTimeout(timer)
  }
}

/** The part of `Cache` that `fetchOrCached` uses. */
export type KeptAnswers = Pick<Cache, 'match' | 'put'>

/** The time to wait for a fresh response before the page opens with the cached one. */
const newsMsMax = 1_500

/**
 * Returns the server's response, or the cached one if the server fails or does not respond soon.
 * @throws As `fetchWithTimeout` does, if nothing is cached.
 */
export async function newestAnswer(
  request: Request,
  kept: KeptAnswers,
  msMax: number,
): Promise<Response> {
  const known = await kept.match(request)
  const coming = answered(request, msMax).then(async (response) => {
    if (response.ok) await kept.put(request, response.clone())
    return response
  })
  if (known === undefined) return coming
  // A response that arrives after the timeout is still cached for the next visit.
  const patience = new Promise<Response>((resolve) => setTimeout(() => resolve(known), newsMsMax))
  return Promise.race([coming.catch(() => known), patience])
}
