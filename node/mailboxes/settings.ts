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
