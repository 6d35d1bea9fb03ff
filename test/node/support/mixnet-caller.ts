/** A minimal client for the local mixnet that only sends requests and retries them. */
import { randomBytes } from 'node:crypto'
import { openCarrier } from '../../../client/mixnet/open-carrier.js'
import type { ServerTransport } from '../../../client/mixnet/transport.js'
import {
  decodeResponse,
  encodeRequest,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import type { CleanUp } from './directory.js'

/**
 * The time without a response to any request after which a request is resent unchanged. While responses arrive, the
 * request is merely queued, and retries would lengthen that queue until challenges expire.
 */
const silenceMs = 4_000

export class MixnetCaller {
  readonly #carrier: ServerTransport
  #answers = 0
  readonly #waiting: Map<string, (body: ResponseBody) => void>

  private constructor(
    carrier: ServerTransport,
    waiting: Map<string, (body: ResponseBody) => void>,
  ) {
    this.#carrier = carrier
    this.#waiting = waiting
  }

  static async open(t: CleanUp, apiUrl: string): Promise<MixnetCaller> {
    const waiting = new Map<string, (body: ResponseBody) => void>()
    const carrier = await openCarrier(
      { kind: 'local', apiUrl },
      {
        onFrame({ bytes }) {
          const { requestId, body } = decodeResponse(bytes)
          const key = Buffer.from(requestId ?? []).toString('hex')
          waiting.get(key)?.(body)
          waiting.delete(key)
        },
      },
    )
    t.teardown(() => carrier.close())
    return new MixnetCaller(carrier, waiting)
  }

  /**
   * Sends a request and retries it until there is a response or `gone` rejects.
   * @throws The error with which `gone` rejects.
   */
  async ask(address: string, body: RequestBody, gone?: Promise<never>): Promise<ResponseBody> {
    const id = randomBytes(16)
    const frame = encodeRequest({ id, body })
    const answer = new Promise<ResponseBody>((resolve) => {
      this.#waiting.set(id.toString('hex'), resolve)
    })
    const send = () => this.#carrier.send(address, frame, 4)
    let repeat: NodeJS.Timeout | undefined
    const repeatAfter = (delayMs: number): void => {
      const answers = this.#answers
      repeat = setTimeout(() => {
        const isSilent = this.#answers === answers
        if (isSilent) send().catch(() => undefined)
        repeatAfter(isSilent ? 2 * delayMs : delayMs)
      }, delayMs)
    }
    repeatAfter(silenceMs)
    try {
      await send()
      return await (gone === undefined ? answer : Promise.race([answer, gone]))
    } finally {
      this.#answers += 1
      clearTimeout(repeat)
      this.#waiting.delete(id.toString('hex'))
    }
  }
}
