/** All delays, intervals and timeouts of a messenger, in milliseconds. */
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import type { RandomBytes } from '../../core/ports.js'

export interface Timings {
  /** The timeout of one call to `Mail`. */
  readonly callTimeoutMs: number
  /** The delay before the first retry of a failed operation. It doubles up to `repeatMaxMs`. */
  readonly repeatFromMs: number
  readonly repeatMaxMs: number
  /** The delay before work is retried that could not be saved because the disk was full. */
  readonly noRoomMs: number
  /**
   * The delay before another lookup of a registered name that cannot receive messages yet. That changes only when its
   * owner acts, so probably not soon. The first lookup follows after one to two times this delay, and later ones ever
   * more rarely, up to `unreadyMaxMs`.
   */
  readonly unreadyFromMs: number
  readonly unreadyMaxMs: number
  /**
   * The period over which the envelopes for several names are sent, each at a random time, because their equal size
   * would link them. The copies for our other devices are spread likewise when a program ends.
   */
  readonly spreadMs: number
  /**
   * The mean of the random delay of receipts, and of copies for our other devices. A home node of both sides sees one
   * mailbox answer the other. In a simulation of 200 users, half a day revealed all pairs without a delay, 72 % with
   * one minute, and 15 % with ten.
   */
  readonly receiptDelayMs: number
  /**
   * The mean delay of receipts for senders that rely on a quick one: clients as old as `cc96a1a`, and contacts in
   * direct mode, who resend through a node if no receipt comes.
   */
  readonly soonReceiptDelayMs: number
  /** The minimum interval at which a device that is in use asks our other devices for their copies of our messages. */
  readonly attendMs: number
  /**
   * An extra delay of receipts, repairs and delivery checks in a program that logs in and soon ends. Sending them at once would
   * show nodes whose they are, so they wait this much longer for a run that does not log in.
   */
  readonly loginPatienceMs: number
  /** How long a directly sent envelope waits for a receipt before it is sent to a home node as well. */
  readonly directPatienceMs: number
  /** How long the mixnet address that we give contacts is valid. It is sent again after half of this time. */
  readonly directLifetimeMs: number
  /** The delay before the first delivery check for a message to a contact who may be online. */
  readonly firstCheckMs: number
  /**
   * The first interval of the further delivery checks for a message without a receipt, and of all checks in groups. It
   * grows up to `checkMaxMs`.
   */
  readonly checkFromMs: number
  readonly checkMaxMs: number
  /**
   * The time after which a message that was fetched but not confirmed is resent; the next time it is twice as long.
   * Receipts take up to 40 minutes, and a user who opens the program once a day sends them a day later.
   */
  readonly confirmMs: number
  /** The time after which an envelope that no node has accepted expires. */
  readonly outboxMs: number
  /**
   * An invitation that expired before it was fetched is repeated. If that is not possible, this is the delay before the
   * next attempt.
   */
  readonly inviteAgainMs: number
  /**
   * The time after which an invited name that has never fetched its invitation is removed from the group. By then nodes
   * have forgotten the group's commits.
   */
  readonly invitedMs: number
  /** How long a message is kept whose group or epoch is not known yet. */
  readonly waitingMs: number
  /** How long a group waits for a missing commit that the sequencer's log has not supplied. */
  readonly catchUpMs: number
  /** The interval within which each contact's registration is looked up once. */
  readonly contactCheckMs: number
  /**
   * The interval between the turns of members who could all make the same commit. For example, a name's own devices
   * remove an unlisted device at once, and the other members try one after another.
   */
  readonly turnMs: number
  /**
   * The absence after which a device may have missed commits for good. Home nodes keep them for 14 days, two of which
   * are a margin for commits that were delayed on their way.
   */
  readonly awayMs: number
  /** The delay before a sender is asked again to resend held messages. It grows up to `wantedMaxMs`. */
  readonly wantedAgainMs: number
  /**
   * The longest such delay. It is shorter than the retention of mailboxes, so that a sender who returns after months
   * finds a request there.
   */
  readonly wantedMaxMs: number
  /**
   * The timeout of a resync. Afterwards our changes to the group resume, although no member has confirmed that our
   * state is current.
   */
  readonly doubtMs: number
  /** Leaves that an older client has made are replaced within this time, not all at once. */
  readonly renewalSpreadMs: number
  /** The time after which a silent sequencer is presumed gone. The conversation then moves to a new group. */
  readonly goneMs: number
  /** The same as `goneMs`, for a group in which only key renewals are pending. */
  readonly goneForRenewalsMs: number
  /** Other members commit an announced removal after this time, if the member who announced it has not. */
  readonly removalTakeoverMs: number
  readonly keyPackageLifetimeMs: number
  /**
   * The lifetime of a last-resort package. Older clients accept one only this long, and refuse one that states more.
   */
  readonly lastResortLifetimeMs: number
  /**
   * The interval at which a new last-resort package is published, so that a device that goes offline leaves one that is
   * at most this old.
   */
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
 * Derives timings from the user's receipt delay, which also scales the other delays that hinder timing analysis.
 * @param logsInBriefly Whether the program logs in and soon ends.
 */
export function timingsForReceiptDelay(
  receiptDelayMs = defaultTimings.receiptDelayMs,
  logsInBriefly = false,
): Partial<Timings> {
  const scale = receiptDelayMs / defaultTimings.receiptDelayMs
  return {
    receiptDelayMs,
    spreadMs: Math.max(second, Math.min(1, scale) * defaultTimings.spreadMs),
    ...(logsInBriefly && { loginPatienceMs: Math.min(day, 100 * receiptDelayMs) }),
  }
}

/** Returns a random integer from 0 up to, but not including, `bound`. */
export function randomBelow(bound: number, random: RandomBytes): number {
  const [a = 0, b = 0] = random(2)
  return Math.floor((bound * (a * 256 + b)) / 65_536)
}

/**
 * Returns an exponentially distributed delay, which reveals nothing about when it began. It is capped at
 * `longestDelayMs`.
 */
export function randomDelayMs(averageMs: number, random: RandomBytes): number {
  const share = (randomBelow(65_536, random) + 1) / 65_536
  return Math.min(longestDelayMs(averageMs), Math.round(-averageMs * Math.log(share)))
}

/** Returns the cap of `randomDelayMs`. About one delay in fifty reaches it. */
export function longestDelayMs(averageMs: number): number {
  return 4 * averageMs
}

/**
 * Returns a retry delay that doubles with each attempt, up to `maxMs`. It is picked at random from the upper half, so
 * that retries do not coincide.
 */
export function jitteredBackoffMs(
  attempts: number,
  fromMs: number,
  maxMs: number,
  random: RandomBytes,
): number {
  const wholeMs = retryDelayMs(attempts, { firstMs: fromMs, longestMs: maxMs })
  return Math.round(wholeMs / 2 + randomBelow(wholeMs / 2, random))
}

// Contacts and lookups

/** The minimum time between two new tokens. Only the last two are valid, so contacts need time to learn each one. */
export const contactTokenRenewalIntervalMs = 7 * 86_400_000

/** The time after which the tokens are registered at a home node again, in case the node has lost them. */
export const contactTokenReregisterAfterMs = 7 * 86_400_000

/**
 * The maximum age of a lookup result that a transaction may use. Sending refreshes a name after five minutes, but
 * merely checking a sender is no reason to show nodes again whom we know.
 */
export const lookupResultMaxAgeMs = 15 * 60_000

/**
 * How long the result that a device is not listed is trusted. The device may have been added just now, so nodes are
 * asked again, but not for every message.
 */
export const unlistedTrustMs = 60_000

/** The time for which a lookup counts as just made: about one round trip on the public network. */
export const lookupJustAskedMs = 1_000

// Deletion and expiry

/** How far before its arrival a late message is sorted: 30 days, and the room that keeps still older ones in order. */
export const deletionLateMsMax = 37 * 86_400_000

/** The allowed difference between the times at which two of our devices date the same message. */
export const deletionClockToleranceMs = 2_000

/** The time within which a message reaches this device after it arrived in a mailbox that we are reading. */
export const deletionFetchDelayMs = 60_000

/**
 * The time after its arrival at which an unread message counts as read. Mailboxes keep unfetched messages just as long.
 */
export const expiryUnreadMsMax = 14 * 86_400_000

/** The delay before the next check, if a message seems expired but no node has reported the time. */
export const expiryRecheckDelayMs = 3_600_000

/**
 * The largest clock jump that is trusted, such as a night of sleep. After a longer one, the next node that answers is
 * asked for the time.
 */
export const expiryClockJumpMsMax = 86_400_000

// Groups and their keys

/**
 * The minimum delay of the first update. It lets the first messages of a conversation arrive without crossing a commit.
 */
export const leafUpdateFirstDelayMs = 5 * 60_000

/**
 * The time per device over which the members of a new group spread their first updates, because every member fetches
 * and confirms each commit.
 */
export const leafUpdateSpreadPerDeviceMs = 10 * 60_000

/**
 * The range of the time between two updates. Even with the extra day that a short-lived client may wait, it stays below
 * a month.
 */
export const leafUpdateIntervalMsMin = 21 * 86_400_000
export const leafUpdateIntervalMsMax = 28 * 86_400_000

/**
 * The delay between the turns of the devices in a direct conversation, so that only one recreates it and the others
 * learn of that in time.
 */
export const recreateTurnMs = 1_800_000

/** The pause between the devices that find a move due at the same moment, and the number of such turns. */
export const moveTurns = { intervalMs: 10_000, count: 5 } as const

/** The time in which a device that has claimed the turn is expected to move, and the number of such claims in each period of an epoch. */
export const moveClaims = { validMs: 120_000, rounds: 3, periodMs: 3_600_000 } as const

/** How often, and for how long, a move is offered to the sequencer that the group has left. Few nodes return later. */
export const moveRecordIntervalMs = 3 * 3_600_000
export const moveRecordMsMax = 60 * 86_400_000

/** The age up to which our own change is repeated if a move has undone it. A device may wait a day for its new Welcome. */
export const lostChangeAgeMsMax = 3 * 86_400_000

/**
 * The time for which secrets outlive their key package. A Welcome made at the last moment may wait in its sender's
 * outbox and then in a mailbox, for 14 days each.
 */
export const keyPackageGraceMs = 28 * 86_400_000

/** The longest interval between status checks of a Welcome that has outlived the normal retention. */
export const keptWelcomeCheckMs = 7 * 86_400_000

/**
 * The grace period after a removal. A message that arrives within it may have been sent before its sender was removed.
 */
export const removalGraceMs = 15 * 60_000

/**
 * The time for which a removal is recorded. No mailbox keeps a message this long, so a removed sender without a record
 * counts as removed long ago.
 */
export const removalRecordLifetimeMs = 30 * 86_400_000

/**
 * The time that the successor of the admins waits before taking over. By then the last admin's leave note has reached
 * all mailboxes, and no member relies on a cached registration that still lists that admin's devices.
 */
export const successionDelayMs = 20 * 60_000

/**
 * The interval at which an early Welcome is tried during `catchUpMs`. It leaves time for two reads of the log, and for a member's
 * answer, and still shows the messages behind the Welcome within five minutes.
 */
export const welcomeRetryMs = 3 * minute

/** How long a new member may take to confirm a fetched message before it is invited again. Receipts take ten minutes on average. */
export const firstReceiptTimeoutMs = 3_600_000

/** The longest time for which an epoch's keys are retained for an unread home node. Its messages have expired by then. */
export const retainedEpochMsMax = 14 * 86_400_000

/** A retained epoch outlives the reads within this time, because clocks differ and envelopes may be on their way. */
export const retainedEpochMarginMs = 10 * 60_000

// Join requests

/**
 * The maximum age of a request, which is the longest time that an envelope can be in transit. After that, the requester
 * has to ask again.
 */
export const joinRequestAgeMsMax = 28 * 86_400_000

/** The delay between the requests to the members that the link names. */
export const joinRequestSpacingMs = 3 * 60_000

/** The time after which our own join request counts as unanswered. */
export const joinRequestUnansweredAfterMs = 7 * 86_400_000

// Resync and resending

/**
 * The minimum time between two recorded reads of a mailbox, so that a client that polls every two minutes does not
 * write each time.
 */
export const absenceRecordIntervalMs = 3_600_000

/** The largest difference between the clocks of nodes that is tolerated. */
export const absenceClockSkewMsMax = 86_400_000

/** How long a device waits for a commit or Welcome that another envelope has overtaken, before it asks for it. */
export const overtakingMs = 60_000

/** How long a device waits to be added while the sequencer is silent, before the group moves. A node's restart is shorter. */
export const goneForDevicesMs = 3_600_000

/** How long such a device waits for an admin's move, before another member adds it without the sequencer. */
export const adminMoveTimeoutMs = 6 * 3_600_000

/** The same wait if no admin can move. Members who read the admins' requests within it begin their turns at a common time. */
export const adminRejoinWaitMs = 30 * minute

/** How much later than a commit the registration or leave note that justifies it may be dated, because clocks differ. */
export const commitClockSkewMsMax = 5 * 60_000

/** The minimum time between two reads of the same commit slot. */
export const logReadIntervalMs = 4 * 60_000

/** How long messages from a future epoch do not count as a sign of missed commits after a false alarm. */
export const falseAlarmPauseMs = 86_400_000

/**
 * The minimum time between two repeats of a commit. A message can outlive the last repeat of its commit by this time.
 */
export const missedLeafUpdateRepeatIntervalMs = 3_600_000

/**
 * The maximum age of a request. It is the longest time that an envelope can wait in its sender's outbox and then in a
 * mailbox.
 */
export const rejoinRequestAgeMsMax = 28 * 86_400_000

/**
 * The margin before the start of a resync. A device notices its absence only when it has read its mailbox, and the user
 * may have written before that.
 */
export const outdatedBeforeResyncMs = 86_400_000

/**
 * The age beyond which a message is not resent. It is the longest time that an envelope can wait in its sender's outbox
 * and then in a mailbox.
 */
export const resendAgeMsMax = 28 * 86_400_000

/**
 * The margin within which an envelope counts as expiring. Clocks differ, and a message that expires this soon need not
 * be resent.
 */
export const resendExpiryMarginMs = 3_600_000

// Gaps

/** The time for which a missing content may only have been overtaken, and is not requested yet. */
export const reorderingMs = 30_000

/** The time after which a gap gets its note. Another of our devices can fill the gap before that. */
export const gapNoteDelayMs = 2 * 60_000

/** The longest delay before a gap request is first repeated. It grows up to `wantedMaxMs`. */
export const gapRequestAgainMs = 4 * 3_600_000

/** The minimum time between two rounds of requests that unreadable messages cause in one conversation. */
export const probeIntervalMs = 6 * 3_600_000

/** How long another of our devices counts as in use after it has said so. It gets copies without the usual delay. */
export const attendedMs = 15 * 60_000

/** How long a returning device waits for a member's answer while another device waits to be added. */
export const waitingDeviceDoubtMs = 6 * 3_600_000

/** How long after its Welcome a device expects the inviter's copy of the group's settings. */
export const firstSettingsMs = 3_600_000

/** The minimum time between two resyncs for undecryptable messages. Each can lead to commits that cause further ones. */
export const forkCheckIntervalMs = 3_600_000

/** The time after its start within which a program logs in, unless it only sends. */
export const loginAfterOpeningMs = 4_000

/** How long after a start the deferred messages of a group wait for the other mailboxes. A short visit must still show them. */
export const firstReadsWaitMs = 20_000

/** How long another of our devices must have been silent in a conversation before we check that its last content has arrived. */
export const strandedCheckMs = 12 * 3_600_000

/** How long a returning device waits for a member's silent device, while another one of that name answers, before it shows a note. */
export const silentDeviceMs = 2 * 86_400_000
