/** The default timeout of one call of a client. */
export const timeoutMsDefault = 60_000

/** The default time that one node gets to respond before the client tries the next one. */
export const nodeShareMsDefault = 15_000
