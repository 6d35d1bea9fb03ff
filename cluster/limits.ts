/**
 * The limits and timeouts of a member of the federation.
 * Those of the overlay are in `overlay/limits.ts`.
 */

// Inputs and signatures

/** The maximum number of inputs in one turn. They share one transaction and the signatures over their votes. */
export const turnInputsMax = 256

/** The maximum number of entries in the signature cache. */
export const signatureCacheEntriesMax = 16_384

/**
 * The largest signed message that is cached. Votes, proposals and epoch closes fit, and larger messages are rare. This
 * limits the cache to about 15 MB.
 */
export const cachedMessageBytesMax = 512

// Slots and votes

/**
 * The maximum number of open slots in which a former owner reclaims a quarantined name by a claim that has no votes
 * yet. If a quorum needs members of older versions, such slots stay open for long, and they must not fill the table.
 */
export const reclaimsMax = 64

/** The maximum number of slots buffered per voter. The oldest is evicted first. */
export const orphanSlotsPerVoterMax = 256

/** The maximum number of one voter's votes per slot: enough for both phases of a few rounds, and for equivocations. */
export const orphanVotesPerSlotMax = 16

/** The maximum number of slots with a buffered polka. The oldest is evicted first. */
export const orphanPolkasMax = 1_024

/**
 * The maximum number of buffered claims per sender. The oldest is evicted first; a member that references it will
 * resend it.
 */
export const waitingClaimsPerSenderMax = 128

/** The maximum number of senders. The one that was added first is evicted first. */
export const waitingClaimSendersMax = 256

// Epochs

/**
 * The maximum number of epoch close contents sent per tick to all non-members together. They share one limit because
 * identities cost nothing.
 */
export const servedToNonMembersMax = 32

/** The maximum number of certificates missing from an epoch close that are searched for a precommit of its signer. */
export const searchedCertificatesMax = 1_024

/**
 * The maximum number of missing names awaited per epoch close; the search continues when some have arrived. The limit
 * is needed because a faulty member's close may list certificates that do not exist.
 */
export const settlingMissingMax = 1_024

// Sync

/**
 * The longest wait before an unanswered sync request is repeated. If the reconciliation interval is short, a fraction
 * of that interval is used instead.
 */
export const syncRetryMsMax = 2_000

/**
 * If a peer stored a RETIRE more than this long before this node, this node missed it, and asks the members for their
 * times.
 */
export const lateRetireMs = 10_000

/**
 * The comparison is abandoned after more than this many consecutive range requests yield no certificate. The next one
 * starts elsewhere.
 */
export const comparisonFruitlessMax = 64

/** The maximum number of consecutive retries of an unanswered request. Each waits twice as long as the one before. */
export const comparisonAttemptsMax = 3

/** The maximum factor by which the timeout grows for a slow peer, so that retries do not add to its load. */
export const comparisonBackoffFactorMax = 8

/** The maximum number of non-members whose sync state is tracked. */
export const trackedNonMembersMax = 64

/**
 * How often the comparison with a peer is postponed if it has many names but fewer than this node, so that it can catch
 * up first. It also limits the retries of the initial request.
 */
export const syncPostponementsMax = 2

/** The maximum number of names that the peer lacks whose age is looked up in one comparison. */
export const ageLookupsMax = 1_024

/** The base capacity of the rate limit on sync responses. The capacity grows with the number of names. */
export const syncResponseBurstMin = 65_536

/** The maximum number of certificates that wait for their predecessors. They take about 25 MB with four members. */
export const waitingSuccessorsMax = 8_192

/** The number of a certificate's missing predecessors that are requested at once. */
export const predecessorsAskedMax = 32

// Closed epochs

/** A member counts as heard for this many reconciliation intervals. It answers a comparison in each of them. */
export const heardIntervalsMax = 3

/** The maximum number of one member's messages that wait for the handover: an epoch close of each member, and more. */
export const postponedPerMemberMax = 96

/** A member's checkpoint no longer suspends the handover after this many attempts that yielded no certificate. */
export const fruitlessOffersMax = 3
