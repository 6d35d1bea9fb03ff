/** Verifies a pass on behalf of a service. It needs no home, no name and no connection. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { number, optionsObjectValidator, text } from '../../../proto/basics/input-validators.js'
import { RefusedError } from '../../../proto/errors.js'
import { parsePass, type ServicePass, serviceFingerprintOf } from '../../../proto/polls/pass.js'
import { passEarlyMsMax, passLateMsMax } from '../limits.js'
import { validateArgument, validateOptions } from '../validate-calls.js'

/** The reason why a pass was rejected: the `code` of a PassError. */
export type PassErrorCode =
  /** The text is not a pass, or was altered. */
  | 'damaged'
  | 'other-service'
  /** The pass is for an earlier or a later day. */
  | 'other-day'
  /** Too few members have signed the pass. */
  | 'forged'

/** The error for a rejected pass. `code` is for programs, and `message` is for the person who presented the pass. */
export class PassError extends Error {
  override readonly name = 'PassError'
  constructor(
    readonly code: PassErrorCode,
    sentence: string,
  ) {
    super(sentence)
  }
}

/** Options of `verifyPass`. */
export interface PassOptions {
  /**
   * The time at which the pass must be valid, in milliseconds since 1970, for checking a pass afterwards or in a test.
   * Defaults to now.
   */
  readonly nowMs?: number
}

const optionKinds = optionsObjectValidator({ nowMs: number })

/**
 * Checks that a pass is valid for this service today. `serviceFile` is the text that `passes.create` returned. Days
 * begin at midnight UTC, and the previous day's passes are also accepted during the first ten minutes.
 * @returns the id of the pass. Reject an id that you have seen before, and save each id before you admit its holder. An
 *   id begins with its day, and can be deleted two days later.
 * @throws PassError if the pass is not valid; ClientError `invalid-input` if the service file is not
 */
export async function verifyPass(
  serviceFile: string,
  pass: string,
  given: PassOptions = {},
): Promise<string> {
  validateArgument(text, serviceFile, "'serviceFile' of verifyPass()")
  validateArgument(text, pass, "'pass' of verifyPass()")
  const { nowMs = Date.now() } = validateOptions(optionKinds, given, 'verifyPass()')
  // A static import would put the JSON parser into the first load of every page.
  const { readServiceFile } = await import('./service-file.js')
  const { passes, quorum } = readServiceFile(serviceFile)
  const { mark, ticket } = readPass(pass)
  if (!equalBytes(mark, serviceFingerprintOf(passes))) {
    throw new PassError('other-service', 'This pass is for another service.')
  }
  const day = passes.head.firstDay + ticket.day
  const acceptedDays = new Set(
    [nowMs, nowMs - passLateMsMax, nowMs + passEarlyMsMax].map(utcDayNumberOf),
  )
  if (!acceptedDays.has(day)) {
    const sentence = `This pass is for ${formatDayAsIsoDate(day)}. Today is ${formatDayAsIsoDate(utcDayNumberOf(nowMs))} (UTC).`
    throw new PassError('other-day', sentence)
  }
  // Imported lazily, because the BLS code takes a moment to load, and programs without passes do not need it.
  const { isValidTicket } = await import('../../../proto/polls/poll-checks.js')
  if (!isValidTicket(passes, ticket, quorum)) {
    throw new PassError('forged', 'Too few members signed this pass.')
  }
  return `${formatDayAsIsoDate(day)}-${bytesToHex(ticket.key)}`
}

/**
 * Parses a pass.
 * @throws PassError `damaged`
 */
function readPass(text: string): ServicePass {
  try {
    return parsePass(text)
  } catch (error) {
    if (error instanceof RefusedError) throw new PassError('damaged', error.message)
    throw error
  }
}
