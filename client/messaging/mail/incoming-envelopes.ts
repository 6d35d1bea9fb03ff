/**
 * Processes incoming envelopes one at a time and drops duplicates, whether they were fetched, pushed or sent directly.
 */
import { bytesToHex, concatBytes } from '../../../proto/basics/bytes.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { Tell } from '../../core/events.js'
import type { EnvelopeHandler, ReceivedEnvelope } from './mail.js'
import { knownEnvelopesMax, pushedBytesMax, pushedMax } from './timings.js'

/**
 * The result of processing an envelope. `taken`: it was accepted. `known`: it is a duplicate. `rejected`: it was not
 * accepted, and must not be acknowledged.
 */
export type EnvelopeOutcome = 'taken' | 'known' | 'rejected'

export interface IncomingEnvelopes {
  /** Queues a fetched envelope, and resolves once it has been processed. */
  take(received: ReceivedEnvelope): Promise<EnvelopeOutcome>
  /** Queues a pushed envelope. Returns false, and drops the envelope, if too many are queued already. */
  offer(received: ReceivedEnvelope, onOutcome: (outcome: EnvelopeOutcome) => void): boolean
  /** Rejects all further envelopes, and resolves when the current one has been processed. */
  close(): Promise<void>
}

export function createIncomingEnvelopes(
  handleEnvelope: EnvelopeHandler,
  emit: Tell,
): IncomingEnvelopes {
  const known = new Set<string>()
  let last: Promise<unknown> = Promise.resolve()
  let offered = 0
  let offeredBytes = 0
  let isClosed = false

  async function processEnvelope(received: ReceivedEnvelope): Promise<EnvelopeOutcome> {
    if (isClosed) return 'rejected'
    const key = duplicateKeyOf(received)
    if (known.has(key)) return 'known'
    try {
      await handleEnvelope(received)
    } catch (reason) {
      emit({ kind: 'not-taken', messageId: received.messageId, reason })
      return 'rejected'
    }
    known.add(key)
    const [oldest] = known
    if (known.size > knownEnvelopesMax && oldest !== undefined) known.delete(oldest)
    return 'taken'
  }

  function enqueue(received: ReceivedEnvelope): Promise<EnvelopeOutcome> {
    const turn = last.then(() => processEnvelope(received))
    last = turn.catch(() => {})
    return turn
  }

  return {
    take: enqueue,
    offer(received, onOutcome) {
      const { length } = received.envelope
      if (isClosed || offered >= pushedMax || offeredBytes + length > pushedBytesMax) return false
      offered += 1
      offeredBytes += length
      void enqueue(received).then((outcome) => {
        offered -= 1
        offeredBytes -= length
        onOutcome(outcome)
      })
      return true
    },
    async close() {
      isClosed = true
      await last
    },
  }
}

/**
 * Returns the key by which duplicates are recognised. It covers both the id and the envelope, because anyone who learns
 * an id can send us other content under it.
 */
function duplicateKeyOf({ messageId, envelope }: ReceivedEnvelope): string {
  return bytesToHex(sha256(concatBytes(messageId, envelope)))
}
