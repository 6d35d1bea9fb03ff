/**
 * The protocol's single error type, for input or requests that are refused. Codes are stable, but error messages may
 * change.
 */
import { truncateErrorMessage } from './basics/truncate.js'

/**
 * How gossip treats a refused message. Both verdicts drop it, and `reject` also penalises the sending peer
 * (docs/protocol/peer-wire.md, "What counts against a peer").
 */
export type GossipVerdict = 'ignore' | 'reject'

interface RefusalKind {
  readonly wire: number
  /** Whether sending the same bytes again later may succeed. */
  readonly retry: boolean
  readonly gossip: GossipVerdict
}

/**
 * The properties of each refusal code. The `wire` numbers are those of RefusalCode in rookery.proto, which a test
 * checks.
 */
export const refusalKinds = {
  malformed: { wire: 1, retry: false, gossip: 'reject' },
  'unsupported-version': { wire: 2, retry: false, gossip: 'ignore' },
  oversized: { wire: 3, retry: false, gossip: 'reject' },
  'rate-limited': { wire: 4, retry: true, gossip: 'ignore' },
  busy: { wire: 5, retry: true, gossip: 'ignore' },
  'stopping-down': { wire: 6, retry: true, gossip: 'ignore' },
  'invalid-name': { wire: 7, retry: false, gossip: 'reject' },
  'wrong-federation': { wire: 8, retry: false, gossip: 'reject' },
  'old-epoch': { wire: 9, retry: false, gossip: 'ignore' },
  'unknown-epoch': { wire: 10, retry: true, gossip: 'ignore' },
  'invalid-registration': { wire: 11, retry: false, gossip: 'reject' },
  'bad-signature': { wire: 12, retry: false, gossip: 'reject' },
  'bad-challenge': { wire: 13, retry: false, gossip: 'ignore' },
  'insufficient-work': { wire: 14, retry: false, gossip: 'reject' },
  stale: { wire: 15, retry: false, gossip: 'ignore' },
  'not-owner': { wire: 16, retry: false, gossip: 'reject' },
  superseded: { wire: 17, retry: false, gossip: 'ignore' },
  quarantined: { wire: 18, retry: true, gossip: 'ignore' },
  'unknown-name': { wire: 19, retry: false, gossip: 'ignore' },
  'unknown-device': { wire: 20, retry: false, gossip: 'ignore' },
  'no-session': { wire: 21, retry: false, gossip: 'ignore' },
  'no-reply-blocks': { wire: 22, retry: false, gossip: 'ignore' },
  'not-ready': { wire: 23, retry: true, gossip: 'ignore' },
  'mailbox-full': { wire: 24, retry: true, gossip: 'ignore' },
  'not-home': { wire: 25, retry: false, gossip: 'ignore' },
  'not-invited': { wire: 26, retry: false, gossip: 'ignore' },
  'no-ballot': { wire: 27, retry: false, gossip: 'ignore' },
  'poll-over': { wire: 28, retry: false, gossip: 'ignore' },
  'too-young': { wire: 29, retry: false, gossip: 'ignore' },
  'has-ballot': { wire: 30, retry: false, gossip: 'ignore' },
  'other-device': { wire: 31, retry: false, gossip: 'ignore' },
  'too-many-polls': { wire: 32, retry: false, gossip: 'ignore' },
} as const satisfies Record<string, RefusalKind>

export type RefusalCode = keyof typeof refusalKinds

/**
 * A refusal of input or of a request. Every decoder and verifier in `proto` throws it. Programming errors have other
 * types.
 */
export class RefusedError extends Error {
  override readonly name = 'RefusedError'
  constructor(
    readonly code: RefusalCode,
    message: string,
    /** How long to wait before retrying, if a retry may succeed. */
    readonly retryAfterMs: number = 0,
  ) {
    super(truncateErrorMessage(message))
  }
  get retry(): boolean {
    return refusalKinds[this.code].retry
  }
  get gossip(): GossipVerdict {
    return refusalKinds[this.code].gossip
  }
}

/** Runs a function and returns the RefusedError that it throws, if any. Other errors propagate. */
export function catchRefusal(run: () => void): RefusedError | undefined {
  try {
    run()
    return undefined
  } catch (error) {
    if (error instanceof RefusedError) return error
    throw error
  }
}

/** Returns the refusal code for a wire number, or undefined if this version does not know the number. */
export function refusalCodeFromWire(wire: number): RefusalCode | undefined {
  return codesByNumber.get(wire)
}

const codesByNumber = new Map<number, RefusalCode>(
  (Object.keys(refusalKinds) as RefusalCode[]).map((code) => [refusalKinds[code].wire, code]),
)
