/** Defines the limits and defaults of all transports, each with its reason. */

/**
 * The default maximum size of a sent message or reply, in bytes: ten times what any request needs. The WASM client
 * takes about half a second for a message of this size, and as text it still fits a nym-client websocket frame of 1
 * MiB.
 */
export const messageBytesMaxDefault = 512 * 1024

/** Nym's limit on the reply blocks that a receiver keeps for one sender (docs/protocol/nym.md, "Reply blocks"). */
export const replySurbsMax = 200

/**
 * The maximum number of reply blocks that a user's client sends when a receiver asks for more. Nym's clients never ask
 * for more than this.
 */
export const blocksPerRequestMax = 100

/** How long a send waits for an unreachable network before it fails. */
export const waitMsMaxDefault = 30_000

/** The timeout for opening a transport, including all retries. */
export const connectTimeoutMsDefault = 30_000

/** How long closing waits for accepted messages to leave. */
export const closeGraceMsDefault = 1_500

/**
 * The maximum number of queued sends, and their total size: about ten seconds of work for the WASM client. Further
 * sends fail at once with `overloaded` instead of filling the memory.
 */
export const queueMessagesMax = 4_096
export const queueBytesMax = 64 * 1024 * 1024

/**
 * The maximum number of frames that are buffered until the opening has resolved, and their total size. A gateway may
 * have queued more for a client. Those are dropped, and their senders retransmit them as after any loss.
 */
export const earlyFramesMax = 4_096
export const earlyBytesMax = 64 * 1024 * 1024

/**
 * The number of reply blocks per sender below which a replying transport asks for more. Clients send as few as two, so
 * with a larger reserve each first response would wait for a further round trip. Clients attach extra blocks for long
 * responses instead (client/core/requests/reply-blocks.ts). docs/performance.md has the measurement.
 */
export const replySurbsKeptMinDefault = 1

/**
 * The maximum number of remembered sender tags; the least recently seen is evicted first. It exceeds the 100,000 live
 * routes that a node must support (docs/protocol/requests.md, "Sessions").
 */
export const senderTagsMax = 200_000

/**
 * How long a client on a local network waits for an ack beyond the expected time. Such a network shares its cores with
 * its clients, so a late packet is seldom lost, and retransmitting it would delay everything further.
 */
export const localAckWaitMs = 5_000

/** The longest delay that `setTimeout` supports. */
export const timerMsMax = 2 ** 31 - 1

/** The URLs of the public network's nym-api, in the order in which Nym's own programs try them. */
export const nymApiUrls = [
  'https://validator.nymtech.net/api',
  'https://nym-frontdoor.global.ssl.fastly.net/api',
  'https://cdn1.media-platform.net/api',
]
