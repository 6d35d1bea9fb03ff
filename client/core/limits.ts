/**
 * The limits and timeouts of the core client.
 * The default timeouts that a caller can override are in `default-timeouts.ts`.
 */

// Requests and lanes

/** The longest delay in our own send queue that background work tolerates, so that a stuck stream causes a timeout. */
export const requestQueuedMsMax = 5 * 60_000

/** How long a prefetched challenge is used: half of the time for which nodes accept it. */
export const challengeUsableMs = 60_000

/** How long the certificate of a completed claim counts as the name's newest, without a lookup. */
export const recentClaimMsMax = 2_000

/** The maximum number of timed-out requests that are remembered in case their responses still arrive. */
export const lateRequestsMax = 64

/**
 * The maximum number of open lanes in the pool, enough for a group of 50. A lane takes 2 to 3 MB and a WASM instance. Chromium allows 124
 * instances, which must also cover lanes that are closing, file transfers and ballots. A message to a larger group
 * replaces lanes as soon as they are idle.
 */
export const openLanesMax = 52

/** How long an idle lane stays open. Follow-up requests about a name usually come soon. */
export const laneIdleMs = 30_000

/** The age after which an idle lane is not reused, so that the next request about its name has new sender tags. */
export const laneAgeMsMax = 10 * 60_000

/**
 * The maximum number of reply blocks per request. A packet holds about three, so this limits a request to about
 * thirteen packets.
 */
export const replyBlocksMax = 44

/** The maximum number of login attempts while the node refuses the challenge. */
export const loginChallengeAttemptsMax = 3

// Names

/** How often a change is signed at most while nodes refuse it as `old-epoch` or `stale`. */
export const signingAttemptsMax = 3

/** How far a registration's time may be ahead of a node's clock (ten minutes), plus a margin. */
export const issuedAheadMsMax = 15 * 60_000

/**
 * How long a lookup waits to be batched with others while a request to its node is in flight. This is small compared
 * with a round trip on the public network (about a second), but long enough to collect other lookups on an overloaded
 * machine.
 */
export const lookupBatchDelayMs = 25

/** The number of rounds if the only obstacle is unresponsive members, which are therefore retried once. */
export const quorumSilentRoundsMax = 2

/** The maximum number of attempts to submit a registration while the node refuses the challenge. */
export const registrationChallengeAttemptsMax = 3

// Freshness

/** The number of verified checkpoints that are kept. Different nodes may serve consecutive ones at the same time. */
export const verifiedCheckpointsMax = 4

/** The number of other nodes that are asked for a fresh answer. Asking more would cost as much as asking a quorum. */
export const fallbackNodesMax = 2

/** How long a failed step of the fallback is skipped, so that an outage does not delay every message. */
export const fallbackPauseMs = 2 * 60_000

/** How often a client that has never seen a checkpoint asks the members for one. */
export const checkpointSearchIntervalMs = 24 * 3_600_000

/** How long a client waits before it asks again if too few members have answered. */
export const checkpointSearchPauseMs = 15 * 60_000

/** The time of the last confirmed answer is saved at most this often, so that lookups rarely write to disk. */
export const confirmedTimeResaveMs = 10 * 60_000

/** For this long, a node that could not prove its answer is tried after the others. */
export const demoteAfterOutdatedMs = 10 * 60_000

// Nodes

/**
 * The maximum number of nodes that are asked for addresses. A single node could withhold some, and asking all nodes
 * would cost more than it helps.
 */
export const discoverySourceNodesMax = 3

/** The maximum number of attempts, including the first, for a request that is refused with `retry`. */
export const refusalAttemptsMax = 3

/** The shortest pause before a refused request is repeated. */
export const refusedPauseMinMs = 100

/** The longest time that a slow but working node is expected to take for a Hello. */
export const slowHelloTimeoutMs = 12_000

/** The maximum number of nodes among which a deadline is divided. */
export const deadlineSplitMax = 4

/** The age after which known addresses are refreshed, since all other nodes may have moved by then. */
export const addressAgeMsMax = 24 * 3_600_000

/**
 * The maximum number of pages. Each page has at least one node, so this covers the members of an epoch and many
 * mirrors.
 */
export const presencePagesMax = 256

/** A node's presence is saved again at most this often, unless its address changes. */
export const knownNodesResaveIntervalMs = 12 * 3_600_000

/** For this long after a timeout, a node is skipped if another node can do the same job. */
export const skipAfterSilenceMs = 60_000

/**
 * For this long after a timeout, a node is tried last and with a shorter timeout, unless it responds meanwhile. This
 * also applies to later runs.
 */
export const demoteAfterSilenceMs = 3_600_000

/** The most members in an invite that a client passes on. Each address adds about 135 characters. */
export const inviteMembersMax = 4

/** The most addresses in an invite with an invitation code. The chat page shows such an invite as a QR code. */
export const codeInviteAddressesMax = 2

/** The maximum number of stored nodes, which is enough for all members that a manifest can list. */
export const storedNodesMax = 64

/** The maximum number of pages of manifests. More pages would mean a chain of thousands of epochs. */
export const manifestPagesMax = 256

/**
 * The age above which a presence shows that its node has moved. A node signs a new presence every few seconds, but not
 * for an address that it has left.
 */
export const presenceAgeMsMax = 30_000

/**
 * The age after which a node's introduction is repeated. A node that has moved may give up its old address after a day,
 * so the client must notice the move sooner.
 */
export const introductionMsMax = 12 * 3_600_000

// Clocks

/**
 * The clock difference above which the client uses a node's time instead of its own. A registration's time must be
 * close to the nodes' clocks, and users' clocks are commonly off by up to a minute.
 */
export const clockSkewMs = 60_000

/**
 * The clock difference above which the client signs nothing, because a wrong time would stay in a certificate for good.
 */
export const clockSkewMaxMs = 86_400_000

/** Clocks that differ by at most this much count as equal. */
export const nodeClockToleranceMs = 2_000

/** The maximum number of nodes whose samples are kept. The oldest sample is dropped first. */
export const nodeClocksMax = 32

// Polls

/** The timeout for one page, which is about 200 KB through the mixnet. */
export const ballotPageMsMax = 60_000
