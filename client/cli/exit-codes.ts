/**
 * The exit codes of `rookery`, and the mapping from errors to them. docs/command-line.md, "Exit codes", repeats this
 * table.
 */
import { briefSentence } from '../../proto/basics/brief.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { registrationErrors } from '../../proto/nymchat/answers.js'
import { ClientError, type ClientErrorCode } from '../core/errors.js'
import { showTime } from '../core/show-time.js'
import { CarrierError } from '../mixnet/carrier.js'
import { NymchatError, type NymchatErrorCode } from '../nymchat/ports.js'
import { FileError } from '../platform/files/errors.js'
import { OutputError } from '../platform/files/stdout.js'
import { HomeError } from '../store/errors.js'
import { quorumData } from './show-quorum.js'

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
  /** The user pressed Ctrl-C. By shell convention, the code is 128 plus the number of SIGINT. */
  interrupted: 130,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

/** The command line or the parameters of a request are invalid. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(sentence: string) {
    super(briefSentence(sentence))
  }
}

/** An error response from the other process that has the home open. */
export class ToldError extends Error {
  override readonly name = 'ToldError'
  /** @param code The stable error code, which is the same as if the error had occurred in this process. */
  constructor(
    readonly code: string,
    sentence: string,
    readonly details: Readonly<Record<string, unknown>>,
  ) {
    super(sentence)
  }
}

/**
 * Runs a library call on user input, and converts its `invalid-input` error to a UsageError.
 * @param advice A sentence to append, which says what to type instead.
 */
export async function asTyped<T>(work: () => T | Promise<T>, advice?: string): Promise<T> {
  try {
    return await work()
  } catch (error) {
    const failure = failureOf(error)
    if (failure?.code !== 'invalid-input') throw error
    throw new UsageError(advice === undefined ? failure.message : `${failure.message} ${advice}`)
  }
}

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

export interface Failure {
  readonly exitCode: ExitCode
  /** The stable error code for programs. */
  readonly code: string
  readonly message: string
  readonly details?: Readonly<Record<string, unknown>>
}

/**
 * Maps an error to its exit code, error code and message.
 * @returns Undefined for an unexpected error. That is a bug, which should be reported with its stack trace.
 */
export function failureOf(error: unknown): Failure | undefined {
  if (error instanceof ToldError) {
    const { code, message, details } = error
    return { exitCode: exitCodeOf(code), code, message, details }
  }
  if (error instanceof UsageError || error instanceof FileError) {
    return { exitCode: exitCodes.usage, code: 'usage', message: error.message }
  }
  if (error instanceof OutputError) {
    return { exitCode: exitCodes.failed, code: 'output', message: error.message }
  }
  if (error instanceof HomeError) {
    const { code, message } = error
    return { exitCode: exitCodeOf(code), code, message }
  }
  if (error instanceof ClientError) {
    const { cause } = error
    if (error.code === 'unreachable' && cause instanceof CarrierError) return carrierFailure(cause)
    const { code, message } = error
    return { exitCode: byClientError[code], code, message, details: detailsOf(error) }
  }
  if (error instanceof CarrierError) return carrierFailure(error)
  if (error instanceof NymchatError) return nymchatFailure(error)
  if (error instanceof RefusedError) {
    return { exitCode: exitCodes.usage, code: error.code, message: error.message }
  }
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (error instanceof Error && typeof code === 'string') {
    // Errors of the operating system, such as a full disk or a read-only folder.
    return { exitCode: exitCodes.failed, code, message: error.message }
  }
  return undefined
}

const usageCodes: readonly string[] = ['usage', 'missing', 'passphrase', 'exists']

function exitCodeOf(code: string): ExitCode {
  if (Object.hasOwn(byClientError, code)) return byClientError[code as ClientErrorCode]
  return usageCodes.includes(code) ? exitCodes.usage : exitCodes.failed
}

function detailsOf({ details }: ClientError) {
  const { refusal, statement, node, holder, quorum, silentNode } = details
  return {
    ...(quorum && { quorum: quorumData(quorum) }),
    ...(node && { node }),
    ...(silentNode && { silentNode: bytesToHex(silentNode) }),
    ...(statement && { statement }),
    ...(refusal && { refusal: { code: refusal.code, retryAfterMs: refusal.retryAfterMs } }),
    ...(holder && {
      holder: {
        ownerKey: bytesToHex(holder.ownerKey),
        fingerprint: holder.fingerprint,
        sequence: holder.sequence,
        since: showTime(holder.sinceMs),
      },
    }),
  }
}

const nymchatAdvice: Readonly<Partial<Record<NymchatErrorCode, string>>> = {
  'key-changed': ' Compare it: rookery --nymchat ADDRESS contacts show NAME, then accept NAME.',
  'no-address': ' The other person can send it: rookery --nymchat ADDRESS greet NAME.',
}

function nymchatFailure({ code, message }: NymchatError): Failure {
  if (code !== 'refused') {
    return {
      exitCode: byNymchatError[code],
      code,
      message: `${message}${nymchatAdvice[code] ?? ''}`,
    }
  }
  const isTaken = message === registrationErrors.taken
  const exitCode = isTaken ? exitCodes.taken : exitCodes.failed
  return { exitCode, code: isTaken ? 'taken' : code, message: `The server says: ${message}` }
}

function carrierFailure({ code, message }: CarrierError): Failure {
  if (code === 'configuration') {
    return { exitCode: exitCodes.usage, code: 'usage', message: `Mixnet: ${message}.` }
  }
  if (code === 'identity') {
    return { exitCode: exitCodes.failed, code: 'damaged', message: `Mixnet identity: ${message}.` }
  }
  const sentence = `The mixnet cannot be reached: ${message}.`
  return { exitCode: exitCodes.timeout, code: 'unreachable', message: sentence }
}
