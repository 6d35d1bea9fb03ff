/** When a messenger does what: all of its times in one place, in milliseconds. */
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import type { RandomBytes } from '../../core/ports.js'

export interface Timings {
  /** Of one call to the mail. */
  readonly callTimeoutMs: number
  /** Before the first repeat of what failed; it doubles up to the second. */
  readonly repeatFromMs: number
  readonly repeatMaxMs: number
  /** What could not be saved for want of room is done again after so long. */
  readonly noRoomMs: number
  /**
   * Somebody holds the name and cannot be written to yet: that ends when she does something, not soon by itself. She is
   * asked for again after as long as this, up to twice that, then ever more rarely.
   */
  readonly unreadyFromMs: number
  readonly unreadyMaxMs: number
  /** Letters to several names leave within this time, each at a moment of its own: they are of one size. So do copies when a program ends. */
  readonly spreadMs: number
  /**
   * How long receipts wait on average, and copies for our own other devices, each time another while. Who is home to both sides sees one mailbox answer the
   * other: in a simulation of 200 users, half a day showed all pairs without delay, 72 % with a minute, 15 % with ten.
   */
  readonly receiptDelayMs: number
  /** The same for who relies on it: a program as old as `cc96a1a`, and in direct mode who posts what gets no receipt. */
  readonly soonReceiptDelayMs: number
  /** While somebody looks at a device, it asks the other ones of its name no more often for what was written there. */
  readonly attendMs: number
  /**
   * A program that logs in and soon ends would show nodes whose receipts and questions follow at once. There they wait so much
   * longer for one that does not log in.
   */
  readonly loginPatienceMs: number
  /** A letter that was sent directly is posted when no receipt came in this time. */
  readonly directPatienceMs: number
  /** For how long an own mixnet address is told to contacts; it is told again after half of it. */
  readonly directLifetimeMs: number
  /** The home node of a contact who may be reading is asked so soon what became of a text. */
  readonly firstCheckMs: number
  /** Then, and in groups at once, a text without receipt is asked after ever more rarely, from this on. */
  readonly checkFromMs: number
  readonly checkMaxMs: number
  /**
   * A text that a device has fetched and not confirmed for so long is said again; then after twice as long. Receipts take up
   * to 40 minutes, and whoever opens the program once a day sends them a day later.
   */
  readonly confirmMs: number
  /** A letter that no node took in this time has expired. */
  readonly outboxMs: number
  /** An invitation that nobody fetched in time is repeated. Where that is not possible, it is tried again so much later. */
  readonly inviteAgainMs: number
  /** Whoever has been invited in vain for so long is taken out of the group: nodes forget then how it went on. */
  readonly invitedMs: number
  /** For messages whose group or epoch is not known yet. */
  readonly waitingMs: number
  /** A group whose next commit is missing for so long asks its sequencer. */
  readonly catchUpMs: number
  /** Each registration of a contact is looked at once in this time. */
  readonly contactCheckMs: number
  /** The own devices of a name remove one that is no longer listed at once, other members one after the other, so far apart. */
  readonly turnMs: number
  /**
   * Whoever was away for longer may have missed changes of groups for good: home nodes keep them for 14 days. Two of these
   * are for changes that were on their way for a while.
   */
  readonly awayMs: number
  /** Texts that were held are asked for again after so long, then ever more rarely. */
  readonly wantedAgainMs: number
  /** Less than mailboxes keep a letter: whoever was away for months finds one there. */
  readonly wantedMaxMs: number
  /** Then our changes of a group go on, although nobody has said that we still follow it. */
  readonly doubtMs: number
  /** Leaves that an older client has made are replaced within this time, not all at once. */
  readonly renewalSpreadMs: number
  /** A node that orders changes and has been silent for so long is taken for gone: the conversation moves to a new group. */
  readonly goneMs: number
  /** The same for a group in which only renewals of keys wait. */
  readonly goneForRenewalsMs: number
  /** Other members commit an announced removal after this time, if the member who announced it has not. */
  readonly removalTakeoverMs: number
  readonly keyPackageLifetimeMs: number
  /** Earlier versions take a last resort only so long, and refuse one that says more. */
  readonly lastResortLifetimeMs: number
  /** Another one is published after so long: whoever goes away leaves one that is not older. */
  readonly lastResortRenewalMs: number
}

const second = 1_000
const minute = 60 * second
const hour = 60 * minute
const day = 24 * hour

export const defaultTimings: Timings = {
  callTimeoutMs: 60 * second,
  repeatFromMs: 2 * second,
  repeatMaxMs: 10 * minute,
  noRoomMs: 30 * second,
  unreadyFromMs: 30 * second,
  unreadyMaxMs: hour,
  spreadMs: 10 * second,
  receiptDelayMs: 10 * minute,
  soonReceiptDelayMs: second,
  attendMs: 30 * second,
  loginPatienceMs: 0,
  directPatienceMs: 30 * second,
  directLifetimeMs: day,
  firstCheckMs: 8 * second,
  checkFromMs: 10 * minute,
  checkMaxMs: 6 * hour,
  confirmMs: 36 * hour,
  outboxMs: 14 * day,
  inviteAgainMs: day,
  invitedMs: 400 * day,
  waitingMs: 14 * day,
  catchUpMs: 10 * minute,
  contactCheckMs: 6 * hour,
  turnMs: 2 * minute,
  awayMs: 12 * day,
  wantedAgainMs: hour,
  wantedMaxMs: 13 * day,
  doubtMs: 2 * day,
  renewalSpreadMs: 3 * hour,
  goneMs: day,
  goneForRenewalsMs: 14 * day,
  removalTakeoverMs: 2 * day,
  keyPackageLifetimeMs: 30 * day,
  lastResortLifetimeMs: 90 * day,
  lastResortRenewalMs: 30 * day,
}

/**
 * What a user says of receipts is meant for whatever waits so that times tell less.
 * @param logsInBriefly whether the program logs in and soon ends
 */
export function paceOf(
  receiptDelayMs = defaultTimings.receiptDelayMs,
  logsInBriefly = false,
): Partial<Timings> {
  const ofDefault = receiptDelayMs / defaultTimings.receiptDelayMs
  return {
    receiptDelayMs,
    spreadMs: Math.max(second, Math.min(1, ofDefault) * defaultTimings.spreadMs),
    ...(logsInBriefly && { loginPatienceMs: Math.min(day, 100 * receiptDelayMs) }),
  }
}

/** @returns a whole number from 0 */
export function drawnBelow(bound: number, random: RandomBytes): number {
  const [a = 0, b = 0] = random(2)
  return Math.floor((bound * (a * 256 + b)) / 65_536)
}

/** A wait that says nothing about when it began: exponential, but for its longest ones. */
export function randomDelayMs(averageMs: number, random: RandomBytes): number {
  const share = (drawnBelow(65_536, random) + 1) / 65_536
  return Math.min(longestDelayMs(averageMs), Math.round(-averageMs * Math.log(share)))
}

/** One in fifty waits so long. */
export function longestDelayMs(averageMs: number): number {
  return 4 * averageMs
}

/** Doubles with each attempt up to `maxMs`, and is drawn from the upper half, so that many do not come at once. */
export function backoffMs(
  attempts: number,
  fromMs: number,
  maxMs: number,
  random: RandomBytes,
): number {
  const wholeMs = retryDelayMs(attempts, { firstMs: fromMs, longestMs: maxMs })
  return Math.round(wholeMs / 2 + drawnBelow(wholeMs / 2, random))
}
