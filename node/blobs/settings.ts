/** What a shelf may hold: every one of these is a bound on what others can make this node keep. */
export interface ShelfSettings {
  /** Of files for one name. */
  readonly bytesPerName: number
  /** The part of that, and of the rate below, that all strangers share once the name has a contact token. */
  readonly strangersPart: number
  /** Of all files. The last quarter is for names that have little: mailboxes/shared-room.ts. */
  readonly bytesMax: number
  /** Of pieces for one name, whoever sends them. */
  readonly nameBytesPerSecond: number
  readonly nameBytesBurst: number
  /** How often it is looked whether files have expired. */
  readonly sweepMs: number
}

export const defaultShelfSettings: ShelfSettings = {
  // Two weeks of ninety pictures a day, or ten of the largest files.
  bytesPerName: 128 * 2 ** 20,
  // As in mailboxes. The largest file still fits into the strangers' burst.
  strangersPart: 1 / 2,
  // As much as mailboxes have, beside them.
  bytesMax: 4_096 * 2 ** 20,
  // As fast as one sender is on the public mixnet: a sender needs a quarter of an hour to fill what a name has.
  nameBytesPerSecond: 128 * 2 ** 10,
  // Two of the largest files, or one for each of eighty members of a group who show a picture at once.
  nameBytesBurst: 24 * 2 ** 20,
  sweepMs: 10_000,
}
