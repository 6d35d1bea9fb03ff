/** Asks the shelf of a node, with patience: texts go first there, and networks are slow. */
import type { FileRequestBody } from '../../../proto/requests/files.js'
import type { FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { AnswerTo } from '../../core/nodes/verified-answers.js'
import { isOutOfReach } from '../../core/requests/failures.js'
import {
  backgroundDeadline,
  type Deadline,
  pause,
  remainingMs,
  sooner,
} from '../../core/waiting.js'
import { withNodeOf } from '../mail/home-nodes.js'

export interface Shelf {
  readonly client: FreshClient
  /** Its key. */
  readonly node: Uint8Array
  readonly address: string
}

export type Ending = Pick<Deadline, 'clock' | 'signal'>

/** For a node to say who it is. */
const findingMs = 30_000
/** For one piece. Its request is repeated meanwhile. */
const answerMsMax = 60_000
/** So long a node may put us off. */
const busyMsMax = 180_000
const pauseMsMin = 1_000

/** @returns undefined: the node keeps no files @throws ClientError of asking nodes */
export async function shelfAt(
  client: FreshClient,
  node: Uint8Array,
  { clock, signal }: Ending,
): Promise<Shelf | undefined> {
  const deadline = backgroundDeadline(clock, findingMs, signal)
  const { address, hasShelf } = await withNodeOf(client, node, deadline, 1, async (one) => one)
  return hasShelf ? { client, node, address } : undefined
}

/** @throws ClientError of asking nodes; `refused` for what waiting does not mend, or not soon */
export async function askShelf<Body extends FileRequestBody>(
  { client, address }: Shelf,
  body: Body,
  { clock, signal }: Ending,
): Promise<AnswerTo<Body>> {
  const patience = backgroundDeadline(clock, busyMsMax, signal)
  for (;;) {
    try {
      const answer = await client.federation.ask(address, body, sooner(patience, answerMsMax))
      return answer.body
    } catch (error) {
      if (!isForNow(error)) throw error
      const pauseMs = Math.max(pauseMsMin, error.details.refusal?.retryAfterMs ?? 0)
      if (pauseMs >= remainingMs(patience)) throw error
      await pause(pauseMs, patience)
    }
  }
}

/** A node refuses now, and will not soon. Room on a shelf comes in hours. */
function isForNow(error: unknown): error is ClientError {
  if (!(error instanceof ClientError)) return false
  const { refusal } = error.details
  return error.code === 'refused' && refusal?.retry === true && refusal.code !== 'mailbox-full'
}

/** Our way to the node is gone, or the node is. */
export function isWayLost(error: unknown): error is ClientError {
  return isOutOfReach(error) || (error instanceof ClientError && error.code === 'closed')
}

/** It may work later, without anybody doing something about it. */
export function isPassing(error: unknown): error is ClientError {
  if (isWayLost(error) || isForNow(error)) return true
  const codes = ['pending', 'outdated', 'unsettled', 'clock']
  return error instanceof ClientError && codes.includes(error.code)
}
