/** Rings pages for other nodes, which know only their numbers. */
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
  /** By which makers of browsers know this node. */
  readonly publicKey: Uint8Array
  /**
   * @param address undefined: it is taken back
   * @returns until when it is kept; undefined when it was taken back
   * @throws RefusedError `malformed` (nobody takes rings there), `busy`
   */
  keep(secret: Uint8Array, address: string | undefined): Promise<number | undefined>
  /** Does nothing for a number that nobody has, or that is rung too often. */
  ring(from: NodeId, number: Uint8Array): void
  /** Rings since the start, by what became of them. */
  readonly counts: Readonly<Record<PushOutcome, number>>
  /** Resolves when nobody is being rung any more. */
  close(): Promise<void>
}

/** Numbers and nodes whose rates are known at once. */
const numbersMax = 100_000
const nodesMax = 1_000
/** Rings at once: beyond them a maker is slow, and another ring comes with the next message. */
const underWayMax = 256
/** A maker that could not take a ring is asked again after these times. */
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
