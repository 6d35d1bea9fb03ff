/** What can go wrong for somebody who asks the federation. Codes are stable; sentences may change. */
import { briefSentence } from '../../proto/basics/brief.js'
import { describeReason, parseReason, type Reason } from '../../proto/reasons.js'
import type { Refusal } from '../../proto/requests/requests.js'
import type { Holder, QuorumView } from './names/quorum-view.js'

export type { Holder }

/** What went wrong, as `code` of a ClientError. */
export type ClientErrorCode =
  /** Nobody answered in time. */
  | 'timeout'
  /** The mixnet cannot be reached, or does not take what we send. */
  | 'unreachable'
  /** A node answered no, and said why (`details.refusal`), or is not the one to say so. */
  | 'refused'
  /** A node's statement does not hold: it lies, or is broken (`details.statement`, `details.node`). */
  | 'misbehaviour'
  /** A node's answer is older than what this client has verified before: it lags, or hides something. */
  | 'outdated'
  /** A node has not caught up with its epoch, so that what it knows may be old. */
  | 'unsettled'
  /** Fewer members than a quorum could say how a name stands (`details.quorum`). */
  | 'no-quorum'
  /** Two certificates for one slot: more members are faulty than the federation can bear. */
  | 'contradiction'
  /** Somebody else holds the name (`details.holder`). */
  | 'taken'
  /** Nobody holds the name. */
  | 'unknown-name'
  /** The name lists no home node, so that nobody keeps messages for it. */
  | 'no-mailbox'
  /** No device of the name can be written to: none has logged in at its home nodes yet. */
  | 'no-device'
  /** A contact's owner key is not the one that was known; nothing is sent until that is accepted. */
  | 'key-changed'
  /** No name of ours can speak: there is none yet, or several and nobody has said which. */
  | 'no-name'
  /** The key that holds the name is not ours (`details.holder`). */
  | 'not-owner'
  /** Another registration of one's own was decided instead. */
  | 'superseded'
  /** Accepted by a node, not decided in time; asking again later tells. */
  | 'pending'
  /** Names are by invitation, and there is none here, or none that is good. */
  | 'not-invited'
  /** The name breaks the grammar. */
  | 'invalid-name'
  /** The invite, or an option, cannot be used. */
  | 'invalid-input'
  /** The local clock and the node's are more than a day apart: neither is signed. */
  | 'clock'
  /** What this client remembers is of another federation, or damaged. */
  | 'memory'
  | 'aborted'
  | 'closed'

/** Which of a node's statements did not hold. */
export type Statement = 'answer' | 'manifest' | 'presence' | 'certificate' | 'absence'

/** What a ClientError is about, as far as its `code` has it. */
export interface ClientErrorDetails {
  readonly refusal?: Refusal
  readonly statement?: Statement
  /** Mixnet address of the node that this is about. */
  readonly node?: string
  readonly holder?: Holder
  readonly quorum?: QuorumView
  /** Key of a home node that does not answer, and is not left for that reason. */
  readonly silentNode?: Uint8Array
}

/** Why a call failed: `code` for programs, `message` for people, `details` where there are some. */
export class ClientError extends Error {
  override readonly name = 'ClientError'
  readonly #reason: Reason | undefined
  constructor(
    readonly code: ClientErrorCode,
    sentence: string | Reason,
    readonly details: ClientErrorDetails = {},
    options?: ErrorOptions,
  ) {
    const isText = typeof sentence === 'string'
    super(briefSentence(isText ? sentence : describeReason(sentence)), options)
    this.#reason = isText ? undefined : sentence
  }

  /** The specific code and the parameters of `message`, for translating it. Rare errors have none. */
  get reason(): Reason | undefined {
    // An error that passes on a node's refusal or a stored reason was made from the text alone.
    return this.#reason ?? parseReason(this.message)
  }
}

/**
 * Returns the code and parameters of an error, or of an English text from the library, such as the `reason` of a delivery or the
 * `sentence` of a warning. Returns undefined if it has no code.
 */
export function reasonOf(source: unknown): Reason | undefined {
  if (source instanceof ClientError) return source.reason
  const text = source instanceof Error ? source.message : source
  return typeof text === 'string' ? parseReason(text) : undefined
}

/** A node said something that does not hold. */
export function misbehaviour(
  node: string,
  statement: Statement,
  sentence: string,
  cause?: unknown,
): ClientError {
  return new ClientError(
    'misbehaviour',
    `Node ${shortAddress(node)} gave an invalid ${statement}: ${sentence}`,
    { statement, node },
    cause === undefined ? undefined : { cause },
  )
}

/** The beginning of a mixnet address: enough for a person to tell nodes apart. */
export function shortAddress(address: string): string {
  return address.length <= 16 ? address : `${address.slice(0, 12)}…`
}
