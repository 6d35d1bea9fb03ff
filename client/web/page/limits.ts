/** The limits and timeouts of the chat page. */

// Loading and updating the page

/** The timeout for fetching the page's configuration. */
export const configurationResponseTimeoutMs = 20_000

/** The time to wait for a fresh response before the page opens with the cached one. */
export const freshResponseWaitMs = 1_500

/** Time for the tab that has the home to answer a request to leave. A frozen tab never does. */
export const tabResponseTimeoutMs = 20_000

/** The timeout for a request of the service worker. */
export const serviceWorkerResponseTimeoutMs = 20_000

/**
 * The time limit for downloading all files, on a slow network. An installation that never ended would block later ones.
 */
export const serviceWorkerInstallTimeoutMs = 15 * 60_000

/** The interval for checking for updates, because some users never close the page. */
export const updateIntervalMs = 3_600_000

// The account

/** The timeout with which the page opens the account. */
export const connectTimeoutMs = 60_000

/** The pauses between pings that check the connection. */
export const pingDelays = { firstMs: 5_000, longestMs: 120_000 }

/** How long a postponed backup reminder stays hidden. */
export const backupPostponeMs = 7 * 86_400_000

/** The delay before checking the recovery phrase: long enough to lose the paper, but not to forget that it existed. */
export const backupCheckAfterMs = 3 * 86_400_000

/**
 * The minimum number of guesses that a passphrase must withstand. Each guess briefly needs 128 MiB of memory
 * (`scryptCostDefault`), so a good graphics card makes a few thousand per second, and needs a month for this many.
 */
export const passphraseGuessesMin = 1e10

// Push notifications

/**
 * The interval for renewing the registration. Nodes forget it only after 90 days, but daily renewal soon detects a node
 * that has lost the registration or its key.
 */
export const pushRenewMs = 86_400_000

/** The longest random delay before a renewal. */
export const pushRenewDelayMsMax = 180_000

/** The timeout of a request about push notifications. */
export const pushRequestTimeoutMs = 90_000

/** The time to wait for a home node to accept the push token. */
export const pushHomeNodeTimeoutMs = 60_000

/** The time to wait for a page to fetch. Pages that the browser has frozen never reply. */
export const pushFetchTimeoutMs = 10_000

// Pictures, files and recordings

/**
 * The pixel limit for previews, which are shown automatically, even from strangers. Rookery creates them with at most
 * 48 pixels a side.
 */
export const previewPixelsMax = 256 * 256

/** The pixel limit for small files, which load without a tap in accepted chats. A screenshot of a 5K display fits. */
export const smallFilePixelsMax = 4_096 * 4_096

/**
 * The pixel limit for larger files, which the user has asked for. A photo of 64 megapixels fits, and takes 256 MB when
 * it is decoded.
 */
export const largeFilePixelsMax = 8_192 * 8_192

/** The number of leading bytes in which a HEIC picture must state its size. */
export const heicHeadBytes = 2 ** 20

/** The time limit for decoding a HEIC picture. It includes the first download of the decoder, on a slow network. */
export const heicTimeoutMs = 180_000

/** A video up to this size is sent as it is. */
export const unreducedVideoBytesMax = 2 ** 20

/**
 * The bits a second of a reduced video: the range for its pictures, and the rate of encoded sound. The AAC encoder of
 * Windows accepts no lower one.
 */
export const videoBitrates = { min: 200_000, max: 2_000_000, sound: 96_000 }

/** The most pixels in a frame of a reduced video. */
export const videoPixelsMax = 1_280 * 720

/** The most frames a second of a reduced video. */
export const videoFrameRateMax = 30

/** Pictures up to this size are downloaded automatically. */
export const autoLoadBytesMax = 300_000

/**
 * The time after a message's arrival before the page fetches its file automatically. By then the library has fetched it
 * after its own delay. A node must not see a user fetch a file just after receiving an envelope.
 */
export const autoDownloadDelayMs = 65_000

/** The interval at which a voice recording is saved. */
export const recordingSaveIntervalMs = 3_000

// Searches and requests

/** The maximum number of messages that a search shows. */
export const searchResultsMax = 100

/** The delay between typing and the start of a search. */
export const searchDelayMs = 250

/**
 * The debounce delay for the availability check. Each lookup reveals the input to a node, so only a name at which the
 * user pauses is looked up.
 */
export const nameLookupDelayMs = 700

/**
 * The time after which the user may repeat a join request. Before that, the members may simply not have seen it yet.
 */
export const joinAskAgainMs = 86_400_000

/** The time for which an open page relies on the nodes' answer about who receives reports. */
export const reportRecipientCheckMs = 3_600_000
