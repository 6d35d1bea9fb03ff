/** Messages and conversations as lines for people. */

import { showTime } from '../../../proto/basics/show-time.js'
import { type DeliveryProgress, displayTitleOf, shownAtMs } from '../../library/helpers.js'
import type {
  AlbumPart,
  Contact,
  Conversation,
  Delivery,
  GroupEntry,
  KeyChange,
  Message,
  NoteKind,
  Reaction,
  RookeryEvent,
  Upload,
} from '../../library/index.js'
import {
  type DescribedFile,
  formatMessageBody,
  formatReactions,
  formatUploadState,
} from './format-message-parts.js'
import { formatLifetime } from './lifetime.js'

/** The fields of a message from which its status remark is made. */
interface MessageStatusFields extends DeliveryProgress {
  readonly isDoubtful?: boolean | undefined
  readonly isAfterRemoval?: boolean | undefined
  readonly upload?: Upload | undefined
  readonly edited?: DeliveryProgress | undefined
  readonly isEditMissing?: boolean | undefined
}

/** The fields of a message that are needed to print it. */
interface PrintableMessage extends SystemMessageFields, MessageStatusFields {
  readonly id: string
  readonly kind: Message['kind']
  readonly place: number
  readonly arrivedAtMs: number
  readonly file?: DescribedFile | undefined
  readonly album?: AlbumPart | undefined
  readonly isForwarded?: boolean | undefined
  readonly reactions?: readonly Reaction[] | undefined
}

interface SystemMessageFields extends Pick<Message, 'sender' | 'text'> {
  readonly direction?: Message['direction']
  readonly note?: NoteKind | undefined
  readonly names?: readonly string[] | undefined
}

/** Formats one message. The further lines of a multi-line text are indented past the timestamp. */
export function formatMessageLines(message: PrintableMessage): string[] {
  const [first = '', ...others] = formatSenderAndBody(message).split('\n')
  const before = `${formatLocalMinute(shownAtMs(message))}  `
  const remarks = formatStatusRemarks(message)
  const lines = [before + first, ...others.map((line) => ' '.repeat(before.length) + line)]
  const after = [remarks && `(${remarks})`, formatReactions(message.reactions)].filter(Boolean)
  const last = lines.length - 1
  return lines.map((line, i) => (i === last ? [line, ...after].join('  ') : line))
}

/**
 * Formats the status remarks of a message, such as `edited` and its delivery state. The result is empty if there are
 * none.
 */
export function formatStatusRemarks(message: MessageStatusFields): string {
  const { edited, upload, isDoubtful } = message
  // For an edited message, the delivery state of the edit is more relevant than that of the original.
  const state = formatDeliveryState(
    edited?.state === undefined ? message : { ...edited, isDoubtful },
  )
  const removal = message.isAfterRemoval
    ? 'from a device that was removed, possibly before it wrote this'
    : undefined
  const missing = message.isEditMissing ? 'an edit did not arrive' : undefined
  const remarks = [edited && 'edited', missing, removal, state, formatUploadState(upload)]
  return remarks.filter((one) => one !== undefined).join(', ')
}

function formatSenderAndBody(message: PrintableMessage): string {
  if (message.kind === 'note') return formatSystemMessage(message)
  return `${message.sender}${message.isForwarded ? ' (forwarded)' : ''}: ${formatMessageBody(message)}`
}

/** Formats a system message, such as a change of the group's members, as a sentence. */
export function formatSystemMessage({
  note,
  sender,
  direction,
  names: listed,
  text,
}: SystemMessageFields): string {
  const names = listed ?? []
  const affectedNames = names.join(', ')
  const because = text === '' ? '' : `: ${text.replace(/\.$/, '')}`
  const isAboutSender = names.includes(sender)
  const others = names.filter((name) => name !== sender).join(', ')
  const describeRoleChange = (ofSender: string, ofOthers: string): string =>
    [isAboutSender && `${sender} ${ofSender}.`, others && `${sender} ${ofOthers} ${others}.`]
      .filter(Boolean)
      .join(' ')
  const descriptions: Readonly<Record<NoteKind, string>> = {
    created:
      text === ''
        ? `${sender} started this conversation.`
        : `${sender} created the group '${text}'${others && ` with ${others}`}.`,
    joined: isAboutSender
      ? `${sender} created the group '${text}'.`
      : `${sender} added ${affectedNames}.`,
    'joined-later':
      isAboutSender && direction === 'in'
        ? `A device of ${sender} does not have the earlier messages.`
        : 'This device joined here. You can copy earlier messages from your other devices.',
    added:
      text === 'removal-ended'
        ? `The removal of ${affectedNames} did not take effect.`
        : describeMembersAdded(sender, affectedNames, text),
    removed: `${sender} removed ${affectedNames}.`,
    left:
      text === 'no-device'
        ? `${sender} no longer has a device in this group.`
        : `${affectedNames === '' ? sender : affectedNames} left.`,
    renamed:
      listed?.length === 0
        ? `The group is called '${text}', according to ${sender}.`
        : `${sender} renamed the group to '${text}'.`,
    picture:
      listed?.length === 0
        ? `The group's picture was changed, according to ${sender}.`
        : `${sender} changed the group's picture.`,
    recreated:
      listed?.length === 0
        ? `This conversation was restarted, according to ${sender}.`
        : `${sender} restarted this conversation${because}.`,
    lifetime: describeLifetimeChange(
      names[0],
      direction === 'in' ? sender : undefined,
      Number(text) * 1_000,
    ),
    deleted:
      affectedNames === ''
        ? `${sender} deleted this message.`
        : `${affectedNames} deleted this message from ${sender}.`,
    promoted: describeRoleChange('became an admin', 'gave the admin role to'),
    demoted: describeRoleChange('stepped down as admin', 'took the admin role from'),
    rights: `${sender} set the rights of members who are not admins: ${text.replaceAll(',', ', ') || 'none'}.`,
    'unknown-members': 'You have no other chat with anyone in this group.',
    'messages-lost':
      direction === 'out'
        ? describeOwnGap(names, because)
        : `Some messages from ${sender} may be missing${because}.`,
    'key-changed': `The key of ${affectedNames === '' ? sender : affectedNames} has changed${keyChangeSuffixOf(text)}. Compare the safety number, then accept it.`,
  }
  return note === undefined ? text : descriptions[note]
}

/**
 * Describes how members were added.
 * @param entry The rule of the join link under which the adding member claims to have admitted them.
 */
function describeMembersAdded(member: string, affectedNames: string, entry: string): string {
  const descriptions: Readonly<Record<string, string>> = {
    anybody: `${affectedNames} joined with the group link, through ${member}.`,
    known: `${affectedNames} joined with the group link, as a contact of ${member}.`,
    'by-hand': `${member} approved the request from ${affectedNames}.`,
  } satisfies Record<GroupEntry, string>
  return descriptions[entry] ?? `${member} added ${affectedNames}.`
}

/**
 * Describes a change of the timer for disappearing messages.
 * @param who The member who set the timer, if known.
 * @param reporter The member who passed the setting on.
 */
function describeLifetimeChange(
  who: string | undefined,
  reporter: string | undefined,
  lifetimeMs: number,
): string {
  if (who === undefined) {
    const source = reporter === undefined ? '' : `, according to ${reporter}`
    return lifetimeMs === 0
      ? `Disappearing messages are off${source}.`
      : `Messages disappear after ${formatLifetime(lifetimeMs)}${source}.`
  }
  return lifetimeMs === 0
    ? `${who} turned off disappearing messages.`
    : `${who} set messages to disappear after ${formatLifetime(lifetimeMs)}.`
}

/** The explanation for each kind of key change. */
export const keyChangeTexts: Readonly<Record<KeyChange, string>> = {
  rotated: 'the new key is signed with the old one',
  'devices-dropped':
    'the new key is signed with the old one, and devices were removed, perhaps because one was lost',
  'claimed-again': 'the name was retired and registered again, perhaps by somebody else',
}

/** Returns the warning that the user must see at once for this event, if there is one. */
export function urgentWarningOfEvent(event: RookeryEvent): string | undefined {
  if (event.kind === 'warning') return event.sentence
  if (event.kind === 'federation-recovery' || event.kind === 'name-conflict') return event.sentence
  return event.kind === 'contact-changed' ? keyChangeWarningOf(event.contact) : undefined
}

/** Returns the warning about a contact's changed key, or undefined if the key is still the trusted one. */
export function keyChangeWarningOf({
  name,
  state,
  keyChange,
}: Pick<Contact, 'name' | 'state'> & {
  readonly keyChange?: KeyChange | undefined
}): string | undefined {
  if (state !== 'changed') return undefined
  const reason = keyChange ? keyChangeTexts[keyChange] : 'somebody else may have the name now'
  return `The key of '${name}' has changed: ${reason}. Compare the safety number (rookery contacts show ${name}), then: rookery contacts accept ${name}`
}

/** Returns the explanation to append to a `key-changed` system message, or an empty string if the cause is unknown. */
function keyChangeSuffixOf(text: string): string {
  return Object.hasOwn(keyChangeTexts, text) ? `: ${keyChangeTexts[text as KeyChange]}` : ''
}

/**
 * Describes the delivery state of a sent message. For a received message, it returns a warning if the sender's new key
 * had not been accepted.
 */
export function formatDeliveryState({
  state,
  deliveries,
  isDoubtful,
}: DeliveryProgress & { readonly isDoubtful?: boolean | undefined }): string | undefined {
  if (isDoubtful) return 'may be from somebody else: the key had changed'
  if (state === undefined) return undefined
  const all = Object.values(deliveries ?? {}).map(shownDeliveryOf)
  if (state === 'delivered' && deliveries && all.length === 0) return 'no recipients'
  const arrived = all.filter(({ label }) => label === 'delivered').length
  const slowest = all.filter((one) => one.state === state && one.label !== 'delivered')
  if (state === 'delivered' && slowest.length === 0) return state
  const { label = state, reason } = slowest.find((one) => one.reason) ?? slowest[0] ?? {}
  const detail = reason === undefined ? '' : `: ${reason}`
  if (all.length < 2) return label + detail
  return `${label}, delivered to ${arrived} of ${all.length}${detail}`
}

/** Labels a delivery. It is called `delivered` only for a receipt, and `expired` only if no device can have fetched it. */
function shownDeliveryOf({ state, reason, isConfirmed }: Delivery): {
  state: Delivery['state']
  label: string
  reason?: string | undefined
} {
  // A node's report always has a reason. `isConfirmed` is missing if an older version has the home open.
  if (state === 'delivered' && reason !== undefined) return { state, label: 'fetched' }
  if (state === 'expired' && isConfirmed === false) return { state, label: 'not confirmed' }
  return { state, label: state, reason }
}

/** Formats the delivery state of a message for each recipient, one per line. */
export function formatDeliveryPerRecipient(
  deliveries: Readonly<Record<string, Delivery>>,
): string[] {
  return Object.entries(deliveries).map(([name, delivery]) => {
    const { label, reason } = shownDeliveryOf(delivery)
    return `${name}: ${label}${reason === undefined ? '' : ` (${reason})`}`
  })
}

/** Lists the members of a conversation. For a user who is no longer among them, the list may be outdated. */
export function formatMemberList({
  members,
  standing,
  isAwaited,
}: Pick<Conversation, 'members' | 'standing'> & {
  readonly isAwaited?: boolean | undefined
}): string {
  const isOut = standing === 'left' || (standing === 'removed' && !isAwaited)
  if (members.length === 0) return isOut || isAwaited ? 'not known' : 'only you'
  return isOut ? `${members.join(', ')} (as last known)` : `you, ${members.join(', ')}`
}

export function formatConversationHeading(
  conversation: Pick<Conversation, 'kind' | 'key' | 'title' | 'standing' | 'members'>,
): string {
  const { kind, key, standing, members } = conversation
  const who =
    kind === 'pair'
      ? ''
      : ` [${shortKeyOf(key)}${members.length > 0 ? `: ${members.join(', ')}` : ''}]`
  const request = standing === 'request' ? ' (message request; accept or dismiss it)' : ''
  return `${displayTitleOf(conversation)}${who}${request}`
}

/** Formats a time in this computer's time zone, such as `2026-11-29 14:05`. */
function formatLocalMinute(timeMs: number): string {
  const date = new Date(timeMs)
  if (Number.isNaN(date.getTime())) return showTime(timeMs)
  const two = (value: number) => String(value).padStart(2, '0')
  const day = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())}`
}

export function shortKeyOf(key: string): string {
  return key.slice(0, 8)
}

/** Splits the 60 digits of a safety number into two lines, which are easier to read aloud. */
export function splitSafetyNumber(number: string): string[] {
  const words = number.split(' ')
  const half = Math.ceil(words.length / 2)
  return [words.slice(0, half).join(' '), words.slice(half).join(' ')]
}

function describeOwnGap(names: readonly string[], because: string): string {
  return names.length > 0
    ? 'Some messages that you sent may be missing: a device of yours seems to have been restored from an older copy.'
    : `Some messages may be missing on this device${because}.`
}
