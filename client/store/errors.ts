/** The errors of a home. Their codes are stable, but their messages may change. */
import { truncateErrorMessage } from '../../proto/basics/truncate.js'

/** The reason why an operation on a home failed, in the `code` property of a `HomeError`. */
export type HomeErrorCode =
  /** The home does not exist yet, or has not joined a federation. */
  | 'missing'
  /** Another process or browser tab has the home open. */
  | 'locked'
  /** The process that had the home open exited while it was running a command for this process. */
  | 'ended'
  /** The home's folder has the wrong permissions: other users can read it, or this user cannot. */
  | 'permissions'
  /** The stored data is damaged, or was written by a newer version of Rookery. */
  | 'damaged'
  /** A backup cannot be read or written. */
  | 'backup'
  /** A home or file already exists where a new one was to be created. */
  | 'exists'
  /** The passphrase is missing, empty or wrong. */
  | 'passphrase'

/**
 * The error thrown when a home, the local storage of a user's keys and messages, cannot be opened, created or saved.
 * Programs should check `code`, and can show `message` to the user.
 */
export class HomeError extends Error {
  override readonly name = 'HomeError'
  constructor(
    readonly code: HomeErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(truncateErrorMessage(message), options)
  }
}

/** The advice for a home on disk whose database is damaged or lost. */
export const lostHomeRemedy =
  'Make a new home from a backup: rookery --home NEW import FILE. Without one, run rookery --home NEW init INVITE, ' +
  'and get your name back with your recovery phrase or from another device.'

/** Returns the error for an unreadable part of the database at `path`. */
export function damagedHomeError(path: string, part: string, options?: ErrorOptions): HomeError {
  return new HomeError('damaged', `${part} is damaged in ${path}. ${lostHomeRemedy}`, options)
}
