/**
 * The limits and timeouts of the request handlers.
 * The rates that an operator can change are in `../settings.ts`.
 */

// Names

/**
 * The minimum age of a name that invites others. It makes a name that was registered only to invite useless for a
 * month.
 */
export const inviterAgeMs = 30 * 86_400_000

/** The retry delay given with `not-ready`. Settling in a new epoch takes a few seconds. */
export const unsettledRetryMs = 2_000

/** The most sender tags to which one registration's certificate is pushed later. Its owner uses only a few. */
export const notifiedLaterMax = 8

// Mailboxes

/** The size limit for a Fetch during congestion, because nothing can overtake a response that the transport has. */
export const congestedPageBytesMax = 32_768

// Memory

/** The maximum number of senders that the rate limits track. */
export const rateLimitedSendersMax = 200_000

/** The maximum number of entries in each of the two generations. Every entry has cost its sender a valid signature. */
export const usedChallengeGenerationMax = 100_000
