/** Names that one could take for each other: `anna.bell`, `anna-bell` and `annabe11`. */
import type { Contact, Conversation } from '../events.js'

/** Signs that look alike in common fonts, and one that stands for them. Pairs come last: they are made of what stands for others. */
const twins: readonly (readonly [RegExp, string])[] = [
  [/[-._]/g, ''],
  [/0/g, 'o'],
  [/[1i]/g, 'l'],
  [/5/g, 's'],
  [/rn/g, 'm'],
  [/vv/g, 'w'],
  [/cl/g, 'd'],
]

/** Whom somebody knows. */
export interface Acquaintances {
  contacts(): readonly Contact[]
  conversation(key: string): Conversation | undefined
}

export function isLookAlike(one: string, other: string): boolean {
  if (one === other) return false
  const shapes = shapesOf(other)
  return shapesOf(one).some((shape, i) => shape === shapes[i])
}

/** Two names look alike where the first or the second of these are the same. */
export function shapesOf(name: string): readonly [string, string] {
  return [shapeOf(name), shapeOf(withoutDoubles(name))]
}

/** Contacts that one could mean instead of a name. None once we have written to the name, or accepted it. */
export function lookAlikesOf(known: Acquaintances, name: string): readonly string[] {
  const standingOf = (one: string) => known.conversation(`@${one}`)?.standing
  if (standingOf(name) === 'open') return []
  return known
    .contacts()
    .filter((one) => !one.isBlocked && standingOf(one.name) !== 'request')
    .map((one) => one.name)
    .filter((one) => isLookAlike(one, name))
    .sort()
}

function shapeOf(name: string): string {
  return twins.reduce((shape, [signs, sign]) => shape.replace(signs, sign), name)
}

/** Digits count: `bot1` and `bot11` are told apart. */
function withoutDoubles(name: string): string {
  return name.replace(/([a-z])\1+/g, '$1')
}
