/** The limits and timeouts of polls at a node. */

// Polls and ballots

/**
 * The most polls that a name may create in a month. Each poll costs every member keys, plus a signature and a row per
 * voter.
 */
export const pollsPerMonthMax = 2

/** The most polls stored for all names, including finished ones. Each poll file takes up to 64 KB. */
export const pollsMax = 2_000

/**
 * The most ballots kept for one ticket key. Two are enough to prove a vote for several choices, in which case none
 * counts.
 */
export const ballotsPerKeyMax = 2

/** The number of days after its end during which a poll can still be counted. */
export const pollRetentionDays = 60

// Caches

/** The number of decoded poll files that are cached. The file of a pass has up to 64 KB. */
export const cachedPollFilesMax = 16

/** The number of cached signers. All voters of a poll ask for the same few. */
export const cachedSignersMax = 64
