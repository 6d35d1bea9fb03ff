/** The exit code is the answer. docs/command-line.md, "Exit codes", repeats this table. */

import {
  CarrierError,
  ClientError,
  HomeError,
  NymchatError,
  type NymchatErrorCode,
  RefusedError,
} from '../library/helpers.js'
import type { ClientErrorCode } from '../library/index.js'
import { FileError } from '../platform/files/errors.js'
import { failureOf, ToldError, UsageError } from '../rpc/failures.js'

export const exitCodes = {
  ok: 0,
  /** Refused by a node, or something here failed. */
  failed: 1,
  /** Wrong arguments, or no home yet. */
  usage: 2,
  /** Nobody holds the name. */
  notFound: 3,
  /** Another key holds the name. */
  taken: 4,
  /** No answer or no decision in time, too few members to ask, or the mixnet is out of reach. */
  timeout: 5,
  /** A node's statement does not hold, or is older than what was verified here before. */
  unverified: 6,
  /** What was written waits in this home: nobody could be reached. */
  waiting: 7,
  /** Ctrl-C: 128 and SIGINT's number, as shells have it. */
  interrupted: 130,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

const byClientError: Readonly<Record<ClientErrorCode, ExitCode>> = {
  timeout: exitCodes.timeout,
  unreachable: exitCodes.timeout,
  pending: exitCodes.timeout,
  unsettled: exitCodes.timeout,
  'no-quorum': exitCodes.timeout,
  refused: exitCodes.failed,
  superseded: exitCodes.failed,
  clock: exitCodes.failed,
  memory: exitCodes.failed,
  closed: exitCodes.failed,
  misbehaviour: exitCodes.unverified,
  outdated: exitCodes.unverified,
  contradiction: exitCodes.unverified,
  taken: exitCodes.taken,
  'not-owner': exitCodes.taken,
  'no-name': exitCodes.usage,
  'unknown-name': exitCodes.notFound,
  'no-mailbox': exitCodes.failed,
  'no-device': exitCodes.failed,
  'key-changed': exitCodes.taken,
  'not-invited': exitCodes.failed,
  'invalid-name': exitCodes.usage,
  'invalid-input': exitCodes.usage,
  aborted: exitCodes.interrupted,
}

const byNymchatError: Readonly<Record<NymchatErrorCode, ExitCode>> = {
  timeout: exitCodes.timeout,
  refused: exitCodes.failed,
  'unknown-name': exitCodes.notFound,
  'key-changed': exitCodes.taken,
  'no-address': exitCodes.failed,
  closed: exitCodes.interrupted,
}

const usageCodes: readonly string[] = ['usage', 'missing', 'passphrase', 'exists']

/** The errors whose code decides the exit code. The codes of other errors, such as those of the system, mean `failed`. */
const codedErrors = [ToldError, UsageError, FileError, HomeError, ClientError, CarrierError]

/** The exit code of a command that ends with this error. */
export function exitCodeOf(error: unknown): ExitCode {
  const code = failureOf(error)?.code
  if (code === undefined) return exitCodes.failed
  if (error instanceof RefusedError) return exitCodes.usage
  if (error instanceof NymchatError) {
    return code === 'taken' ? exitCodes.taken : byNymchatError[error.code]
  }
  return codedErrors.some((kind) => error instanceof kind) ? exitCodeByName(code) : exitCodes.failed
}

function exitCodeByName(code: string): ExitCode {
  if (Object.hasOwn(byClientError, code)) return byClientError[code as ClientErrorCode]
  return usageCodes.includes(code) ? exitCodes.usage : exitCodes.failed
}
