/** Limits on how long a node keeps serving a former mixnet address. */

/** The default number of days. A client that connects at least once in this period learns the new address. */
export const keepDaysDefault = 30
export const dayMs = 86_400_000
