const answerMsMax = 5_000

/** An HTTP request to nym-api. */
export interface Question {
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
export async function askNymApi<Answer>(
  apiUrls: readonly string[],
  { path, method = 'GET', body, ending }: Question,
  read: (response: Response) => Promise<Answer>,
): Promise<Answer | undefined> {
  for (const apiUrl of apiUrls) {
    try {
      const tooLate = AbortSignal.timeout(answerMsMax)
      const response = await fetch(`${apiUrl.replace(/\/*$/, '/')}${path}`, {
        method,
        signal: ending ? AbortSignal.any([ending, tooLate]) : tooLate,
        ...(body !== undefined && { body: JSON.stringify(body) }),
      })
      return await read(response)
    } catch {
      // Try the next URL, which may be reachable.
    }
  }
  return undefined
}
