/** The limits and timeouts of the commands. */

// Input

/**
 * The maximum number of arguments for a command without free text. A longer line has a mistyped command, which yargs
 * can report without the rest.
 */
export const freeTextArgumentsMax = 500

/** The largest value of `--timeout`. */
export const timeoutSecondsMax = 86_400

/** The largest value of `--receipt-delay`. */
export const receiptMinutesMax = 1_440

/** The size limit of stdin. It exceeds that of any message that can be sent. */
export const terminalInputBytesMax = 1_048_576

/** The size limit of a result file. One with 100,000 ballots has about 50 MB. */
export const countFileBytesMax = 268_435_456

/** The size limit of a proof file. Each epoch adds about 1.5 KB with four members, and 20 KB with 64. */
export const proofFileBytesMax = 16_777_216

/** The size limit of a service file. It exceeds that of any poll file in base64. */
export const serviceFileBytesMax = 131_072

// Progress and shutdown

/** The delay before the first progress reminder, and the interval of later ones, when no terminal shows a spinner. */
export const firstReminderMs = 2_000
export const reminderIntervalMs = 10_000

/** The maximum time for a graceful shutdown after Ctrl-C. */
export const shutdownMsMax = 3_000

/**
 * A second signal within this time is ignored. One Ctrl-C can arrive twice: from the terminal, and forwarded by a
 * parent process.
 */
export const duplicateSignalMsMax = 300

/** The time that running commands get to stop on shutdown. After that, the home is closed under them. */
export const legacyServerShutdownMsMax = 1_000

// Invitation sites

/** The limits on the size, the redirects and the duration of a request to an invitation site. */
export const sitePageBytesMax = 262_144
export const siteRedirectsMax = 5
export const siteTimeoutMsMax = 20_000

// Messages

/** The longest time that the inbox waits for its delivery checks. */
export const deliveryCheckMsMax = 10_000

/** The maximum number of messages in one `markRead` request. */
export const markReadBatchMax = 1_000

/**
 * The longest wait for the home nodes. Nodes that are up answer much sooner, and the name stays registered either way.
 */
export const loginTimeoutMsMax = 30_000

/** The number of earlier unread messages that are fetched and printed at a time. */
export const watchPageMax = 200

/** The size of a file with records or a signature. */
export const recordFileBytesMax = 65_536

/** The size of the file in which a home pins the federations of web sites. */
export const knownSitesBytesMax = 4 * 1_024 * 1_024
