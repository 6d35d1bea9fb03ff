/** Simulates strangers who send random envelopes to one user without pause. They need no registered name for that. */
import { createHash, randomBytes } from 'node:crypto'
import { type Client, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'

export interface RunningMessageFlood {
  /** The number of envelopes that the node has accepted so far. */
  readonly taken: number
  /**
   * Resolves when the node first refuses an envelope. It accepts a sustained 25 per second, which a busy machine may
   * not reach.
   */
  readonly refused: Promise<void>
  /** Ends the flood, which continues until this is called. */
  stop(): Promise<void>
}

export interface FloodTarget {
  readonly name: string
  /** The mixnet address of one of the user's home nodes. */
  readonly address: string
}

/** The number of requests that each stranger keeps in flight. */
const inFlightPerStranger = 8
const envelopeBytes = 1_400
const answerMsMax = 20_000

export function startFlood(
  strangers: readonly Client[],
  { name, address }: FloodTarget,
): RunningMessageFlood {
  const stopping = new AbortController()
  let taken = 0
  let onRefused = () => {}
  const isRefused = new Promise<void>((resolve) => {
    onRefused = resolve
  })
  const write = async (stranger: Client) => {
    const { federation, clock } = contextOf(stranger)
    while (!stopping.signal.aborted) {
      const request = {
        kind: 'send',
        recipient: name,
        messageId: randomBytes(16),
        envelope: Buffer.concat([Uint8Array.of(1), randomBytes(envelopeBytes - 1)]),
        receiptHash: createHash('sha256').update(randomBytes(32)).digest(),
      } as const
      try {
        await federation.ask(address, request, deadlineIn(clock, answerMsMax, stopping.signal))
        taken += 1
      } catch (error) {
        if (!(error instanceof ClientError)) throw error
        if (error.code === 'refused') onRefused()
        // Timeouts are ignored, because requests can get lost in the flood.
        else if (error.code !== 'aborted' && error.code !== 'timeout') throw error
      }
    }
  }
  const writing = Promise.all(
    strangers.flatMap((stranger) =>
      Array.from({ length: inFlightPerStranger }, () => write(stranger)),
    ),
  )
  return {
    get taken() {
      return taken
    },
    refused: Promise.race([isRefused, writing.then(() => {})]),
    async stop() {
      stopping.abort()
      await writing
    },
  }
}
