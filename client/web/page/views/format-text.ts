/** Formats times, durations and system messages in the active language. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { toLargestWholeUnit } from '../../../../proto/basics/show-time.js'
import type { KeyChange, Message } from '../../../library/browser.js'
import { locale, translations } from '../i18n/translations.js'
import { isolateRightToLeft } from '../text-direction.js'
import { isSameDay, today } from '../today.js'

/** Returns a cached formatter for the active locale. Creating one takes longer than rendering a message. */
const cachedFormat = (options: Intl.DateTimeFormatOptions): ReadonlySignal<Intl.DateTimeFormat> =>
  computed(() => new Intl.DateTimeFormat(locale.value, options))
const times = cachedFormat({ timeStyle: 'short' })
const days = cachedFormat({ dateStyle: 'full' })
const dates = cachedFormat({ dateStyle: 'long' })
const shortDates = cachedFormat({ day: 'numeric', month: 'short' })
const shortDatesWithYear = cachedFormat({ day: 'numeric', month: 'short', year: 'numeric' })

function formatShortDate(ms: number): string {
  const isThisYear = new Date(ms).getFullYear() === new Date(today.value).getFullYear()
  return (isThisYear ? shortDates : shortDatesWithYear).value.format(ms)
}

export function formatTimeOfDay(ms: number): string {
  return times.value.format(ms)
}

export function formatDateWithWeekday(ms: number): string {
  return days.value.format(ms)
}

export function formatLongDate(ms: number): string {
  return dates.value.format(ms)
}

/** Formats a duration, such as `4 weeks`. */
export function formatDuration(ms: number): string {
  const { count, unit } = toLargestWholeUnit(ms)
  const options = { style: 'unit', unit, unitDisplay: 'long' } as const
  return new Intl.NumberFormat(locale.value, options).format(count)
}

/** Formats a timestamp for a list: the time if it is today, otherwise the date. */
export function shortTimeText(ms: number): string {
  return isSameDay(ms, today.value) ? formatTimeOfDay(ms) : formatShortDate(ms)
}

/** Formats a timestamp as a time, preceded by the date unless it is today. */
export function dateTimeText(ms: number): string {
  return isSameDay(ms, today.value)
    ? formatTimeOfDay(ms)
    : `${formatShortDate(ms)}, ${formatTimeOfDay(ms)}`
}

/** Returns the translated text of a system message (kind `note`). */
export function systemMessageText(message: Message, ownName: string): string {
  const { note, sender, names = [], text } = message
  const { notes } = translations.value
  const actorOf = (name: string) => (name === ownName ? undefined : name)
  const listed = (you: string) => formatListWithAnd(names.map((name) => actorOf(name) ?? you))
  const who = actorOf(sender)
  const title = isolateRightToLeft(text)
  switch (note) {
    case 'created':
      return text === ''
        ? notes.created(who)
        : notes.createdGroup(who, title, listed(notes.youAfterWith))
    case 'joined':
      // The user has created the group on another device.
      if (who === undefined) return notes.createdGroup(who, title, '')
      return notes.brought(who, listed(notes.you))
    case 'added': {
      if (text === 'removal-ended') return notes.removalEnded(actorOf(names[0] ?? sender))
      const arrival = notes.byLink[text as keyof typeof notes.byLink] as
        | typeof notes.brought
        | undefined
      return (arrival ?? notes.brought)(who, listed(notes.you))
    }
    case 'joined-later':
      return who !== undefined && names.includes(who)
        ? notes.otherJoinedLater(who)
        : notes.joinedLater
    case 'removed':
      return notes.removed(who, listed(notes.you))
    case 'left':
      return text === 'no-device'
        ? notes.noDevice(actorOf(sender))
        : notes.left(actorOf(names[0] ?? sender))
    case 'renamed':
      return message.names?.length === 0
        ? notes.titleIs(title, who ?? sender)
        : notes.renamed(who, title)
    case 'picture':
      return message.names?.length === 0 ? notes.pictureReported(sender) : notes.picture(who)
    case 'recreated':
      return message.names?.length === 0 ? notes.recreatedReported(sender) : notes.recreated(who)
    case 'deleted':
      return names[0] === undefined
        ? notes.deleted(who)
        : notes.deletedByAdmin(actorOf(names[0]), who)
    case 'promoted':
    case 'demoted': {
      const others = names.filter((name) => name !== sender)
      const you = note === 'promoted' ? notes.you : notes.youAfterWith
      const whom = formatListWithAnd(others.map((name) => actorOf(name) ?? you))
      const ofSender = note === 'promoted' ? notes.becameAdmin(who) : notes.steppedDown(who)
      return [
        ...(names.includes(sender) ? [ofSender] : []),
        ...(others.length > 0 ? [notes[note](who, whom, others.length)] : []),
      ].join(' ')
    }
    case 'rights': {
      const restricted = adminOnlyActionLabels(text.split(','))
      return restricted.length === 0
        ? notes.allowed(who, formatListWithAnd(Object.values(notes.actions)))
        : notes.restricted(who, formatListWithAnd(restricted))
    }
    case 'lifetime': {
      const time = text === '0' ? undefined : formatDuration(Number(text) * 1_000)
      return names.length === 0 ? notes.lifetimeIs(time, who) : notes.lifetime(who, time)
    }
    case 'unknown-members':
      return notes.unknownMembers
    case 'messages-lost':
      return who === undefined && names.length > 0 ? notes.restored : notes.lost(who)
    case 'key-changed':
      return keyChangeText(notes.keyChanged(actorOf(names[0] ?? sender)), text)
    default:
      return text
  }
}

/** Returns the actions that only admins can take, in words, if the other members have these rights. */
export function adminOnlyActionLabels(rights: readonly string[]): string[] {
  return Object.entries(translations.value.notes.actions)
    .filter(([right]) => !rights.includes(right))
    .map(([, action]) => action)
}

/**
 * Appends the explanation of a key change to `announcement`.
 * @param reason Undefined or empty if the reason is unknown.
 */
export function keyChangeText(announcement: string, reason: string | undefined): string {
  const { keyChanges } = translations.value
  const isKnown = reason !== undefined && Object.hasOwn(keyChanges, reason)
  return isKnown ? `${announcement} ${keyChanges[reason as KeyChange]}` : announcement
}

export function formatListWithAnd(names: readonly string[]): string {
  return new Intl.ListFormat(locale.value, { type: 'conjunction' }).format(names)
}
