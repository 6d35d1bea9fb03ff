/** Describes an error by a stable code and a sentence. JSON-RPC answers, commands and the chat all report errors this way. */

import type { Socket } from 'node:net'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { showTime } from '../../proto/basics/show-time.js'
import { truncateErrorMessage } from '../../proto/basics/truncate.js'
import {
  CarrierError,
  ClientError,
  HomeError,
  NymchatError,
  type NymchatErrorCode,
  RefusedError,
  registrationErrors,
} from '../library/helpers.js'
import { describeLongName } from '../platform/files/disk-errors.js'
import { FileError } from '../platform/files/errors.js'
import { OutputError } from '../platform/files/stdout.js'
import { quorumViewToJson, suspensionField } from './answers/name-data.js'

/** The command line or the parameters of a request are invalid. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(sentence: string) {
    super(truncateErrorMessage(sentence))
  }
}

/** An error response from the other process that has the home open. */
export class RemoteError extends Error {
  override readonly name = 'RemoteError'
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
export async function withUsageErrors<T>(work: () => T | Promise<T>, advice?: string): Promise<T> {
  try {
    return await work()
  } catch (error) {
    const failure = toReportableFailure(error)
    if (failure?.code !== 'invalid-input') throw error
    throw new UsageError(advice === undefined ? failure.message : `${failure.message} ${advice}`)
  }
}

export interface ReportableFailure {
  /** The stable error code for programs. */
  readonly code: string
  readonly message: string
  readonly details?: Readonly<Record<string, unknown>>
}

/**
 * Maps an error to its exit code, error code and message.
 * @returns Undefined for an unexpected error. That is a bug, which should be reported with its stack trace.
 */
export function toReportableFailure(error: unknown): ReportableFailure | undefined {
  if (error instanceof RemoteError) {
    const { code, message, details } = error
    return { code, message, details }
  }
  if (error instanceof UsageError || error instanceof FileError) {
    return { code: 'usage', message: error.message }
  }
  if (error instanceof OutputError) {
    return { code: 'output', message: error.message }
  }
  if (error instanceof HomeError) {
    const { code, message } = error
    return { code, message }
  }
  if (error instanceof ClientError) {
    const { cause } = error
    if (error.code === 'unreachable' && cause instanceof CarrierError)
      return failureFromTransportError(cause)
    const { code, message } = error
    return { code, message, details: errorDetailsToJson(error) }
  }
  if (error instanceof CarrierError) return failureFromTransportError(error)
  if (error instanceof NymchatError) return failureFromNymchatError(error)
  if (error instanceof RefusedError) {
    return { code: error.code, message: error.message }
  }
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (error instanceof Error && typeof code === 'string') {
    if (/^SQLITE_(CORRUPT|NOTADB)/.test(code)) {
      return {
        code: 'damaged',
        message: `rookery.db in the home folder is damaged. Make a new home from a backup: rookery --home NEW import FILE`,
      }
    }
    // Errors of the operating system, such as a full disk or a read-only folder.
    return { code, message: describeLongName(error) ?? error.message }
  }
  return undefined
}

function errorDetailsToJson({ details }: ClientError) {
  const { refusal, statement, node, holder, quorum, silentNode, recovery } = details
  return {
    ...(recovery && { recovery }),
    ...(details.isOnPaper && { isOnPaper: true }),
    ...(quorum && { quorum: quorumViewToJson(quorum) }),
    ...(node && { node }),
    ...suspensionField(details.suspension),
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

function failureFromNymchatError({ code, message }: NymchatError): ReportableFailure {
  if (code !== 'refused') {
    return {
      code,
      message: `${message}${nymchatAdvice[code] ?? ''}`,
    }
  }
  const isTaken = message === registrationErrors.taken
  return { code: isTaken ? 'taken' : code, message: `The server says: ${message}` }
}

function failureFromTransportError({ code, message }: CarrierError): ReportableFailure {
  if (code === 'configuration') {
    return { code: 'usage', message: `Mixnet: ${message}.` }
  }
  if (code === 'identity') {
    return { code: 'damaged', message: `Mixnet identity: ${message}.` }
  }
  const sentence = `The mixnet cannot be reached: ${message}.`
  return { code: 'unreachable', message: sentence }
}

/** Signals that another process keeps the home open and answers requests at this socket. */
export class HomeElsewhere extends Error {
  override readonly name = 'HomeElsewhere'
  constructor(readonly socket: Socket) {
    super('Another process uses this home.')
  }
}
