/** The limits and timeouts of the node's mixnet connection. */

// Reachability

/** The number of probes remembered, so that a late or duplicated one is not mistaken for a request. */
export const rememberedProbesMax = 4_096

/** The delay before the next probe while none comes back. It doubles with each further probe. */
export const probeFirstRepeatMs = 2_000

/**
 * The number of consecutive lost probes after which the node counts as unreachable. Any network may lose one message.
 */
export const lostProbesMax = 2

/** The mixnet client is restarted when no probe has come back for this long, not even late. */
export const mixnetSilentMsMax = 120_000

/** The grace period for outages. A transport reconnects within seconds, so clients need not learn of shorter ones. */
export const outageGraceMs = 30_000

// Requests and responses

/** Limits on the frames that are buffered until the node is ready to answer. */
export const earlyFramesMax = 1_024
export const earlyBytesMax = 16 * 2 ** 20

/** The longest lifetime of a reply block. The mix nodes rotate their keys at least this often. */
export const replyBlockLifetimeMsMax = 24 * 3_600_000

/** The most reply blocks that are counted for one sender. A transport that has this many asks for no more (docs/protocol/nym.md, "Reply blocks"). */
export const replyBudgetMax = 200

/** The longest time that a response should wait in the backlog. */
export const backlogWaitMsMax = 2_000

/**
 * The backlog, in packets, that is always allowed. The public network accepts it in two seconds. With a lower limit, a
 * briefly busy machine would be mistaken for a slow mixnet, and sending little would then confirm that estimate.
 */
export const backlogPacketsMin = 128

/**
 * Throughput is measured once a probe has queued for `backlogQueueMsMin`. A measurement expires after a minute without such
 * queueing.
 */
export const backlogQueueMsMin = 1_500

/**
 * The upper limit of the backlog, in packets. A transport's queue holds 4,096, and pushes and probes need some of that.
 */
export const backlogPacketsMax = 1_500

/** The extra backlog, in packets, allowed for preferred senders, so that a flood from others does not shut them out. */
export const packetsPreferred = 256

/** The number of packets after which another probe is sent. */
export const packetsPerProbe = 32

/** If a probe has not returned after this time, the packets before it no longer count as waiting. */
export const backlogProbeTimeoutMs = 30_000

/** The number of sessions that a stopping node notifies. A Nym client sends about this many packets while it closes. */
export const stopNoticesMax = 300

/**
 * How long after the expiry of its reply blocks a session still gets pushes. Mixes still accept the old keys then, and
 * a device that is online brings new blocks within a minute.
 */
export const oldReplyBlocksGraceMs = 120_000

// Congestion

/** Congestion begins when a probe has waited this long behind at least `backlogPacketsMin` packets. */
export const congestionDelayMsMin = 400

/** Congestion ends when no reply has had to wait for this long. */
export const congestionEndMs = 10_000

/** The time in which the packets charged to a sender decay by the factor e. */
export const packetChargeDecayMs = 5_000

/** The most senders whose charges are remembered, in each of the two fair queues. */
export const chargedSendersMax = 32_768
