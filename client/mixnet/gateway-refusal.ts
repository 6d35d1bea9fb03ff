/** Translates the error messages of gateways into explanations that tell the user what to do. */

export interface GatewayRefusal {
  /** True if the gateway does not know our identity. Registering again with the same keys keeps the address. */
  readonly isForgotten: boolean
  /** A readable explanation, without a full stop. */
  readonly reason: string
}

const explanations: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [
    /skewed/i,
    'the clock of this machine differs from that of the gateway by more than two minutes: correct it',
  ],
  [
    /already an open connection/i,
    'the gateway serves another connection under this address: end the other program that uses ' +
      'this identity, or wait until the gateway notices that the last connection ended',
  ],
  [
    /only accepting coconut credentials|no.*credentials? available/i,
    'the gateway takes paid credentials only: choose another',
  ],
]

/**
 * Explains an error from the gateway.
 * @param message The message as the gateway sent it, before or after the login.
 */
export function explainRefusal(message: string): GatewayRefusal {
  // The second pattern means that the gateway has a later registration, whose shared key we did not save.
  const isForgotten = /client is not registered|verify provided address ciphertext/i.test(message)
  const known = explanations.find(([pattern]) => pattern.test(message))?.[1]
  const quoted = `the gateway says "${toShortPrintableLine(message)}"`
  return { isForgotten, reason: known === undefined ? quoted : `${known} (${quoted})` }
}

/**
 * Explains why the Nym client did not start.
 * @param message The client's error message, which may quote the gateway.
 */
export function explainStartFailure(message: string): GatewayRefusal {
  const quoted = /gateway returned an error response: (.*)/is.exec(message)?.[1]
  if (quoted !== undefined) return explainRefusal(quoted)
  const isUnreachable = /network error|connection (was|is|has)|timed? ?out/i.test(message)
  const reason = isUnreachable
    ? 'the gateway cannot be reached'
    : `the Nym client could not connect: ${toShortPrintableLine(message)}`
  return { isForgotten: false, reason }
}

/** Reduces a message to one short line of printable ASCII, because it goes to logs and terminals. */
function toShortPrintableLine(message: string): string {
  const printable = message.replace(/[^\x20-\x7e]+/g, ' ').trim()
  return printable.length > 200 ? `${printable.slice(0, 200)}…` : printable
}
