/**
 * The exit codes of `rookery`, and the mapping from errors to them. docs/command-line.md, "Exit codes", repeats this
 * table.
 */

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
import { RemoteError, toReportableFailure, UsageError } from '../rpc/failures.js'

export const exitCodes = {
  ok: 0,
  /** A node refused the request, or something failed on this computer. */
  failed: 1,
  /** The arguments are wrong, or there is no home yet. */
  usage: 2,
  /** The name is not registered. */
  notFound: 3,
  /** The name belongs to another owner key. */
  taken: 4,
  /** No answer or decision came in time, too few members could be asked, or the mixnet is unreachable. */
  timeout: 5,
  /** A node's answer failed verification, or is older than one that this home verified earlier. */
  unverified: 6,
  /** The message is saved in this home and will be sent later, because no node or recipient could be reached. */
  waiting: 7,
  /** The federation was recovered after it lost its quorum, and the user has to decide: see `rookery federation`. */
  undecided: 8,
  /** The user pressed Ctrl-C. By shell convention, the code is 128 plus the number of SIGINT. */
  interrupted: 130,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

const exitCodeByClientError: Readonly<Record<ClientErrorCode, ExitCode>> = {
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
  'federation-recovery': exitCodes.undecided,
  taken: exitCodes.taken,
  'not-owner': exitCodes.taken,
  'no-name': exitCodes.usage,
  'unknown-name': exitCodes.notFound,
  'no-mailbox': exitCodes.failed,
  'no-device': exitCodes.failed,
  'key-changed': exitCodes.taken,
  suspended: exitCodes.failed,
  'not-invited': exitCodes.failed,
  'invalid-name': exitCodes.usage,
  'invalid-input': exitCodes.usage,
  aborted: exitCodes.interrupted,
  unconfirmed: exitCodes.unverified,
  retired: exitCodes.notFound,
  'no-records': exitCodes.notFound,
  expired: exitCodes.unverified,
  'signer-removed': exitCodes.unverified,
  'bad-signature': exitCodes.unverified,
  unsupported: exitCodes.failed,
}

const exitCodeByNymchatError: Readonly<Record<NymchatErrorCode, ExitCode>> = {
  timeout: exitCodes.timeout,
  refused: exitCodes.failed,
  'unknown-name': exitCodes.notFound,
  'key-changed': exitCodes.taken,
  'no-address': exitCodes.failed,
  closed: exitCodes.interrupted,
}

const usageCodes: readonly string[] = ['usage', 'missing', 'passphrase', 'exists']

/** The errors whose code decides the exit code. The codes of other errors, such as those of the system, mean `failed`. */
const codedErrors = [RemoteError, UsageError, FileError, HomeError, ClientError, CarrierError]

/** The exit code of a command that ends with this error. */
export function exitCodeOf(error: unknown): ExitCode {
  const code = toReportableFailure(error)?.code
  if (code === undefined) return exitCodes.failed
  if (error instanceof RefusedError) return exitCodes.usage
  if (error instanceof NymchatError) {
    return code === 'taken' ? exitCodes.taken : exitCodeByNymchatError[error.code]
  }
  return codedErrors.some((kind) => error instanceof kind) ? exitCodeByName(code) : exitCodes.failed
}

function exitCodeByName(code: string): ExitCode {
  if (Object.hasOwn(exitCodeByClientError, code))
    return exitCodeByClientError[code as ClientErrorCode]
  return usageCodes.includes(code) ? exitCodes.usage : exitCodes.failed
}
