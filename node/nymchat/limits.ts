/** The limits and timeouts of the node's nymCHAT service. */

// Work and delivery

/** The maximum number of queued jobs. They take a minute at 18 bits, and registrations time out after that. */
export const proofOfWorkJobsMax = 64

/**
 * The most bits of work that this node computes: about 16 million hashes, or half a minute. If the policy demands more,
 * nymCHAT's clients cannot register here.
 */
export const nodeWorkBitsMax = 24

/** The number of directly pushed messages that are remembered to recognise repeats. They are in no mailbox here. */
export const directPushesMax = 8_192

/** The maximum number of names for one sender tag. A user may switch between a few accounts, but not more. */
export const namesPerTagMax = 8

// Reply blocks

/** The reply blocks that a nymCHAT client attaches to each frame, and the fewest that a transport asks it for. */
export const blocksPerFrame = 10
export const blocksPerSupplyMin = 10

/** How long a transport keeps a reply that waits for blocks. Nym's SDK gives up after half a minute. */
export const blockWaitMs = { min: 20_000, max: 300_000 }

/** The most replies to one client that are tracked while they wait for blocks. Further ones count as lost. */
export const uncoveredRepliesMax = 1_024

// Caches

/** The maximum number of cached keys in PEM form. */
export const cachedPemsMax = 16_384

/** The number of cached signatures. They are those of fixed texts, and of the keys that are queried most. */
export const cachedReplySignaturesMax = 4_096

/** The number of cached signatures. Each takes about 150 bytes. */
export const cachedVerificationsMax = 8_192
