/** The limits and timeouts of the JSON-RPC server and its client. */

// Connections

/** The pause between attempts to use a home that another process has locked. */
export const lockedHomeRetryIntervalMs = 100

/**
 * The maximum amount of buffered output. A peer that stops reading is disconnected, so that it cannot exhaust this
 * process's memory.
 */
export const connectionBufferedBytesMax = 64 * 1024 * 1024

/** The maximum length of a request. It is large enough for a message that a command has read from stdin. */
export const requestLineBytesMax = 8 * 1024 * 1024

// Requests

/** A server does not report how many messages are waiting, so a fetch ends after this long without one. */
export const nymchatSilenceMs = 4_000

/** The fewest digits of its key that identify a device. */
export const deviceKeyDigitsMin = 8

/** The fewest digits of its key that identify a node. */
export const nodeKeyDigitsMin = 4
