/** Defines the errors of a client. Error codes are stable; error messages may change. */

import { truncateErrorMessage } from '../../proto/basics/truncate.js'
import { RefusedError } from '../../proto/errors.js'
import { reasonFromEnglishText } from '../../proto/legacy/english-reasons.js'
import { describeReason, type Explanation, type Reason } from '../../proto/reasons.js'
import type { Refusal } from '../../proto/requests/requests.js'
import type { Holder, QuorumView } from './names/quorum-view.js'
import type { Suspension } from './names/suspension.js'

export type { Holder }

/** The `code` of a ClientError, which says what went wrong. */
export type ClientErrorCode =
  /** No node responded in time. */
  | 'timeout'
  /** The mixnet cannot be reached, or did not accept a message. */
  | 'unreachable'
  /** A node refused the request (`details.refusal` has the reason), or has no authority to answer it. */
  | 'refused'
  /**
   * A node's response failed verification: the node is dishonest or broken. See `details.statement` and `details.node`.
   */
  | 'misbehaviour'
  /**
   * A node's response is older than data that this client has already verified: the node lags behind or withholds data.
   */
  | 'outdated'
  /** A node has not caught up with its epoch, so its data may be stale. */
  | 'unsettled'
  /**
   * Fewer than a quorum of members gave a usable response. For a lookup, `details.quorum` has each member's response.
   */
  | 'no-quorum'
  /**
   * Two different certificates exist for the same name and sequence number: more members are faulty than the federation
   * tolerates.
   */
  | 'contradiction'
  /**
   * The federation was recovered after it lost its quorum, and the call needs a decision of the user. `details.recovery`
   * says which.
   */
  | 'federation-recovery'
  /** The name is registered to another owner (`details.holder`). */
  | 'taken'
  /** The name is not registered. */
  | 'unknown-name'
  /** The name lists no home node, so it has no mailbox. */
  | 'no-mailbox'
  /** The name has no device that can receive messages: none has logged in at its home nodes yet. */
  | 'no-device'
  /** A contact's owner key has changed. Nothing is sent to the contact until the new key is accepted. For `resolve` and `verify`, the key is not the pinned one. */
  | 'key-changed'
  /** The operators have suspended the recipient or the user's own name (`details.suspension`). */
  | 'suspended'
  /** There is no active name: either none is registered yet, or there are several and none was selected. */
  | 'no-name'
  /** This device does not have the name's key (`details.holder`). */
  | 'not-owner'
  /** Another registration by the same owner was decided instead of this one. */
  | 'superseded'
  /** A node accepted the registration, but the federation did not decide it in time. Ask again later for the result. */
  | 'pending'
  /** The federation requires an invitation to register a name, and this client has no valid one. */
  | 'not-invited'
  /** The name violates the federation's rules for names. */
  | 'invalid-name'
  /** The invite or an option is invalid. */
  | 'invalid-input'
  /** The local clock and the node's clock are more than a day apart, so the client signs neither time. */
  | 'clock'
  /** The client's stored data is damaged or belongs to another federation. */
  | 'memory'
  | RecordErrorCode
  | 'aborted'
  | 'closed'

/** The codes that only records and signatures have. */
export type RecordErrorCode =
  /** No node can confirm that a name's registration is up to date, so its records and signatures are not accepted. */
  | 'unconfirmed'
  /** The name of the records or the signature is retired. */
  | 'retired'
  /** No records of the name, or none of the requested type, were found. */
  | 'no-records'
  /** The name's latest records have expired. */
  | 'expired'
  /** The name does not list the device that has signed, or has replaced the owner key of its records. */
  | 'signer-removed'
  /** A signature is damaged, or is for another content, namespace, name or federation. */
  | 'bad-signature'
  /** The name's home nodes run a version without records. */
  | 'unsupported'

/** The kind of data from a node that failed verification. */
export type Statement =
  'answer' | 'manifest' | 'presence' | 'certificate' | 'absence' | 'order' | 'checkpoint' | 'proof'

/** Details of a ClientError. Its `code` determines which of them are set. */
export interface ClientErrorDetails {
  readonly refusal?: Refusal
  readonly statement?: Statement
  /** The mixnet address of the node that caused the error. */
  readonly node?: string
  readonly holder?: Holder
  readonly quorum?: QuorumView
  readonly suspension?: Suspension
  /** The key of a home node that was not removed from the name because it does not respond. */
  readonly silentNode?: Uint8Array
  /** For `not-owner`: this home knows that the owner key is on paper, so the call needs its `words`. */
  readonly isOnPaper?: boolean
  /**
   * For `federation-recovery`: a recovery waits to be accepted (`offered`), only an invite can vouch for it
   * (`needs-invite`), or the recovered directory contradicts the name's pinned registration (`conflict`).
   */
  readonly recovery?: 'offered' | 'needs-invite' | 'conflict'
}

/**
 * The error of a failed call. It has a stable `code` for programs, a `message` for people and, for some codes,
 * `details`.
 */
export class ClientError extends Error {
  override readonly name = 'ClientError'
  readonly #reason: Reason | undefined
  constructor(
    readonly code: ClientErrorCode,
    message: string | Reason,
    readonly details: ClientErrorDetails = {},
    options?: ErrorOptions,
  ) {
    const isText = typeof message === 'string'
    super(truncateErrorMessage(isText ? message : describeReason(message)), options)
    this.#reason = isText ? undefined : message
  }

  /** The specific code and the parameters of `message`, for translating it. Rare errors have none. */
  get translatable(): Reason | undefined {
    // An error that passes on an older node's refusal or a stored reason was made from the text alone.
    return this.#reason ?? reasonFromEnglishText(this.message)
  }
}

/**
 * Returns the code and parameters of an error, a delivery, an upload, or an English text from the library such as the `sentence`
 * of a warning. Returns undefined if it has no code.
 */
export function reasonOf(source: unknown): Reason | undefined {
  if (typeof source === 'string') return reasonFromEnglishText(source)
  if (source instanceof ClientError) return source.translatable
  if (source instanceof Error) return reasonFromEnglishText(source.message)
  const { reason, translatable }: Partial<Explanation> = source ?? {}
  return translatable ?? (typeof reason === 'string' ? reasonFromEnglishText(reason) : undefined)
}

/** Returns the reason to store for a delivery or an upload that an error has stopped. */
export function explainError(error: unknown): Explanation {
  const reason = error instanceof Error ? error.message : String(error)
  const translatable = reasonOf(error)
  return { reason, ...(translatable && { translatable }) }
}

/** Creates the `misbehaviour` error for a node whose response failed verification. */
export function misbehaviour(
  node: string,
  statement: Statement,
  message: string,
  cause?: unknown,
): ClientError {
  return new ClientError(
    'misbehaviour',
    `Node ${shortAddress(node)} gave an invalid ${statement}: ${message}`,
    { statement, node },
    cause === undefined ? undefined : { cause },
  )
}

/** Abbreviates a mixnet address to a prefix that is long enough for a person to tell nodes apart. */
export function shortAddress(address: string): string {
  return address.length <= 16 ? address : `${address.slice(0, 12)}…`
}

/**
 * Runs a validation function of proto/ on user input, and converts its refusal to a ClientError.
 * @throws ClientError `invalid-input`
 */
export function asInvalidInput<Value>(read: () => Value): Value {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}
