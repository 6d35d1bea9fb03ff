import {
  describePortError,
  type ListenAddress,
} from '../../client/platform/files/listen-address.js'

/** A server cannot listen on its configured port. */
export class HttpPortError extends Error {
  override readonly name = 'HttpPortError'
}

/**
 * Turns a failure to listen into an error for the operator.
 * @param option The command-line option that sets the address.
 */
export function toHttpPortError(
  cause: unknown,
  option: string,
  address: ListenAddress,
): HttpPortError {
  const { code = '', message } = cause as { code?: string; message: string }
  const explanation = describePortError(code, address)
  const text =
    explanation === undefined
      ? `${option}: ${message}`
      : `${explanation} Choose another one with ${option}.`
  return new HttpPortError(text, { cause })
}
