import { portFault, type ServedPlace } from '../../client/platform/files/ports.js'

/** Nobody can be answered at this port. */
export class HttpPortError extends Error {
  override readonly name = 'HttpPortError'
}

/** @param option that names the place */
export function portError(cause: unknown, option: string, place: ServedPlace): HttpPortError {
  const { code = '', message } = cause as { code?: string; message: string }
  const sentence = portFault(code, place)
  const told =
    sentence === undefined
      ? `${option}: ${message}`
      : `${sentence} Choose another one with ${option}.`
  return new HttpPortError(told, { cause })
}
