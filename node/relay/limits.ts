/** The limits and timeouts of the relay between nodes. */

// The outbox

/** The longest pause between attempts to relay a message. */
export const outboxBackoffMsMax = 300_000

/** The maximum number of one recipient's messages in flight. */
export const outboxInFlightMax = 8

/** The most queues that are scheduled in one turn of the event loop. */
export const outboxScheduleBatchMax = 128

/**
 * The most rows swept in one step, so that other writes get their turn. Each may have an envelope of 64 KiB to
 * overwrite.
 */
export const outboxSweptMax = 64

/** The retry delay that a sender is given when the outbox is full. */
export const outboxFullRetryMs = 60_000

/** The interval between sweeps of the outbox. An expired message is never sent, however late it is swept. */
export const outboxSweepMs = 600_000

// Proxied requests

/**
 * The timeout for proxying a message. It is shorter than the time after which the relaying node gives up on a silent
 * peer.
 */
export const proxyTimeoutMs = 20_000
