/** The intervals and limits of a mailbox, each with its reason. */

export interface MailboxTimings {
  /**
   * The idle time after which a home node is pinged. The ping gives it ten reply blocks for pushes, and the answer
   * shows whether it still knows our session. So a node that has crashed goes without our session for at most a minute. A few
   * packets a minute are negligible beside a mixnet client's cover traffic of many packets a second.
   */
  readonly pingMs: number
  /** The interval of routine fetches. They are needed because pushes can be lost, and are not repeated. */
  readonly fetchMs: number
  /** The minimum pause between fetches that are triggered by hints, which anyone who knows our address can send. */
  readonly hintPauseMs: number
  /**
   * The minimum pause between pings that are triggered by notices that the session is ending, which anyone can send
   * too.
   */
  readonly checkPauseMs: number
  /** How long an acknowledgement waits to be batched with others. A request costs the same for one as for 64. */
  readonly acknowledgeMs: number
  /**
   * The number of queued acknowledgements at which they are sent at once. Their request replaces the reply blocks that
   * the pushes have used.
   */
  readonly acknowledgedAtOnce: number
  /** The timeout of one request, including its retransmissions. A large page arrives in dozens of packets. */
  readonly requestMs: number
  /** The pause after a failure. It doubles with each further failure, up to `backoffMsMax`. */
  readonly backoffMs: number
  readonly backoffMsMax: number
  /**
   * The longest pause while a node has been silent for less than `briefMs`, so that a node that only restarts is found
   * again within a minute.
   */
  readonly briefBackoffMsMax: number
  readonly briefMs: number
  /** The longest pause between searches for a new address of a silent node. The first pause is `backoffMsMax`. */
  readonly addressLookupMsMax: number
  /** How often a home node is asked how many of our key packages it has left. */
  readonly supplyMs: number
  /**
   * How often a home node is asked which contact tokens it knows, since another device may have published a new one.
   */
  readonly wordsMs: number
  /** How often `onRead` reports that a mailbox has been fetched completely. Each report is written to the store. */
  readonly readMs: number
  /** How often our own name is looked up, since another device may have changed its home nodes. */
  readonly homesMs: number
  /** The timeout for the last acknowledgements when the mailbox closes. */
  readonly closeMs: number
}

export const mailboxTimings: MailboxTimings = {
  pingMs: 60_000,
  fetchMs: 120_000,
  hintPauseMs: 1_000,
  checkPauseMs: 10_000,
  acknowledgeMs: 2_000,
  acknowledgedAtOnce: 4,
  requestMs: 45_000,
  backoffMs: 5_000,
  backoffMsMax: 210_000,
  briefBackoffMsMax: 60_000,
  briefMs: 3_600_000,
  addressLookupMsMax: 900_000,
  supplyMs: 600_000,
  wordsMs: 6 * 3_600_000,
  readMs: 3_600_000,
  homesMs: 600_000,
  closeMs: 3_000,
}

/**
 * The pauses between first logins at a home node that does not know the name or the device yet. They apply for
 * `recentNameChangeMs` after a change of the name was signed, which includes the time for its proof of work.
 */
export const laggingNodeDelaysMs: readonly number[] = [250, 500, 1_000, 2_000]
export const recentNameChangeMs = 120_000

/** While no node answers, our name is looked up only once in this many `homesMs`, because each attempt tries all nodes. */
export const outageLookupRounds = 3

/** The size limit of the first page of a fetch. It fits into ten reply packets, and most mailboxes hold less. */
export const firstPageBytes = 12_800
/** The size limit of later pages: one of the largest envelopes, or 46 of the smallest. */
export const laterPageBytes = 65_000
/**
 * The maximum number of pages in one round. The mailbox then does other work and continues after a pause, since a node
 * could invent envelopes for ever.
 */
export const pagesMax = 32

/**
 * The fraction of a session after which it is renewed. It is never renewed twice within `sessionMsMin`, whatever a node
 * says.
 */
export const sessionRenewalFraction = 0.9
export const sessionMsMin = 60_000
/** The longest session that is assumed, whatever a node promises. It exceeds the lifetime of reply blocks. */
export const sessionMsMax = 25 * 3_600_000

/** Key packages are single-use. When a home node has fewer than this, they are replenished to `keyPackagesTarget`. */
export const keyPackagesMin = 10
export const keyPackagesTarget = 25
/**
 * The maximum number of key packages made for one home node in a day. It bounds the work for a node that always claims
 * to have none left.
 */
export const keyPackagesPerDayMax = 250
export const dayMs = 86_400_000

/**
 * The maximum number of queued acknowledgements for a home node. Further ones are dropped; those envelopes are fetched
 * again and recognised as duplicates.
 */
export const acknowledgementsMax = 1_024
/**
 * The maximum number, and total size, of pushed envelopes that wait to be processed. Further ones are dropped and
 * fetched later.
 */
export const pushedMax = 256
export const pushedBytesMax = 4 * 1_024 * 1_024
/** The number of processed envelopes that are remembered to detect duplicates. Each takes 64 characters. */
export const knownEnvelopesMax = 4_096

// Recipients and their nodes

/** How long a home node that did not answer is skipped, so that not every envelope waits for its timeout. */
export const skipSilentNodeMs = 60_000

/**
 * The maximum number of exchanges: one query, one for our new token, and one for another device's. A node that answers
 * differently each time is not asked further.
 */
export const contactTokenRoundsMax = 3

/**
 * How long a lookup result is reused. This saves a lookup for each message, and is the longest that a recipient's new
 * device goes unnoticed.
 */
export const recipientCacheMaxAgeMs = 5 * 60_000
/** The same for an envelope with `allowsOldLookup`. A messenger looks each contact up this often anyway. */
export const oldLookupMaxAgeMs = 6 * 3_600_000
/** The same for a suspended name. It is shorter, because envelopes are dropped until a lookup finds the lift. */
export const suspendedCacheMaxAgeMs = 60_000

/** The maximum number of cached names. The least recently looked up are evicted. */
export const cachedRecipientsMax = 1_024

/** How often a reconnection causes a new login. */
export const relogins = { max: 3, windowMs: 180_000 }
