import type { DropReason } from '../network/counters.js'

/** A connection is refused before login. The message is sent to the client, and is exactly that of a real gateway. */
export class RefusedError extends Error {
  override readonly name = 'RefusedError'
  constructor(
    message: string,
    readonly reason: DropReason,
  ) {
    super(message)
  }
}

/** Creates the error that refuses an authentication, for the reason in `message`. */
export function authenticationRefusedError(message: string): RefusedError {
  return new RefusedError(message, 'refused-authentication')
}

/** Creates the error that refuses a registration, for the reason in `message`. */
export function registrationRefusedError(message: string): RefusedError {
  return new RefusedError(message, 'refused-handshake')
}

export const alreadyConnected = 'There is already an open connection to this client'
/** The error message for a disk failure. It deliberately gives the client no details. */
export const storageFailed = 'Internal gateway storage error'
