/** The limits of the responder. Strangers decide what it receives, so everything that it keeps is bounded. */

export interface ReplyBlockLimits {
  readonly blocksPerSenderMax: number
  readonly bytesMax: number
}

export const replyBlockLimits: ReplyBlockLimits = {
  // The most that one message may bring, and twice what a download needs.
  blocksPerSenderMax: 200,
  // Sessions get three quarters of this, which is ten blocks each for about 9,000 of them.
  bytesMax: 64 * 2 ** 20,
}

/** The most used blocks of senders with a route that are remembered, so that a replay cannot bring them back. */
export const spentBlocksMax = 131_072

export interface ReassemblyLimits {
  /** The memory for incomplete messages. */
  readonly bytesMax: number
  /** The number of complete fragment sets whose ids are remembered, to drop their retransmissions. */
  readonly idsMax: number
}

/** At 1,000 messages a second, an id is remembered for more than a minute. */
export const requestReassemblyLimits: ReassemblyLimits = { bytesMax: 32 * 2 ** 20, idsMax: 131_072 }
/** A node receives replies only to its probes of other members. */
export const replyReassemblyLimits: ReassemblyLimits = { bytesMax: 2 * 2 ** 20, idsMax: 4_096 }

/** The most fragment sets of an incoming message. Four hold 1.6 MB, three times the largest message of a client. */
export const linkedSetsMax = 4
/** The size of that many sets of regular packets. It also limits messages in extended packets, which hold 32 KB each. */
export const incomingMessageBytesMax = 1_640_000
/** An incomplete set is dropped after this time without a fragment. A sender may be offline in between. */
export const incompleteSetMsMax = 3_600_000

/** The most packets that wait for the gateway or for a prepared ack. Further messages are refused. */
export const readyPacketsMax = 4_096
/** Resumed packets, retransmissions and requests for blocks fill that queue only this far, to leave room for answers. */
export const resumedPacketsMax = { stranger: 1_024, routed: 2_048 }
/** The most senders whose round trips are remembered. */
export const roundTripsMax = 4_096
/** The most packets that wait for their acks. Beyond that, the oldest are given up, strangers' first. */
export const unackedPacketsMax = 8_192
/** The most packets that wait for reply blocks, in total and for one sender. The largest message has 327. */
export const blockedPacketsMax = 8_192
export const blockedPacketsPerSenderMax = 1_024

// The next three are the values of Nym's clients.

/** The time after which an undelivered packet is dropped. */
export const packetLifetimeMs = 300_000
/** The number of reply blocks that one request asks for. */
export const blocksPerRequest = { min: 10, max: 50 }
/** The time after which a request for reply blocks counts as lost. */
export const blockRequestTimeoutMs = 10_000

/** An idle sender with a route is asked for more blocks below this number, which leaves some to repeat the request. */
export const lastingBlocksMin = 5
/** The most such requests in one sweep of the table, so that a key rotation causes no flood. */
export const refreshesPerSweepMax = 256

/** The most recipients, and unused reply blocks, that are remembered for the node's own requests. */
export const ownRecipientsMax = 1_024
export const ownReplyKeysMax = 8_192

/** The number of acks that are prepared ahead, and the number that a thread builds at a time. */
export const preparedAcksMax = 256
export const acksPerBatch = 32
/** Two threads build acks faster than the main thread can use them. */
export const ackThreadsMax = 2
