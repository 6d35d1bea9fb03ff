/** The limits and timeouts of the node's HTTP server. */

// Routes

/** How long the node's status is cached, so that many viewers cause no more work than one. */
export const routeCacheMs = 1_000

/** The send buffer limit of a live websocket. A viewer that reads too slowly misses samples. */
export const watcherBufferedBytesMax = 65_536

/** The maximum number of live websockets. */
export const watchersMax = 64

/** The maximum number of contests that `/api/contests` lists. */
export const listedContestsMax = 50

// Statistics

/** User activity is coarsened while fewer devices than this are logged in. */
export const exactStatsDevicesMin = 100

/** The interval between samples of the coarsened statistics. */
export const coarseStatsSampleIntervalMs = 600_000

/** How long the counters are cached, so that concurrent viewers cause only one request. */
export const mixNodesCacheMs = 2_000

/** The timeout for fetching the counters. */
export const mixNodesFetchTimeoutMs = 3_000
