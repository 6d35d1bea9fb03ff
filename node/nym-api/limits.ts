/** The limits and timeouts of the node's Nym API. */

// Requests to Nym nodes

/** The limits on the duration and the size of a Nym node's answer, and on the IP addresses that are taken from it. */
export const nymNodeAnswerMsMax = 5_000
export const nymNodeAnswerBytesMax = 65_536
export const nymNodeAddressesMax = 8

// Monitoring

/** The interval between checks of a Nym node. */
export const nymNodeCheckIntervalMs = 10_000

/** The interval at which a node's details are read again. They rarely change. */
export const nymNodeDetailsIntervalMs = 60_000

/**
 * The interval between checks of an open mix port. It is long, because nym-nodes log every connection without packets.
 */
export const portCheckIntervalMs = 600_000

/**
 * How long a mix port may stay closed after the mixnet became complete. A nym-node opens the port only once nym-api
 * reports a complete mixnet, which may need this very node, so an earlier closed port does not count against it.
 */
export const portClosedMsMax = 180_000

/** How long the start of the Nym API waits for the first check. */
export const firstCheckTimeoutMs = 3_000

/** The minimum performance of a usable node. Clients on the public network apply the same threshold. */
export const nymNodePerformanceMin = 0.5
