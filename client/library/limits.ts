/**
 * The limits and timeouts of the library.
 * Those of user input are in `input-limits.ts`, and those of pictures in `chats/picture-limits.ts`.
 */

// Home nodes

/** The delay before a running program first checks its list of home nodes. Logging in and fetching come first. */
export const firstHomeNodeCheckMs = 10_000

/** The interval of later checks. It equals the interval at which a mailbox looks up its own name. */
export const homeNodeCheckIntervalMs = 600_000

/** The pauses between attempts to complete the list of home nodes. Each attempt waits for the members that are down. */
export const homeNodeRepairDelays = { firstMs: 3_600_000, longestMs: 86_400_000 }

// Sending and receiving

/** The longest time that the first outgoing message waits for the mailbox to be fetched. */
export const catchUpMsMax = 10_000

/**
 * The longest time for which a send-only command skips fetching, so that receipts and group changes are fetched at
 * least once a day.
 */
export const fetchIntervalMsMax = 86_400_000

/** The delay before the first delivery check while a caller waits for `delivered`. It doubles after each check. */
export const firstDeliveryCheckMs = 1_000

/** The longest time that `close` waits for unsent messages, and likewise for ballots. */
export const flushMsMax = 20_000

/**
 * The upper limit on the number of envelopes that home nodes claim to have. A dishonest node could otherwise keep the
 * fetch going for ever.
 */
export const fetchedEnvelopesMax = 100_000

/** The most messages that wait in memory. Further ones are read from the history when it is their turn. */
export const incomingQueueMax = 1_000

/**
 * Only rows that are due within this time are waited for. A row that failed recently is retried later than a user would
 * want to wait.
 */
export const pendingWorkDueMsMax = 5_000

/** The corresponding limit for untried envelopes that are deliberately sent one by one, spread over some seconds. */
export const pendingWorkSpreadMsMax = 11_000

// Saving and decoding files

/** The highest number that is appended to a file name that already exists in the folder. */
export const duplicateFileNumberMax = 1_000

/** The most pixels to decode. The largest phone cameras have 200 megapixels. */
export const decodedPixelsMax = 210_000_000

/** The largest picture file that is scaled down in Node.js, which holds it in memory. */
export const pictureFileBytesMax = 100 * 2 ** 20

/** The most memory for a progressive JPEG or an interlaced PNG, which cannot be decoded row by row. */
export const pictureBufferBytesMax = 150_000_000

/** The most pixels that a small file keeps. The chat page does not show one that has more. */
export const unreducedPixelsMax = 4_096 * 4_096

/**
 * The most bytes that are read to find a picture's size. It is enough for the headers of any photo, and the whole file
 * may not fit into memory.
 */
export const measuredPictureBytesMax = 64 * 2 ** 20

// Devices

/** The range of the delay between two checks. Within it, the delay is a quarter of the time waited so far. */
export const deviceCheckDelayMsMin = 3_000
export const deviceCheckDelayMsMax = 300_000

/**
 * The maximum number of attempts to replace the key. A thief with the lost device can change the registration at the
 * same time, and win the race several times.
 */
export const lostDeviceAttemptsMax = 10

// History transfer

/** The most rows to hold in memory at a time, except that one row of each conversation is always needed. */
export const historyRowsInMemoryMax = 10_000

/**
 * The target size of the first part. It is small, so that the first messages arrive soon. Later parts double in size up
 * to `historyPartBytesMax`, which keeps their number low.
 */
export const historyFirstPartBytes = 128 * 1_024
export const historyPartBytesMax = 4 * 1_024 * 1_024

/** The timeout for downloading a part. */
export const historyDownloadTimeoutMs = 120_000

/** How long an online sender may take to announce the next part before the transfer is shown as waiting. */
export const historyNextPartTimeoutMs = 90_000

/** How long nodes keep files. */
export const historyRetentionMs = 14 * 86_400_000

/**
 * The most bytes to upload per retention period. It is half of a name's quota at a home node, which leaves space for
 * pictures from contacts.
 */
export const historyStoredBytesMax = 64 * 2 ** 20

/** How long an online device may take to confirm a part before the transfer is shown as waiting. */
export const historyConfirmTimeoutMs = 90_000

/** The pause before the sender tries again to reach the other device. */
export const historyReachRetryMs = 30_000

/** The timeout for opening a lane for a transfer. */
export const historyConnectTimeoutMs = 60_000

/** The range of the backoff after a failed attempt. */
export const historyRetryFromMs = 2_000
export const historyRetryMaxMs = 600_000

/** The pause before the next attempt when the nodes are full. */
export const historyNodesFullRetryMs = 1_800_000

// Polls and passes

/** The timeout of one round of requests in the background. */
export const ballotRoundTimeoutMs = 60_000

/**
 * If a timer fires later than this, the computer is assumed to have slept. Browsers delay the timers of hidden pages by
 * up to a minute.
 */
export const ballotSleepThresholdMs = 120_000

/**
 * The most polls that a home keeps. Each one causes requests to members, and strangers can send any number of links.
 */
export const pollsKeptMax = 500

/**
 * The minimum delay between obtaining a ticket and sending the vote. Members see who obtains a ticket, and could
 * attribute a vote that follows at once.
 */
export const ticketToVoteMsMin = 5 * 60_000

/** The longest period over which the time of a ballot step is chosen at random. */
export const ballotSpreadMsMax = 12 * 3_600_000

/** The longest new delay for a ballot whose send time passed while no program was running. */
export const ballotOverdueDelayMsMax = 30 * 60_000

/**
 * The longest new delay for an overdue ballot that already has a quorum of receipts. The remaining members can wait.
 */
export const ballotExtraRoundDelayMsMax = 3 * 3_600_000

/**
 * The most rounds after a quorum has signed receipts. Without a limit, a member that never signs could keep seeing when
 * this voter is online.
 */
export const ballotExtraRoundsMax = 3

/** The lowest default timeout of `count`. Fetching the ballots of a large poll through a mixnet takes some minutes. */
export const countTimeoutMsMin = 15 * 60_000

/**
 * How long after midnight the previous day's passes are accepted. A visitor who arrives around midnight still has one
 * of those.
 */
export const passLateMsMax = 600_000

/** How long before midnight the next day's passes are accepted, because the service's clock may be behind. */
export const passEarlyMsMax = 120_000

// Problem reports

/** The longest time that a report waits for a home node to answer a ping. */
export const reportPingMsMax = 15_000

/** The most problems to keep: enough for a bad day, and few enough for a person to read. */
export const reportProblemsMax = 20

/** The maximum number of code locations, and of causes, that are recorded for one problem. */
export const problemLocationsMax = 4
export const problemCausesMax = 4

/**
 * The most changes of the user's names that are kept for warnings. A thief of an owner key can make any number, and each
 * takes up to 3 KB.
 */
export const nameChangesKeptMax = 8

/**
 * The mean pauses between lookups while keys cannot be confirmed. Such a lookup asks several nodes and then a quorum,
 * and every client makes it while the federation is in trouble.
 */
export const confirmationRetryDelays = { firstMs: 40_000, longestMs: 300_000 } as const
