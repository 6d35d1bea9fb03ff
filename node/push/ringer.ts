/** The push relay: sends push notifications on behalf of home nodes, which know only a device's push token. */
import type { NodeId, Timers } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { createKeyedTokenBuckets } from '../limits/token-buckets.js'
import type { PushAddresses } from './push-addresses.js'
import type { PushKey } from './push-key.js'
import { type PushChoice, type PushOutcome, pushTo } from './push-request.js'
import { pushServiceOf } from './push-services.js'
import { numberOf } from './sealed-addresses.js'
import type { RingSettings } from './settings.js'

export interface RingerParts {
  readonly addresses: PushAddresses
  readonly key: PushKey
  readonly choice: PushChoice
  readonly settings: Pick<RingSettings, 'ofNumber' | 'ofNode'>
  readonly now: () => number
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export interface Ringer {
  /** The VAPID key by which push services identify this node. */
  readonly publicKey: Uint8Array
  /**
   * Stores the push address for a secret.
   * @param address Undefined to remove the stored address.
   * @returns The time until which it is kept, or undefined if it was removed.
   * @throws RefusedError `malformed` if the push service is not allowed, `busy`
   */
  keep(secret: Uint8Array, address: string | undefined): Promise<number | undefined>
  /**
   * Sends a notification for a push token. Does nothing if the token is unknown, or the token or the node is over its
   * rate limit.
   */
  ring(from: NodeId, number: Uint8Array): void
  /** The number of push requests since the node started, by outcome. */
  readonly counts: Readonly<Record<PushOutcome, number>>
  /** Aborts all push requests, and resolves when none is in flight. */
  close(): Promise<void>
}

/** The maximum number of tokens and of nodes that the rate limits track. */
const numbersMax = 100_000
const nodesMax = 1_000
/**
 * The most push requests in flight. Further ones are dropped: the push service is slow, and the next message triggers
 * another.
 */
const underWayMax = 256
/** The delays after which a failed push request is retried. */
const retryMs: readonly number[] = [30_000, 300_000]

export function createRinger(parts: RingerParts): Ringer {
  const { addresses, key, choice, settings, now, timers, onFault } = parts
  const ofNumber = createKeyedTokenBuckets<string>(settings.ofNumber, numbersMax)
  const ofNode = createKeyedTokenBuckets<NodeId>(settings.ofNode, nodesMax)
  const counts = { taken: 0, gone: 0, failed: 0 }
  const underWay = new Set<Promise<void>>()
  const retries = new Set<() => void>()
  const closing = new AbortController()

  async function ringNow(number: Uint8Array, attempt: number): Promise<void> {
    const address = addresses.find(number, now())
    if (address === undefined) return
    const outcome = await pushTo(address, key, choice, closing.signal)
    counts[outcome] += 1
    if (outcome === 'taken') await addresses.prove(number)
    else if (outcome === 'gone') await addresses.forget(number)
    else retryLater(number, attempt)
  }

  function retryLater(number: Uint8Array, attempt: number): void {
    const delayMs = retryMs[attempt]
    if (delayMs === undefined || closing.signal.aborted || retries.size >= underWayMax) return
    const cancel = timers.after(delayMs, () => {
      retries.delete(cancel)
      begin(number, attempt + 1)
    })
    retries.add(cancel)
  }

  function begin(number: Uint8Array, attempt: number): void {
    if (closing.signal.aborted || underWay.size >= underWayMax) return
    const ringing = ringNow(number, attempt)
      .catch(onFault)
      .finally(() => underWay.delete(ringing))
    underWay.add(ringing)
  }

  return {
    publicKey: key.publicKey,
    counts,
    async keep(secret, address) {
      const number = numberOf(secret)
      if (address === undefined) {
        await addresses.forget(number)
        return undefined
      }
      if (pushServiceOf(address, choice.services) !== undefined) {
        return addresses.keep(number, address, now())
      }
      throw new RefusedError('malformed', 'This push service is not known.')
    },
    ring(from, number) {
      const nowMs = now()
      if (ofNode.take(from, nowMs) > 0 || ofNumber.take(bytesToHex(number), nowMs) > 0) return
      begin(number, 0)
    },
    async close() {
      closing.abort()
      for (const cancel of retries) cancel()
      await Promise.all(underWay)
    },
  }
}
