/** Helpers for tests of registrations, with fake nodes and clocks. */
import { systemClock } from '../../client/core/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type RefusalCode, refusalKinds } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { FakeNode } from './fake-node.js'

/**
 * Returns the registrations that a node has received. Retransmissions are left out, because their number depends on the
 * machine's load.
 */
export function registrationsReceived(node: FakeNode): Registration[] {
  return node.asked().flatMap(({ body }) => (body.kind === 'register' ? [body.registration] : []))
}

/** Creates a clock that follows the system clock until `leap` moves it past every deadline. */
export function leapingClock() {
  let leapMs = 0
  return {
    ...systemClock,
    elapsedMs: () => performance.now() + leapMs,
    leap() {
      leapMs = 3_600_000
    },
  }
}

export const refusal = (code: RefusalCode): ResponseBody => ({
  kind: 'refusal',
  code,
  sentence: `Refused: ${code}.`,
  retry: refusalKinds[code].retry,
  retryAfterMs: 3_600_000,
})

export const hex = (one: Registration | undefined) => one && bytesToHex(one.bytes)
