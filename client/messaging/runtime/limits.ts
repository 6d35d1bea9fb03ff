/**
 * The limits on what a messenger stores, so that other users cannot exhaust its space. Durations are in `timings.ts`.
 */

/**
 * The maximum number of groups to which one stranger can add us before the user has accepted any. Further invitations
 * are declined. After `recover`, one friend may add the new device to all shared groups at once.
 */
export const requestsPerInviterMax = 32
/**
 * The maximum number of messages, and of their characters, that are stored for one message request. Further messages
 * are held.
 */
export const requestMessagesMax = 500
export const requestCharactersMax = 200_000
/**
 * The maximum number of characters in all message requests together. Beyond it, each request keeps only its first few
 * messages (`firstCharactersMax`), so that the next sender still has space.
 */
export const allRequestsCharactersMax = 10_000_000
export const firstCharactersMax = 4_000
/**
 * The maximum number of ids of held messages that are remembered per sender, the newest ones. The sender knows the
 * others.
 */
export const heldIdsMax = 512
/** The maximum number of times that a sender is asked to resend held messages. It covers about a year. */
export const resendRequestsMax = 40
/** The maximum number of older MLS groups of a direct conversation that are still read, besides the newest. */
export const pairGroupsMax = 8
/** The maximum number of conversations. A Welcome to a further one waits until there is space. */
export const conversationsMax = 10_000
/**
 * The maximum number of message ids that are remembered for a deleted conversation, so that a resent message does not
 * reappear.
 */
export const deletedMessageIdsMax = 2_000
/** The maximum number of stored versions of an edited message: the original and the most recent ones. */
export const messageVersionsMax = 10
/** The space for messages of our groups that cannot be decrypted yet. It is as large as a mailbox. */
export const waitingBytesMax = 64 * 2 ** 20
/** The separate space for Welcomes and for messages of unknown groups, which anyone can send. */
export const foreignWaitingBytesMax = 16 * 2 ** 20
/** A waiting message counts with at least this size, which limits their number. */
export const waitingMessageBytesMin = 4_096
/** The number of attempts, over about four days online, before a message of one of our groups can expire unread. */
export const waitingTriesMin = 32
/** The maximum number of retained epochs of a group. It allows two updates by each device of the largest group. */
export const retainedEpochsMax = 256
/** The number of processed envelopes that are remembered, to recognise duplicates. */
export const seenEnvelopesMax = 50_000
/** The maximum number of single-use key packages whose secrets are stored, whether published or about to be. */
export const keyPackageSecretsMax = 512
/**
 * The maximum number of last-resort packages whose secrets are stored. At most one is made a day, and each is kept for
 * four weeks after it was replaced.
 */
export const lastResortsMax = 32
/** The maximum number of messages that no node has accepted yet. Further ones are refused until some have been sent. */
export const unsentMax = 5_000
/**
 * The maximum number of unsent envelopes of one conversation. Its further messages are encrypted only when these have
 * been sent.
 */
export const envelopesPerGroupMax = 256
/** The maximum number of drafts that are encrypted in one transaction. */
export const draftsAtOnceMax = 32
/** The maximum number of times that an unconfirmed message is resent. */
export const resendsMax = 2
/** The maximum number of pending changes of one group. Further ones are refused. */
export const changesPerGroupMax = 64
/**
 * The maximum number of a group's commits that are applied while its sequencer does not answer. A group state is stored
 * for each. It covers the commits that members resend to a returning device, and those in its mailbox.
 */
export const unprovenCommitsMax = 48
/** The maximum number of attempts for a change whose commit keeps losing its slot. The change is then abandoned. */
export const commitTriesMax = 30
/**
 * The number of messages after which a device renews its keys, so that a member who has missed most of them can still
 * decrypt later ones.
 */
export const messagesPerLeafKeyMax = 500
/** All released clients keep the keys of this many past epochs, and silently drop older messages. */
export const pastEpochsMax = 5
/** Leaf updates of this many epochs are kept for members who were away. A member who has missed more is added again. */
export const keptUpdatesMax = 32
/** The number of attempts, over a minute or two, to decrypt waiting messages before a resync asks other members. */
export const decryptTriesMax = 6
/**
 * The maximum number of members who are asked at once whether our group state is current. The others are asked later.
 */
export const membersAskedAtOnceMax = 5
/** The maximum number of messages in one page of history. */
export const historyPageMax = 200
/** The maximum number of pending join requests in a group. Further requests from strangers are ignored. */
export const joinRequestsMax = 20
/** The maximum number of join requests per group and day. A published link attracts strangers all day long. */
export const joinRequestsPerDayMax = 50
/** The number of a group's withdrawn join links that are still recognised as such. */
export const formerLinksMax = 8
/** The maximum number of our own join requests that are stored. The oldest are dropped. */
export const ownJoinRequestsMax = 50

// Contacts

/** The number of cached comparison keys of display names at which the cache is cleared. */
export const displayNameKeyCacheMax = 20_000

/**
 * The maximum number of stored profiles of strangers. They are stored so that a profile shows as soon as the user
 * accepts its sender.
 */
export const strangerProfilesMax = 200

/**
 * The number of groups that are searched for our other devices. A few suffice, because each device is in most groups.
 */
export const profileGroupsSearchedMax = 5

// Groups and their keys

/**
 * The maximum number of slots that are tried per epoch, at one request each. A member who fills them all blocks every
 * change, until an admin recreates the group.
 */
export const commitSlotsMax = 16

/** The maximum number of stale key packages that are skipped per device. It is more than a device publishes at once. */
export const staleKeyPackagesMax = 32

/** The number of shared groups that are checked for the capabilities of another device. */
export const resyncGroupsSearchedMax = 3

/** The number of names that are asked for another Welcome when the inviting device is no longer listed. */
export const refusedWelcomeNamesAskedMax = 8

/** The number of groups for which that is done in 28 days. It limits what a stolen device can make us send. */
export const refusedWelcomesFollowedMax = 8

/**
 * The maximum number of cached key conversions. Each takes up to 0.1 ms, and a message in a large group needs a
 * hundred.
 */
export const cachedDeviceKeysMax = 4_096

/**
 * The budget of skipped message keys for all members of a group whose streams have no gap. Each kept key adds 40 bytes to every saved
 * state.
 */
export const keptMessageKeysMax = 2_048

/** The minimum number of skipped message keys that are kept per member, however large the group is. */
export const keptMessageKeysMin = 64

// Sending and lookups

/** The maximum number of recent messages, and of recent message updates, that are resent. */
export const resentMessagesMax = 20

/** The number of status checks after which an envelope that is still queued at a relay is sent again. */
export const outboxQueuedChecksMax = 2

/** The number of other groups that are searched for devices which are not in the conversation itself. */
export const ownDeviceGroupsSearchedMax = 3

/** The number of shared groups that are checked for the capabilities of our other devices. */
export const requestCopyGroupsSearchedMax = 3

/**
 * The maximum number of recent messages that are taken over per conversation. A member who was away for weeks finds
 * most of the messages in the mailbox anyway.
 */
export const takenOverMessagesMax = 200

/** The maximum number of lookups for one transaction: about twice the members of a large group. */
export const stepLookupsMax = 250

// Gaps

/** The number of contents per device and conversation that can be supplied again. */
export const journalRowsMax = 10_000
/** The maximum number of stored ranges of one stream. The contents of further ranges are requested again. */
export const storedRangesMax = 256
/** The number of requests to a name that does not answer, if it is not known to have written anything that we lack. */
export const probeRepeatsMax = 6
/** The size at which an answer to a gap request is full. A single content may be larger. */
export const answerBytesMax = 28_000
/** The bytes of answers that one device of another name gets per day and conversation. Unused ones are saved for a day. */
export const answerBytesPerDayMax = 500_000
/** The bytes that even an empty answer counts for. */
export const answerCostMin = 10_000
/** The number of blocks and unblocks that a snapshot for our own device lists. */
export const snapshotBlocksMax = 200
/** The number of unread messages per conversation, from the oldest, that our other devices can mark as read. */
export const syncedUnreadMax = 10_000

/** The epochs of a group whose end is remembered. Few commits cross a rejoin request, and more only cost a needless renewal. */
export const endedEpochsMax = 16

/** The number of earlier roles of a group by which late messages are judged. */
export const formerRolesMax = 16

/** The number of names from which the members of a group collect more messages for each receipt. */
export const largeGroupNames = 10

/** The number of deleted groups that a snapshot for another of our devices lists. */
export const snapshotDeletedGroupsMax = 32

/** The number of members whom a device asks for the settings of a group that it has joined. Some may be away. */
export const snapshotSourcesMax = 3

/** How often in a day an admin states a setting again, because a member has changed it just as that right ended. */
export const restatementsPerDayMax = 8

/** The second copies of the Welcomes to a large group are sent a few at a time, so that they do not hold up its messages. */
export const largeSpare = { bytesMin: 10_000, atOnce: 2 }

/** An older envelope starts no burst of its own. */
export const burstAgeMsMax = 600_000
