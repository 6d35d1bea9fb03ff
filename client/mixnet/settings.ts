/** Defines the limits and defaults of all transports, each with its reason. */

/**
 * The default maximum size of a sent message or reply, in bytes: ten times what any request needs. The WASM client
 * takes about half a second for a message of this size, and as text it still fits a nym-client websocket frame of 1
 * MiB.
 */
export const messageBytesMaxDefault = 512 * 1024

/** The most reply blocks of one message. A Nym client that has this many asks for no more (docs/protocol/nym.md, "Reply blocks"). */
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
 * responses instead (client/core/requests/reply-blocks.ts).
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

// Gateways and the network directory

/**
 * The time after which a gateway counts as gone. A gateway that merely restarts is back sooner, and its client then
 * loses nothing.
 */
export const gatewayOutageMsMax = 30_000

/** The time that a gateway has to accept our connection or to answer our login, before the attempt is abandoned. */
export const gatewayResponseTimeoutMs = 10_000

/**
 * The time without any frame after a sent packet after which the gateway counts as gone. A gateway answers every
 * packet. A user's client starts with the minimum.
 */
export const gatewaySilenceMsMin = 4_000
export const gatewaySilenceMsMax = 30_000
/** A local gateway shares its cores with its clients, so its silence seldom means that the connection is dead. */
export const localGatewaySilenceMs = 15_000

/** The remaining bandwidth, in bytes, below which we claim more. */
export const gatewayBandwidthMin = 1_000_000

/** The longest interval between checks of the documents' age. */
export const directoryCheckMsMax = 30_000

/** The shortest interval between regular downloads of the documents. */
export const directoryDownloadMsMin = 500

/** The timeout of a WebSocket handshake in Node.js. */
export const socketHandshakeTimeoutMs = 10_000

/**
 * The maximum size of an incoming frame. The largest packet has 32 KiB, so a frame near this limit is not from a
 * gateway.
 */
export const socketIncomingBytesMax = 4 * 1024 * 1024

// The native Nym client

/** The maximum number of messages that are written but not yet confirmed. */
export const nymClientWindowMax = 32

/** The maximum number of times that a message is written, if the connection is lost before its confirmation. */
export const nymClientAttemptsMax = 3

/** The timeout of the WebSocket handshake with the native client. */
export const nymClientHandshakeTimeoutMs = 10_000

/**
 * The heartbeat interval. It is longer than for a gateway, because a nym-client reads no pings while it processes a
 * message.
 */
export const nymClientHeartbeatMs = 30_000

/** The maximum size of an incoming frame. A larger one cannot be a Rookery message. */
export const nymClientIncomingBytesMax = 64 * 1024 * 1024

// The SDK's client

/**
 * The timeout of the first attempt to start the Nym client, which in some cases would wait for ever. It doubles with
 * each attempt up to the maximum, since on a busy machine an attempt may have been about to succeed.
 */
export const sdkStartTimeoutMsMin = 15_000
export const sdkStartTimeoutMsMax = 60_000

/** The maximum lifetime of a reply block (Nym's `maximum_reply_key_age`). */
export const replyBlockMsMax = 24 * 3_600_000

/**
 * The most senders whose reply blocks a node renews. The client asks them all at once, including those who have left,
 * and sends no other reply meanwhile.
 */
export const renewedSendersMax = 4_096

/** The maximum number of restarts of a crashed client within `sdkRestartWindowMs`. After that, the transport fails. */
export const sdkRestartsMax = 5
export const sdkRestartWindowMs = 60_000

/**
 * The maximum number of retransmissions of a packet, so that packets for a dead gateway do not occupy the stream.
 */
export const retransmissionsMax = { user: 4, node: 10 }

// Lanes and the packet stream

/**
 * The maximum number of messages that the worker has received but not yet accepted. It is enough to hide the latency
 * between the threads.
 */
export const laneWindowMax = 32

/** The number of unused reply blocks above which supply dummies carry none. They look the same either way. */
export const dummyUnusedBlocksMax = 100

/**
 * The time after which the client counts as stuck if it has not written a dummy's packet. The SDK writes none for a
 * reply whose block has expired.
 */
export const dummyWriteMsMax = 5_000

/**
 * The maximum number of entries per client, beyond which the oldest are evicted. A client has at most a few hundred
 * packets and reply blocks outstanding.
 */
export const routerEntriesMax = 8_192

/**
 * The number of waiting packets above which the next message is not given to the SDK, so that it can still be
 * withdrawn.
 */
export const streamLaneWaitingMax = 32

/**
 * The time without a packet after which a message counts as dropped. The SDK silently drops a message to a gateway that
 * it does not know.
 */
export const streamLaneDropMs = 1_000

/** The number of waiting packets above which a burst begins. A message to a few people stays below it. */
export const pacerBacklogMax = 24

/** The lower threshold for a burst that applies while a bulk packet, such as part of a file, is waiting. */
export const pacerBulkBacklogMax = 4

/**
 * The longest delay that the pacer catches up on. After a longer one, as when the machine has slept, the missed slots
 * are skipped.
 */
export const pacerCatchUpMsMax = 100
