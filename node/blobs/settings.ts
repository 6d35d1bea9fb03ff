/** The limits of the blob store. Each one bounds how much data others can make this node keep. */
export interface BlobStoreSettings {
  /** The maximum total size of the files for one name. */
  readonly bytesPerName: number
  /** The fraction of a name's quota and upload rate that all strangers share, once the name has a contact token. */
  readonly strangersPart: number
  /**
   * The maximum total size of all files. The last quarter is reserved for names that use little: see
   * mailboxes/fair-share.ts.
   */
  readonly bytesMax: number
  /** The maximum upload rate for one name, counted over all senders. */
  readonly nameBytesPerSecond: number
  readonly nameBytesBurst: number
  /** The interval between checks for expired files. */
  readonly sweepMs: number
}

export const defaultBlobStoreSettings: BlobStoreSettings = {
  // Enough for two weeks of ninety pictures a day, or ten of the largest files.
  bytesPerName: 128 * 2 ** 20,
  // The same share as in mailboxes. The largest file still fits into the strangers' burst.
  strangersPart: 1 / 2,
  // Files get as much space as the mailboxes, in addition to theirs.
  bytesMax: 4_096 * 2 ** 20,
  // The speed of one sender on the public mixnet. At this rate, filling a name's quota takes a quarter of an hour.
  nameBytesPerSecond: 128 * 2 ** 10,
  // Enough for two of the largest files, or for eighty group members who each send a picture at the same time.
  nameBytesBurst: 24 * 2 ** 20,
  sweepMs: 10_000,
}

// Fixed limits

/** The maximum number of names whose upload rates are tracked at once. */
export const blobServiceNamesMax = 100_000

/** The retry delay suggested when the store is full. Files expire on the hour, which frees space. */
export const blobStoreFullRetryMs = 3_600_000

/** The retry delay suggested for the id of an expired file, which is removed within seconds. */
export const blobStoreExpiredRetryMs = 10_000
