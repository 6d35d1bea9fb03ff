/** Messages and conversations as lines for people. */
import { type Progress, shownAtMs, showTime, titleOf } from '../../library/helpers.js'
import type {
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
import { type DescribedFile, reactionWords, saidWords, uploadWords } from './message-words.js'
import { lifetimeText } from './typed-lifetime.js'

/** What became of a text. */
interface Remarked extends Progress {
  readonly isDoubtful?: boolean | undefined
  readonly isAfterRemoval?: boolean | undefined
  readonly upload?: Upload | undefined
  readonly edited?: Progress | undefined
}

/** What lines say of a message. */
interface Told extends Noted, Remarked {
  readonly id: string
  readonly kind: Message['kind']
  readonly place: number
  readonly arrivedAtMs: number
  readonly file?: DescribedFile | undefined
  readonly reactions?: readonly Reaction[] | undefined
}

interface Noted extends Pick<Message, 'sender' | 'text'> {
  readonly direction?: Message['direction']
  readonly note?: NoteKind | undefined
  readonly names?: readonly string[] | undefined
}

/** One message; texts of several lines go on under their own beginning. */
export function messageLines(message: Told): string[] {
  const [first = '', ...others] = sentenceOf(message).split('\n')
  const before = `${showMinute(shownAtMs(message))}  `
  const remarks = remarkText(message)
  const lines = [before + first, ...others.map((line) => ' '.repeat(before.length) + line)]
  const after = [remarks && `(${remarks})`, reactionWords(message.reactions)].filter(Boolean)
  const last = lines.length - 1
  return lines.map((line, i) => (i === last ? [line, ...after].join('  ') : line))
}

/** What else a reader should know of a text; empty: nothing. */
export function remarkText(message: Remarked): string {
  const { edited, upload, isDoubtful } = message
  // Where it was edited, what became of that tells more.
  const state = stateText(edited?.state === undefined ? message : { ...edited, isDoubtful })
  const removal = message.isAfterRemoval ? 'from a device that had just been removed' : undefined
  const remarks = [edited && 'edited', removal, state, uploadWords(upload)]
  return remarks.filter((one) => one !== undefined).join(', ')
}

function sentenceOf(message: Told): string {
  if (message.kind === 'note') return noteText(message)
  return `${message.sender}: ${saidWords(message)}`
}

/** What happened, as a sentence. */
export function noteText({ note, sender, direction, names = [], text }: Noted): string {
  const whom = names.join(', ')
  const because = text === '' ? '' : `: ${text}`
  const sentences: Readonly<Record<NoteKind, string>> = {
    created:
      text === ''
        ? `${sender} started this conversation.`
        : `${sender} created the group '${text}' with ${whom}.`,
    joined: `${sender} added ${whom}.`,
    'joined-later':
      'This device joined here. You can copy earlier messages from your other devices.',
    added: addedText(sender, whom, text),
    removed: `${sender} removed ${whom}.`,
    left:
      text === 'no-device'
        ? `${sender} no longer has a device in this group.`
        : `${whom === '' ? sender : whom} left.`,
    renamed: `${sender} renamed the group to '${text}'.`,
    recreated: `${sender} restarted this conversation${because}.`,
    lifetime: lifetimeNote(names[0], direction === 'in' ? sender : undefined, Number(text) * 1_000),
    deleted:
      whom === ''
        ? `${sender} deleted this message.`
        : `${whom} deleted this message from ${sender}.`,
    promoted:
      whom === sender ? `${sender} became an admin.` : `${sender} gave the admin role to ${whom}.`,
    demoted: `${sender} took the admin role from ${whom}.`,
    rights: `${sender} set the rights of members who are not admins: ${text.replaceAll(',', ', ') || 'none'}.`,
    'unknown-members': 'You have no other chat with anyone in this group.',
    'messages-lost': `Messages from ${sender} may be missing${because}.`,
    'key-changed': `The key of ${whom === '' ? sender : whom} has changed${reasonOf(text)}. Compare the safety number, then accept it.`,
  }
  return note === undefined ? text : sentences[note]
}

/** @param entry the rule of the group's link by which the member says that it let them in */
function addedText(member: string, whom: string, entry: string): string {
  const sentences: Readonly<Record<string, string>> = {
    anybody: `${whom} joined with the group link, through ${member}.`,
    known: `${whom} joined with the group link, as a contact of ${member}.`,
    'by-hand': `${member} approved the request from ${whom}.`,
  } satisfies Record<GroupEntry, string>
  return sentences[entry] ?? `${member} added ${whom}.`
}

/** @param who has set it, if that is known @param reporter the member who passed it on */
function lifetimeNote(
  who: string | undefined,
  reporter: string | undefined,
  lifetimeMs: number,
): string {
  if (who === undefined) {
    const source = reporter === undefined ? '' : `, according to ${reporter}`
    return lifetimeMs === 0
      ? `Disappearing messages are off${source}.`
      : `Messages disappear after ${lifetimeText(lifetimeMs)}${source}.`
  }
  return lifetimeMs === 0
    ? `${who} turned off disappearing messages.`
    : `${who} set messages to disappear after ${lifetimeText(lifetimeMs)}.`
}

/** Why a key has changed. */
export const keyChangeTexts: Readonly<Record<KeyChange, string>> = {
  rotated: 'the new key is signed with the old one',
  'devices-dropped':
    'the new key is signed with the old one, and devices were removed, perhaps because one was lost',
  'claimed-again': 'the name was retired and registered again, perhaps by somebody else',
}

/** What somebody has to know at once; undefined: nothing. */
export function warningOf(event: RookeryEvent): string | undefined {
  if (event.kind === 'warning') return event.sentence
  return event.kind === 'contact-changed' ? changeWarning(event.contact) : undefined
}

/** @returns undefined: the key of this contact is the one that was known */
export function changeWarning({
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

/** Of a note; empty where nobody knows. */
function reasonOf(text: string): string {
  return Object.hasOwn(keyChangeTexts, text) ? `: ${keyChangeTexts[text as KeyChange]}` : ''
}

/** How far a text of ours is, in words; of others, whether to doubt it. */
export function stateText({
  state,
  deliveries = {},
  isDoubtful,
}: Progress & { readonly isDoubtful?: boolean | undefined }): string | undefined {
  if (isDoubtful) return 'may be from somebody else: the key had changed'
  if (state === undefined) return undefined
  const all = Object.entries(deliveries)
  const arrived = all.filter(([, one]) => one.state === 'delivered').length
  const reason = all.find(([, one]) => one.state === state && one.reason)?.[1].reason
  const detail = reason === undefined ? '' : `: ${reason}`
  if (state === 'delivered') return state
  if (all.length < 2) return state + detail
  return `${state}, delivered to ${arrived} of ${all.length}${detail}`
}

/** Of each name that a text was for. */
export function deliveryLines(deliveries: Readonly<Record<string, Delivery>>): string[] {
  return Object.entries(deliveries).map(([name, { state, reason }]) => {
    return `${name}: ${state}${reason === undefined ? '' : ` (${reason})`}`
  })
}

export function headingOf(
  conversation: Pick<Conversation, 'kind' | 'key' | 'title' | 'standing' | 'members'>,
): string {
  const { kind, key, standing, members } = conversation
  const who = kind === 'pair' ? '' : ` [${shortKeyOf(key)}: ${members.join(', ')}]`
  const request = standing === 'request' ? ' (message request; accept or dismiss it)' : ''
  return `${titleOf(conversation)}${who}${request}`
}

/** By this computer's clock: `2026-11-29 14:05`. */
function showMinute(timeMs: number): string {
  const date = new Date(timeMs)
  if (Number.isNaN(date.getTime())) return showTime(timeMs)
  const two = (value: number) => String(value).padStart(2, '0')
  const day = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())}`
}

export function shortKeyOf(key: string): string {
  return key.slice(0, 8)
}

/** Sixty digits in two lines, as people read them to each other. */
export function halvesOf(number: string): string[] {
  const words = number.split(' ')
  const half = Math.ceil(words.length / 2)
  return [words.slice(0, half).join(' '), words.slice(half).join(' ')]
}
