/**
 * Sends requests to the blob store of a node (`shelf` on the wire). The timeouts are long, because nodes give messages
 * priority over files, and networks are slow.
 */
import type { FileRequestBody } from '../../../proto/requests/files.js'
import type { DedicatedLane } from '../../core/context.js'
import {
  backgroundDeadline,
  type Deadline,
  narrowDeadline,
  remainingMs,
  sleep,
} from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { AnswerTo } from '../../core/nodes/verified-answers.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import { withNodeByKey } from '../mail/home-nodes.js'
import {
  blobStoreBusyMsMax,
  blobStorePauseMsMin,
  chunkTimeoutMs,
  introductionTimeoutMs,
} from './limits.js'

export interface RemoteBlobStore {
  readonly client: DedicatedLane
  /** The key of the node. */
  readonly node: Uint8Array
  readonly address: string
}

export type Cancellation = Pick<Deadline, 'clock' | 'signal'>

/**
 * Contacts a node and returns its blob store, or undefined if the node does not store files.
 * @throws ClientError the errors of node requests
 */
export async function findBlobStore(
  client: DedicatedLane,
  node: Uint8Array,
  { clock, signal }: Cancellation,
): Promise<RemoteBlobStore | undefined> {
  const deadline = backgroundDeadline(clock, introductionTimeoutMs, signal)
  const { address, hasBlobStore } = await withNodeByKey(
    client,
    node,
    deadline,
    1,
    async (one) => one,
  )
  return hasBlobStore ? { client, node, address } : undefined
}

/**
 * Sends a request to a blob store, and retries it while the node is busy.
 * @throws ClientError the errors of node requests; `refused` if waiting would not help, or would take too long
 */
export async function askBlobStore<Body extends FileRequestBody>(
  { client, address }: RemoteBlobStore,
  body: Body,
  { clock, signal }: Cancellation,
): Promise<AnswerTo<Body>> {
  const busyDeadline = backgroundDeadline(clock, blobStoreBusyMsMax, signal)
  for (;;) {
    try {
      const answer = await client.federation.ask(
        address,
        body,
        narrowDeadline(busyDeadline, chunkTimeoutMs),
      )
      return answer.body
    } catch (error) {
      if (!isBusyRefusal(error)) throw error
      const pauseMs = Math.max(blobStorePauseMsMin, error.details.refusal?.retryAfterMs ?? 0)
      if (pauseMs >= remainingMs(busyDeadline)) throw error
      await sleep(pauseMs, busyDeadline)
    }
  }
}

/**
 * Whether a node has refused a request that it will probably accept soon. A full blob store does not count, since
 * freeing space takes hours.
 */
function isBusyRefusal(error: unknown): error is ClientError {
  if (!(error instanceof ClientError)) return false
  const { refusal } = error.details
  return error.code === 'refused' && refusal?.retry === true && refusal.code !== 'mailbox-full'
}

/** Whether an error means that our connection to the node is lost, or that the node is down. */
export function isConnectionLost(error: unknown): error is ClientError {
  return isUnreachableError(error) || (error instanceof ClientError && error.code === 'closed')
}

/** Whether an error is temporary, so that a later attempt may succeed without any action by the user. */
export function isTransientError(error: unknown): error is ClientError {
  if (isConnectionLost(error) || isBusyRefusal(error)) return true
  const codes = ['pending', 'outdated', 'unsettled', 'clock', 'federation-recovery']
  return error instanceof ClientError && codes.includes(error.code)
}
