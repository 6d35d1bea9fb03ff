/** Limits of the mailboxes. Each of them bounds what others can make this node store. */
export interface MailboxSettings {
  /** The maximum number of waiting messages for one name. A message counts once, however many devices wait for it. */
  readonly messagesPerName: number
  /** The maximum total size of the envelopes that wait for one name. */
  readonly bytesPerName: number
  /**
   * The fraction of a name's message quota, byte quota and message rate that all strangers share. It applies once the
   * name has a contact token (contact-tokens.ts).
   */
  readonly strangersPart: number
  /** The node's quota for all names: envelopes, the overhead of their rows, and key packages. See fair-share.ts. */
  readonly bytesMax: number
  /**
   * The maximum number of traces of finished messages ("at rest"), per name and in total. Traces let the node recognise
   * repeats and answer status requests.
   */
  readonly atRestPerName: number
  readonly atRestMax: number
  /** How long the node remembers the final state of a message after its expiry time. */
  readonly finishedKnownMs: number
  /**
   * Limits on commit slots ("places"). A name may take `placesPerName` slots after the node starts; its further slots
   * are remembered for a month only. `placesMax` is the limit for all names together.
   */
  readonly placesPerName: number
  readonly placesMax: number
  /** How long a commit slot is remembered as taken, counted from when its message would have expired. */
  readonly placesKnownMs: number
  /** The maximum size of the winning commits kept for one name's groups, to answer members that try the same slot. */
  readonly commitBytesPerName: number
  /** The maximum number of one-time key packages stored for a device. */
  readonly keyPackagesPerDevice: number
  /**
   * The time after which an offline device counts as inactive. When the mailbox is full, such a device loses messages
   * that another device of its name has fetched.
   */
  readonly awayMs: number
  /**
   * How long devices can still fetch here after their name has moved away. Then waiting messages are forwarded to the
   * new home nodes.
   */
  readonly leftMs: number
  /** The interval between maintenance runs. */
  readonly sweepMs: number
  /** The rate limit on messages to one name. */
  readonly recipientMessagesPerSecond: number
  readonly recipientMessageBurst: number
  /** The rate limit on key packages handed out to one sender. */
  readonly packagesPerMinute: number
  readonly packageBurst: number
  /** The rate limit on key packages of one name. Beyond it, only last-resort packages are handed out. */
  readonly namePackagesPerHour: number
  readonly namePackageBurst: number
  /** The rate limit on one sender's requests for the delivery state of messages. */
  readonly statesPerMinute: number
  readonly stateBurst: number
}

/** The default time for which messages wait in mailboxes. A new federation's policy sets it for all its nodes. */
export const defaultRetentionMs = 14 * 86_400_000

export const defaultMailboxSettings: MailboxSettings = {
  // Enough for two weeks at 700 messages and 4.5 MiB a day.
  messagesPerName: 10_000,
  bytesPerName: 64 * 2 ** 20,
  strangersPart: 1 / 2,
  bytesMax: 4_096 * 2 ** 20,
  // A trace takes about 250 bytes.
  atRestPerName: 20_000,
  atRestMax: 1_000_000,
  // A sender who was offline for three months still learns the delivery state.
  finishedKnownMs: 90 * 86_400_000,
  // A commit slot takes about 80 bytes.
  placesPerName: 10_000,
  placesMax: 2_000_000,
  placesKnownMs: 400 * 86_400_000,
  commitBytesPerName: 4 * 2 ** 20,
  keyPackagesPerDevice: 100,
  awayMs: 3 * 86_400_000,
  leftMs: 5 * 60_000,
  sweepMs: 1_000,
  recipientMessagesPerSecond: 50,
  recipientMessageBurst: 1_000,
  packagesPerMinute: 30,
  packageBurst: 30,
  namePackagesPerHour: 60,
  namePackageBurst: 30,
  statesPerMinute: 600,
  stateBurst: 300,
}

/**
 * The fractions of the quotas for Welcomes that outlive the normal retention. In a mailbox, contacts and strangers each have
 * this part.
 */
export const welcomesPartOfMailbox = 1 / 8
export const welcomesPartOfNode = 1 / 16

// Fixed limits of writes

/**
 * Limits of one transaction, so that requests are answered between transactions: the number of writes, the rows that
 * they change (five or six per message), and the bytes that they write or overwrite. A transaction ends with the write
 * that reaches one of these limits.
 */
export const writeBatchMax = 512
export const writeBatchRowsMax = 1_024
export const writeBatchBytesMax = 2 * 2 ** 20

/** Limits of the write queue. While it is this full, new work is refused where possible. */
export const queuedWritesMax = 8_192
export const queuedWriteBytesMax = 32 * 2 ** 20

/** The retry delay given with `mailbox-full`. Space is freed only when a device fetches or the operator acts. */
export const mailboxFullRetryMs = 60_000

/** The number of messages per queue that are considered for eviction each time space is needed. */
export const evictionCandidatesMax = 64

/** The most commits that one call of `evictToFit` deletes, because deleting overwrites each of them on disk. */
export const commitSlotEvictionsMax = 64

// Fixed limits of delivery

/** Limits on the envelopes of one Fetch, chosen so that they fit into one response with their surrounding fields. */
export const fetchedBytesMax = 196_608
export const fetchedMessagesMax = 128

/** The retry delay given with `not-ready`. An epoch change or the decision on a name takes a few seconds. */
export const undecidedRetryMs = 2_000

/** The maximum number of names that are marked as flooded at the same time. */
export const floodedNamesMax = 10_000

/** The most messages acknowledged in one queued write. Each may have an envelope of 64 KiB, which is overwritten. */
export const acknowledgeBatchMax = 16

/** The most messages forwarded in one transaction. Each may have an envelope of 64 KiB, which is written twice. */
export const forwardBatchMax = 16

// Fixed limits of sweeping and the clock

/** Limits of one step. Each expired message may have an envelope of 64 KiB, which is overwritten. */
export const sweepExpiredMax = 32
export const sweepDroppedMax = 64
export const sweepPackagesMax = 128
export const sweepNamesMax = 16

/**
 * The system clock is distrusted if it differs from the counted time by more than this. So a message can lose at most
 * one day of its two weeks.
 */
export const clockToleranceMs = 86_400_000

/** How long a clock must stay ahead before it is trusted. This gives the operator a weekend to correct it. */
export const trustAheadAfterMs = 3 * 86_400_000

/**
 * How long a clock must stay behind before it is trusted. This is short, because others eventually refuse times that
 * lie in their future.
 */
export const trustBehindAfterMs = 3_600_000

/** The interval at which the current time is saved to the database. */
export const clockSaveIntervalMs = 3_600_000
