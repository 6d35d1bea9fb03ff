/** The limits and timeouts of the node's database. */

// Caches

/** The number of names cached as absent. The claims of one flush of the driver look up their names several times. */
export const cachedAbsentNamesMax = 4_096

// The write-ahead log

/** The size that a log may keep on disk. It can grow that large in a busy moment even without a reader. */
export const logSpareBytes = 16 * 2 ** 20

/**
 * The largest log that this thread checkpoints itself, which takes a third of a second. A worker thread handles larger
 * ones.
 */
export const inlineCheckpointBytesMax = 32 * 2 ** 20

/** The pause between attempts to empty the log. */
export const logMoverRetryMs = 500

/** The most pages left for the final checkpoint, which blocks writers. Moving them takes a few milliseconds. */
export const logMoverLeftPagesMax = 1_000
