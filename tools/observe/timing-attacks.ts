/**
 * Timing attacks that guess who writes to whom. They rest on one idea: a user who is active whenever another user
 * receives a message is probably its sender. All functions are pure.
 */

import { type NamePair, sortedNamePair } from './link-names.js'
import type { NodeObservations, UserEvent } from './observations.js'

export interface AttackScore {
  /** The number of true contact pairs, which is also the number of guesses allowed. */
  readonly pairs: number
  /** The number of correct guesses. `wrong` counts the others. */
  readonly right: number
  readonly wrong: number
  /** The expected number of correct guesses if they were made at random. */
  readonly chance: number
}

/**
 * The time window around an event in which other events are correlated with it. With `fadeMs`, their weight decays
 * exponentially with distance.
 */
export interface CorrelationWindow {
  readonly beforeMs: number
  readonly afterMs: number
  readonly fadeMs?: number
}

/** A timing attack: one way to guess contacts. */
export interface TimingAttack {
  readonly name: string
  /** Selects the trigger events: actions of a user, or deliveries to one. */
  readonly triggers: (seen: TimingData) => readonly UserEvent[]
  /** Selects the events of other users to correlate with the triggers. Defaults to envelopes. */
  readonly beside?: (seen: TimingData) => readonly UserEvent[]
  readonly window: CorrelationWindow
  /**
   * Limits the attack to this period after the first trigger, for attacks that would identify every pair given all the
   * data.
   */
  readonly forMs?: number
}

/** The timing data of one node or of a coalition. */
export type TimingData = Omit<NodeObservations, 'facts' | 'requests' | 'draws' | 'ballots'>

const second = 1_000
const minute = 60 * second
const envelopesOf = (seen: TimingData) => [...seen.letters.values()]
const uploadsOf = (seen: TimingData) => seen.files

export const shortObservationAttack = 'letters at one moment, in 15 min'
export const wideWindowAttack = 'letters within 20 min'

/** All timing attacks. Their windows assume an attacker who knows the client and how long it delays envelopes. */
export const timingAttacks: readonly TimingAttack[] = [
  {
    name: 'letters beside copies',
    triggers: ({ copies }) => copies,
    window: { beforeMs: 2 * second, afterMs: 2 * second },
  },
  {
    name: 'letters after logins',
    triggers: ({ logins }) => logins,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    name: 'questions after logins',
    triggers: ({ logins }) => logins,
    beside: ({ questions }) => questions,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    name: 'letters after reading',
    triggers: ({ readings }) => readings,
    window: { beforeMs: 0, afterMs: 5 * second },
  },
  {
    name: 'letters after questions',
    triggers: ({ questions }) => questions,
    window: { beforeMs: 0, afterMs: 5 * second },
  },
  {
    name: 'letters at one moment',
    triggers: envelopesOf,
    window: { beforeMs: second, afterMs: second },
  },
  {
    name: shortObservationAttack,
    triggers: envelopesOf,
    window: { beforeMs: second, afterMs: second },
    forMs: 15 * minute,
  },
  {
    name: 'letters within 10 s',
    triggers: envelopesOf,
    window: { beforeMs: 10 * second, afterMs: 10 * second },
  },
  {
    name: wideWindowAttack,
    triggers: envelopesOf,
    window: { beforeMs: 20 * minute, afterMs: 20 * minute, fadeMs: 10 * minute },
  },
  {
    name: 'files left after logins',
    triggers: ({ logins }) => logins,
    beside: uploadsOf,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    // A group message goes to all members, while its file goes to a home node of one member.
    name: 'letters beside files',
    triggers: uploadsOf,
    window: { beforeMs: 10 * second, afterMs: 10 * second },
  },
  {
    // Recipients download a picture within a minute. They are other members of a group, or other devices of the sender.
    name: 'letters before files are taken',
    triggers: ({ takes }) => takes,
    window: { beforeMs: minute, afterMs: 0 },
  },
]

/**
 * Merges the timing data of several nodes. An envelope counts once, at its earliest time, however many nodes saw it.
 */
export function mergeTimingData(all: readonly TimingData[]): TimingData {
  const letters = new Map<string, UserEvent>()
  for (const seen of all) {
    for (const [id, envelope] of seen.letters) {
      const known = letters.get(id)
      if (known === undefined || envelope.atMs < known.atMs) letters.set(id, envelope)
    }
  }
  return {
    letters,
    copies: all.flatMap(({ copies }) => copies),
    logins: all.flatMap(({ logins }) => logins),
    readings: all.flatMap(({ readings }) => readings),
    questions: all.flatMap(({ questions }) => questions),
    files: all.flatMap(({ files }) => files),
    takes: all.flatMap(({ takes }) => takes),
  }
}

/**
 * Runs an attack and scores its guesses.
 * @param names All usernames, which are public.
 * @param truth The true contact pairs, used only for scoring.
 */
export function runTimingAttack(
  { triggers, beside = envelopesOf, window, forMs = Number.POSITIVE_INFINITY }: TimingAttack,
  seen: TimingData,
  names: readonly string[],
  truth: ReadonlySet<NamePair>,
): AttackScore {
  const triggerEvents = sortByTime(triggers(seen))
  const untilMs = (triggerEvents[0]?.atMs ?? 0) + forMs
  const early = (all: readonly UserEvent[]) => all.filter(({ atMs }) => atMs <= untilMs)
  const scores = scorePairsByTiming(
    mergeRepeatedEvents(early(triggerEvents)),
    early(sortByTime(beside(seen))),
    window,
  )
  const known = new Set(names)
  const pairs = truth.size
  const best = [...scores]
    .filter(([pair, score]) => score > 0 && pair.split(' ').every((name) => known.has(name)))
    .sort(([, a], [, b]) => b - a)
    .slice(0, pairs)
  const right = best.filter(([pair]) => truth.has(pair)).length
  const possible = (names.length * (names.length - 1)) / 2
  return { pairs, right, wrong: best.length - right, chance: pairs ** 2 / possible }
}

function sortByTime(all: readonly UserEvent[]): UserEvent[] {
  return [...all].sort((a, b) => a.atMs - b.atMs)
}

/**
 * Events of one user that are at most this far apart count as one, since one action causes several requests to several
 * nodes.
 */
const mergeWindowMs = second

function mergeRepeatedEvents(all: readonly UserEvent[]): UserEvent[] {
  const lastMs = new Map<string, number>()
  return sortByTime(all).filter(({ atMs, name }) => {
    const isNew = atMs - (lastMs.get(name) ?? Number.NEGATIVE_INFINITY) > mergeWindowMs
    lastMs.set(name, atMs)
    return isNew
  })
}

/**
 * Scores each pair of users. Each trigger distributes one point among the recipients of the envelopes in its window, so
 * the fewer there are, the more each gets. The points that a recipient would get by chance, given its share of all
 * envelopes, are subtracted.
 */
function scorePairsByTiming(
  triggers: readonly UserEvent[],
  letters: readonly UserEvent[],
  { beforeMs, afterMs, fadeMs = Number.POSITIVE_INFINITY }: CorrelationWindow,
): ReadonlyMap<NamePair, number> {
  const scores = new Map<NamePair, number>()
  const add = (a: string, b: string, points: number) => {
    const pair = sortedNamePair(a, b)
    scores.set(pair, (scores.get(pair) ?? 0) + points)
  }
  const shares = envelopeShareByRecipient(letters)
  const points = new Map<string, number>()
  let first = 0
  for (const { atMs, name } of triggers) {
    while ((letters[first]?.atMs ?? atMs) < atMs - beforeMs) first++
    const weights = new Map<string, number>()
    for (let i = first; i < letters.length; i++) {
      const envelope = letters[i] as UserEvent
      if (envelope.atMs > atMs + afterMs) break
      if (envelope.name === name) continue
      const weight = Math.exp(-Math.abs(envelope.atMs - atMs) / fadeMs)
      weights.set(envelope.name, (weights.get(envelope.name) ?? 0) + weight)
    }
    const all = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
    if (all === 0) continue
    points.set(name, (points.get(name) ?? 0) + 1)
    for (const [other, weight] of weights) add(name, other, weight / all)
  }
  for (const [name, given] of points) {
    const rest = 1 - (shares.get(name) ?? 0)
    for (const [other, share] of shares) {
      if (other !== name && rest > 0) add(name, other, (-given * share) / rest)
    }
  }
  return scores
}

function envelopeShareByRecipient(letters: readonly UserEvent[]): ReadonlyMap<string, number> {
  const shares = new Map<string, number>()
  for (const { name } of letters) shares.set(name, (shares.get(name) ?? 0) + 1 / letters.length)
  return shares
}
