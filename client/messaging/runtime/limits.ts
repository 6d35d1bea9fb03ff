/** How much a messenger keeps for others, so that nobody can fill it. Times are in `timings.ts`. */

/** Groups into which one stranger brings us, before the user has accepted any: further ones are declined. */
export const requestsOfInviterMax = 8
/** Texts that are kept of a conversation that the user has not accepted, and their characters. Others are held. */
export const requestTextsMax = 500
export const requestCharactersMax = 200_000
/** Characters of all such conversations. Beyond it each keeps only its first few texts, so that the next person has room. */
export const requestsCharactersMax = 10_000_000
export const firstCharactersMax = 4_000
/** Texts of one name that were held, and are known by their ids: the last ones. Whoever wrote them knows the others. */
export const heldIdsMax = 512
/** So many times texts that were held are asked for: for about a year. */
export const wantedTriesMax = 40
/** MLS groups of one pair that are still read, besides the newest. */
export const pairGroupsMax = 8
/** All conversations. A Welcome to a further one waits until there is room. */
export const conversationsMax = 10_000
/** Of a deleted conversation so many texts are known by their ids, so that none comes back when it is said again. */
export const rememberedTextsMax = 2_000
/** Of an edited text its first version is kept, and the last ones. */
export const textVersionsMax = 10
/** Messages that cannot be read yet: of one group, and of all. They are at most 65,000 bytes each. */
export const waitingOfGroupMax = 256
export const waitingMax = 512
/** Letters that were taken: for so many, a repeat is known as one. */
export const seenMax = 50_000
/** Secrets of key packages: published ones, and those on their way. */
export const packagesMax = 512
/** Secrets of last resorts: at most one a day, each kept for four weeks after it was replaced. */
export const lastResortsMax = 32
/** Texts that no node has yet; more are refused until some have left. */
export const unsentMax = 5_000
/** Letters of one conversation that wait to leave: its further texts are encrypted when these have left. */
export const lettersOfGroupMax = 256
/** Drafts that are encrypted in one step. */
export const draftsAtOnceMax = 32
/** A text that nobody confirms is said again so often. */
export const timesAgainMax = 2
/** Changes of one group that wait: more are refused. */
export const changesOfGroupMax = 64
/** Commits of a group that are taken while its sequencer does not answer. For each, a state of the group is kept. */
export const unprovenMax = 16
/** A commit that lost its place is made anew; after so many times the change is given up. */
export const commitTriesMax = 30
/** A device renews its keys after so many messages, so that whoever missed most of them can still read on. */
export const encryptedMax = 500
/** All released clients keep the keys of this many past epochs, and silently drop older messages. */
export const pastEpochsMax = 5
/** Leaf updates of this many epochs are kept for members who were away. A member who has missed more is added again. */
export const keptUpdatesMax = 32
/** So many times, for a minute or two, messages that wait are read before members are asked. */
export const readingTriesMax = 6
/** Members who are asked at once whether we still follow a group; others are asked later. */
export const askedAtOnceMax = 5
/** One page of history. */
export const historyPageMax = 200
/** People who ask to come into a group by its link, and wait for an answer: further strangers are not heard. */
export const knocksMax = 20
/** Of one group and day. Whoever publishes a link has strangers try it all day. */
export const knocksOfDayMax = 50
/** Links of a group that serve no more, and are still known as such. */
export const formerLinksMax = 8
/** Groups that we have asked to come into; the oldest are forgotten. */
export const joiningMax = 50
