/** Recognises the errors of an older version that has the home open, and lacks a request or a parameter. */
import { RemoteError, UsageError } from './failures.js'

export function isUnknownMethod(error: unknown): boolean {
  return error instanceof RemoteError && error.message === 'Method not found'
}

/** A request with an unknown parameter has had no effect, so the caller can repeat it without that parameter. */
export function isUnknownParameter(error: unknown, name: string): boolean {
  return error instanceof RemoteError && error.message.startsWith(`Unknown parameter '${name}'.`)
}

/** Awaits a request that older versions lack. @throws UsageError if one of them has the home open */
export function requiringCurrentHome<Result>(asked: Promise<Result>): Promise<Result> {
  return asked.catch((error: unknown) => {
    if (!isUnknownMethod(error)) throw error
    throw new UsageError('An older version of Rookery has this home open. Stop it, and try again.')
  })
}
