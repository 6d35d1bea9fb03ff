/** The time for one call of a client. */
export const timeoutMsDefault = 60_000

/** The part of that time that one node gets to answer. */
export const nodeShareMsDefault = 15_000
