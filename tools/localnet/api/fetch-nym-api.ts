const requestTimeoutMs = 5_000

/** An HTTP request to nym-api. */
export interface NymApiRequest {
  /** The path, relative to the base URL. */
  readonly path: string
  readonly method?: string
  readonly body?: unknown
  /** Aborts the request. */
  readonly ending?: AbortSignal
}

/**
 * Tries each nym-api URL in order, and returns the first response that `read` accepts. Returns undefined if all fail.
 */
export async function fetchFromNymApi<Answer>(
  apiUrls: readonly string[],
  { path, method = 'GET', body, ending }: NymApiRequest,
  read: (response: Response) => Promise<Answer>,
): Promise<Answer | undefined> {
  for (const apiUrl of apiUrls) {
    try {
      const timeout = AbortSignal.timeout(requestTimeoutMs)
      const response = await fetch(`${apiUrl.replace(/\/*$/, '/')}${path}`, {
        method,
        signal: ending ? AbortSignal.any([ending, timeout]) : timeout,
        ...(body !== undefined && { body: JSON.stringify(body) }),
      })
      return await read(response)
    } catch {
      // Try the next URL, which may be reachable.
    }
  }
  return undefined
}
