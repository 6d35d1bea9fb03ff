import { portFault, type ServedPlace } from '../../client/platform/files/ports.js'

/** A server cannot listen on its configured port. */
export class HttpPortError extends Error {
  override readonly name = 'HttpPortError'
}

/**
 * Turns a failure to listen into an error for the operator.
 * @param option The command-line option that sets the address.
 */
export function portError(cause: unknown, option: string, place: ServedPlace): HttpPortError {
  const { code = '', message } = cause as { code?: string; message: string }
  const sentence = portFault(code, place)
  const told =
    sentence === undefined
      ? `${option}: ${message}`
      : `${sentence} Choose another one with ${option}.`
  return new HttpPortError(told, { cause })
}
