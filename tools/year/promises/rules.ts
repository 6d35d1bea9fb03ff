/**
 * The six promises, their deadlines, and the only excuses for not keeping them. No value is imported from the client,
 * so that a change there cannot move a deadline.
 */
import { dayMs, minuteMs } from '../simulated-time.js'

export const promiseTitles = {
  1: 'A message in a mailbox is shown within five minutes, once and in order',
  2: 'A missed message comes later, and a note marks the gap until then',
  3: 'All devices agree',
  4: 'The sender sees the true state',
  5: 'A group stays one chat, and no member waits for an admin',
  6: 'An own message appears on the other device within seconds',
} as const
export type PromiseNumber = keyof typeof promiseTitles

/** The time online with a node within which a device shows a message that waits there. */
export const showMs = 5 * minuteMs
/** The time online that a device gets for one step of an exchange. Receipts are delayed by up to 40 minutes. */
export const turnMs = 45 * minuteMs
/** The time within which a message appears on its author's other device, if both are in use. */
export const ownCopyMs = 30_000
/** The time for which a member's device may wait to be added to a group. */
export const joinMs = dayMs
/** The time online that a restored device may wait to be added again while the group's sequencer is off. */
export const rejoinMs = 8 * 60 * minuteMs
/** The time online that an admin on 0.3.0 gets to replace a sequencer. */
export const releasedSuccessorMs = 5 * dayMs
/** The time after which a client gives up an envelope that it could not send. */
export const outboxMs = 14 * dayMs
/** A returning device accepts a successor from a former member for this long. */
export const formerMemberMs = 12 * dayMs
/** The time after the end of an epoch from which a device need not read what 0.3.0 still sends in it. */
export const oldKeysMs = 14 * dayMs
/** A client may hold back the messages of an unaccepted sender beyond these amounts. */
export const requestLimits = { messages: 500, characters: 200_000 } as const
/** An author who has supplied this many missed characters of a chat within two days may pause. */
export const repairCharactersMax = 350_000
/**
 * An author whose device was restored may also pause after sending a reader this many gap answers within two days. After a restore
 * she resends messages that the reader already shows, and `repairCharactersMax` counts only newly shown ones.
 */
export const repairAnswersMax = 25

/** These excuses postpone a deadline for as long as they apply. */
const postponements = {
  'node off': 'a node that may hold the content is off',
  'mailbox full': "the reader's mailbox is full",
  'key changed': 'a user has yet to accept a changed key',
  held: 'one user has blocked the other, or the reader holds back the excess of a stranger',
  'not accepted': 'the chat is still a request, in which a client asks for no repair',
  joining: 'the device has waited less than a day to be added to the group',
  rejoining:
    'a restored device has waited less than eight hours to be added again, and the sequencer is off',
  unverifiable:
    'the writing or inviting device is no longer listed, so another device has to vouch for it',
  'log off':
    'a device is back after weeks, and the node with the commits that it has missed is off or gone',
  untraceable: 'a restore has erased the only chat with a writer, who has not written since',
  'removal pending':
    'a removal was not confirmed before its author went offline, and no admin is online to finish it',
  alone: 'a restored device needs a member to get the keys of a group, and none has been online',
  'large gap':
    'the author has just supplied much of the gap, and limits what a reader can cost her in a day',
  'older group':
    'a client of 0.3.0 accepts a new device only from an admin, and none is online who can add it',
  'former member':
    'only a former member may know which group has replaced one with a client of 0.3.0, and has yet to answer',
} as const

/** These excuses end an expectation. */
const waivers = {
  deleted: 'the message or its chat was deleted, or has disappeared',
  'lost edit': 'a copy says that it lacks an edit, which neither its author nor an own device has',
  'reader left': 'the reader has left the group, or was removed',
  'writer left': 'the writer has left the group, or was removed',
  'device gone': "the reader's device, or the writer's with the only copy, was lost or removed",
  'no copy': 'every device that could supply the message has lost it',
  declined: "a block or a refused change has made the reader's membership uncertain",
  forger: 'a hostile member has sent a title or timer that its own devices do not know',
  'expired invitation':
    'an invitation from 0.3.0 was repeated, and the only device that knew of a gap before it is gone or has left',
  '0.3.0': 'a client of 0.3.0 takes part, and is held to its own promises',
} as const

export const excuses = { ...postponements, ...waivers }
export type Postponement = keyof typeof postponements
export type Waiver = keyof typeof waivers
export type Excuse = Postponement | Waiver
