/** The limits and timeouts of the overlay. */

// Connections

/**
 * The maximum number of connections with strangers: nodes that are neither members nor dialled by this node, such as
 * mirrors that dial in.
 */
export const strangerConnectionsMax = 32

/**
 * The maximum number of connections per node. Two nodes may dial each other at once, and a lost connection may linger.
 */
export const connectionsPerNodeMax = 4

/** The maximum number of inbound handshakes in progress, in which the peer's identity is not known yet. */
export const pendingHandshakesMax = 64

/** How long the node with the higher key waits to be dialled. */
export const higherKeyDelayMs = 1_000

/** The timeout for dialling a peer. */
export const dialTimeoutMs = 10_000

/** The time after which a connection that has not become usable is closed. */
export const connectionUnusableTimeoutMs = 20_000

/** A connection is stale if a second one opens this much later: the peer evidently no longer knows of the first. */
export const connectionStaleAfterMs = 2_000

/** A connection that was usable for this long counts as stable, and its loss resets the dial backoff. */
export const connectionStableAfterMs = 5_000

/** The maximum number of gossip bytes queued for a non-member before it is disconnected. */
export const strangerWaitingBytesMax = 4_194_304

/** The maximum receive window of one stream. A stream that is not being read buffers this much. */
export const streamWindowBytesMax = 4_194_304

/** The maximum size of a read buffer in libp2p. */
export const readBufferBytesMax = 8_388_608

// Bans

/** How long a node of another federation is banned. It is unlikely to change its federation. */
export const foreignBanMs = 60_000

/** How long a misbehaving peer is banned. The ban is shorter for members, because the federation needs them. */
export const memberBanMs = 10_000
export const strangerBanMs = 600_000

/** The number of faults that are tolerated when no good frames make up for them. */
export const toleratedFaultsMax = 16

/**
 * The maximum number of peers tracked, since identities cost nothing. The peer that was silent longest is forgotten
 * first.
 */
export const trackedPeersMax = 4_096

// Gossip and streams

/** The heartbeat interval. It determines how soon a peer learns of a frame that it was not sent directly. */
export const gossipHeartbeatMs = 250

/** The maximum size of one gossipsub RPC. All frames that answer an IWANT arrive in a single RPC. */
export const gossipRpcBytesMax = 8_388_608

/** The maximum number of bytes queued for one peer before its stream is given up. */
export const gossipWaitingBytesMax = 8_388_608

/** The timeout for opening a stream on a connection. */
export const streamOpenTimeoutMs = 10_000

/**
 * The maximum number of messages from one stream that are handled at once. This is about one transaction's worth for a
 * node that receives from several peers.
 */
export const relayConcurrentMessagesMax = 64

/**
 * The maximum number of messages, and of bytes, in flight to one peer: about a second's worth at a stranger's share of
 * the bandwidth.
 */
export const relayInFlightMax = 64
export const relayInFlightBytesMax = 1_048_576

/**
 * The default time after which pending messages fail if the peer has answered none, although it may have accepted them.
 */
export const relayResponseTimeoutDefaultMs = 60_000

/** The maximum number of bytes, and of messages, queued for one peer. */
export const syncWaitingBytesMax = 16_777_216
export const syncWaitingMessagesMax = 65_536
