/**
 * A `rookery-node` that cheats in polls. `dishonest-node NAME CHOICE ARGUMENTS…` refuses to issue a ballot to NAME, and
 * refuses all votes for CHOICE. Otherwise it behaves like any node.
 */
import type { Frame } from '../../client/mixnet/transport.js'
import { exitOnOutputError } from '../../node/cli/output-errors.js'
import { processTerminal } from '../../node/cli/process-terminal.js'
import { runCommandLine } from '../../node/cli/program.js'
import type { NodeOptions } from '../../node/start-node.js'
import { RefusedError } from '../../proto/errors.js'
import { decodeRequest, encodeResponse, type Request } from '../../proto/requests/requests.js'

exitOnOutputError('dishonest-node')
const [name = '', choice = '', ...args] = process.argv.slice(2)
process.exitCode = await runCommandLine(args, processTerminal, withVoteCensorship)

function withVoteCensorship(options: NodeOptions): NodeOptions {
  const { openCarrier } = options
  return {
    ...options,
    async openCarrier(events, ...more) {
      const carrier = await openCarrier(
        {
          ...events,
          onFrame(frame) {
            const request = tryDecodeRequest(frame)
            if (frame.senderTag === undefined || request === undefined || !isCensored(request)) {
              return events.onFrame(frame)
            }
            const refusal = { code: 'no-ballot', sentence: 'There is no ballot for you.' } as const
            const body = { kind: 'refusal', ...refusal, retry: false, retryAfterMs: 0 } as const
            const answer = encodeResponse({ requestId: request.id, body })
            // A failed reply is ignored: the client has gone, and misses only a refusal.
            void carrier.reply(frame.senderTag, answer).catch(() => {})
          },
        },
        ...more,
      )
      return carrier
    },
  }
}

function isCensored({ body }: Request): boolean {
  if (body.kind === 'draw-ballot' || body.kind === 'sign-ticket') return body.name === name
  return body.kind === 'cast-ballot' && body.ballot.choice === Number(choice)
}

function tryDecodeRequest({ bytes }: Frame): Request | undefined {
  try {
    return decodeRequest(bytes)
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}
