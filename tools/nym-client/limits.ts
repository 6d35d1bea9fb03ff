/** The limits of the nym-client replacement. */

/**
 * The largest frame that is accepted or sent. It is the default limit of Python's websockets library, which nymCHAT's
 * server uses, and which closes its connection permanently on a larger frame (docs/protocol/nym.md, "The websocket of
 * nym-client").
 */
export const frameBytesMax = 1024 * 1024

/**
 * The largest frame that is read at all, so that it can be answered with an `error`. The native client has the same
 * limit.
 */
export const incomingBytesMax = 16 * 1024 * 1024

/** The largest message: what fits into a binary frame beside its other fields, which take at most 125 bytes. */
export const messageBytesMax = frameBytesMax - 125

/**
 * The most messages that are queued for an application that is disconnected or not reading. The next limit is their
 * total size.
 */
export const keptMessagesMax = 10_000
export const keptBytesMax = 64 * 1024 * 1024

/** The most bytes buffered in the application's socket. Beyond that, further messages stay in the queue. */
export const unreadBytesMax = 4 * 1024 * 1024

/** The most requests that may wait for the mixnet. At this number, reading from the application pauses. */
export const pendingRequestsMax = 64

/** How long queued messages wait for the application's first request, which selects text or binary frames. */
export const formatWaitMsMax = 500
