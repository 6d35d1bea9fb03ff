/** Detects registered names that could be mistaken for each other, such as `anna.bell`, `anna-bell` and `annabe11`. */
import type { Contact, Conversation } from '../events.js'

/**
 * Characters that look alike in common fonts, each with its canonical replacement. Two-letter patterns come last,
 * because they match the output of the earlier replacements.
 */
const confusables: readonly (readonly [RegExp, string])[] = [
  [/[-._]/g, ''],
  [/0/g, 'o'],
  [/[1i]/g, 'l'],
  [/5/g, 's'],
  [/rn/g, 'm'],
  [/vv/g, 'w'],
  [/cl/g, 'd'],
]

/** Read access to the user's contacts and conversations. */
export interface ContactLookup {
  contacts(): readonly Contact[]
  conversation(key: string): Conversation | undefined
}

export function isLookAlike(one: string, other: string): boolean {
  if (one === other) return false
  const shapes = lookAlikeFormsOf(other)
  return lookAlikeFormsOf(one).some((shape, i) => shape === shapes[i])
}

/**
 * Returns two canonical forms of a name, with and without doubled letters. Two names look alike if they agree in the
 * first form or in the second.
 */
export function lookAlikeFormsOf(name: string): readonly [string, string] {
  return [normalizeConfusables(name), normalizeConfusables(collapseRepeatedLetters(name))]
}

/**
 * Returns the contacts that `name` could be mistaken for. Returns none once the user has written to the name or
 * accepted it.
 */
export function findLookAlikeContacts(known: ContactLookup, name: string): readonly string[] {
  const standingOf = (one: string) => known.conversation(`@${one}`)?.standing
  if (standingOf(name) === 'open') return []
  return known
    .contacts()
    .filter((one) => !one.isBlocked && standingOf(one.name) !== 'request')
    .map((one) => one.name)
    .filter((one) => isLookAlike(one, name))
    .sort()
}

function normalizeConfusables(name: string): string {
  return confusables.reduce((shape, [signs, sign]) => shape.replace(signs, sign), name)
}

/** Collapses repeated letters. Repeated digits stay, because readers do tell `bot1` from `bot11`. */
function collapseRepeatedLetters(name: string): string {
  return name.replace(/([a-z])\1+/g, '$1')
}
