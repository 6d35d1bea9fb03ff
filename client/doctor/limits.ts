/** The timeouts and thresholds of the connection check. */

/** Gateways refuse a login if the clocks differ by more than this. */
export const clockOffsetMsMax = 120_000

/** The time that a client gives one nym-api URL. */
export const apiTimeoutMs = 15_000

/** The share of the timeout after which an answer through the mixnet counts as lost. */
export const answerShareOfTimeout = 1 / 3

/** The size of the test upload, and its duration on a line of about 270 kbit/s. */
export const uploadBytes = 32_000
export const uploadMsMax = 950

/** The number of mirrors that are pinged. A federation can have any number of them. */
export const mirrorsMax = 16
