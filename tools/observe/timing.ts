/**
 * Timing attacks that guess who writes to whom. They rest on one idea: a user who is active whenever another user
 * receives a message is probably its sender. All functions are pure.
 */
import type { Seen, Sighting } from './facts.js'
import { type Pair, pairOf } from './joins.js'

export interface Guess {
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
export interface Window {
  readonly beforeMs: number
  readonly afterMs: number
  readonly fadeMs?: number
}

/** A timing attack: one way to guess contacts. */
export interface Play {
  readonly name: string
  /** Selects the trigger events: actions of a user, or deliveries to one. */
  readonly deeds: (seen: TimesSeen) => readonly Sighting[]
  /** Selects the events of other users to correlate with the triggers. Defaults to envelopes. */
  readonly beside?: (seen: TimesSeen) => readonly Sighting[]
  readonly window: Window
  /**
   * Limits the attack to this period after the first trigger, for attacks that would identify every pair given all the
   * data.
   */
  readonly forMs?: number
}

/** The timing data of one node or of a coalition. */
export type TimesSeen = Omit<Seen, 'facts' | 'requests' | 'draws' | 'ballots'>

const second = 1_000
const minute = 60 * second
const letters = (seen: TimesSeen) => [...seen.letters.values()]
const files = (seen: TimesSeen) => seen.files

export const soonPlay = 'letters at one moment, in 15 min'
export const slowPlay = 'letters within 20 min'

/** All timing attacks. Their windows assume an attacker who knows the client and how long it delays envelopes. */
export const plays: readonly Play[] = [
  {
    name: 'letters beside copies',
    deeds: ({ copies }) => copies,
    window: { beforeMs: 2 * second, afterMs: 2 * second },
  },
  {
    name: 'letters after logins',
    deeds: ({ logins }) => logins,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    name: 'questions after logins',
    deeds: ({ logins }) => logins,
    beside: ({ questions }) => questions,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    name: 'letters after reading',
    deeds: ({ readings }) => readings,
    window: { beforeMs: 0, afterMs: 5 * second },
  },
  {
    name: 'letters after questions',
    deeds: ({ questions }) => questions,
    window: { beforeMs: 0, afterMs: 5 * second },
  },
  {
    name: 'letters at one moment',
    deeds: letters,
    window: { beforeMs: second, afterMs: second },
  },
  {
    name: soonPlay,
    deeds: letters,
    window: { beforeMs: second, afterMs: second },
    forMs: 15 * minute,
  },
  {
    name: 'letters within 10 s',
    deeds: letters,
    window: { beforeMs: 10 * second, afterMs: 10 * second },
  },
  {
    name: slowPlay,
    deeds: letters,
    window: { beforeMs: 20 * minute, afterMs: 20 * minute, fadeMs: 10 * minute },
  },
  {
    name: 'files left after logins',
    deeds: ({ logins }) => logins,
    beside: files,
    window: { beforeMs: 0, afterMs: 15 * second },
  },
  {
    // A group message goes to all members, while its file goes to a home node of one member.
    name: 'letters beside files',
    deeds: files,
    window: { beforeMs: 10 * second, afterMs: 10 * second },
  },
  {
    // Recipients download a picture within a minute. They are other members of a group, or other devices of the sender.
    name: 'letters before files are taken',
    deeds: ({ takes }) => takes,
    window: { beforeMs: minute, afterMs: 0 },
  },
]

/**
 * Merges the timing data of several nodes. An envelope counts once, at its earliest time, however many nodes saw it.
 */
export function together(all: readonly TimesSeen[]): TimesSeen {
  const letters = new Map<string, Sighting>()
  for (const seen of all) {
    for (const [id, letter] of seen.letters) {
      const known = letters.get(id)
      if (known === undefined || letter.atMs < known.atMs) letters.set(id, letter)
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
export function guess(
  { deeds, beside = letters, window, forMs = Number.POSITIVE_INFINITY }: Play,
  seen: TimesSeen,
  names: readonly string[],
  truth: ReadonlySet<Pair>,
): Guess {
  const done = inOrder(deeds(seen))
  const untilMs = (done[0]?.atMs ?? 0) + forMs
  const early = (all: readonly Sighting[]) => all.filter(({ atMs }) => atMs <= untilMs)
  const scores = scoresOf(oncePer(early(done)), early(inOrder(beside(seen))), window)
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

function inOrder(all: readonly Sighting[]): Sighting[] {
  return [...all].sort((a, b) => a.atMs - b.atMs)
}

/**
 * Events of one user that are at most this far apart count as one, since one action causes several requests to several
 * nodes.
 */
const onceMs = second

function oncePer(all: readonly Sighting[]): Sighting[] {
  const lastMs = new Map<string, number>()
  return inOrder(all).filter(({ atMs, name }) => {
    const isNew = atMs - (lastMs.get(name) ?? Number.NEGATIVE_INFINITY) > onceMs
    lastMs.set(name, atMs)
    return isNew
  })
}

/**
 * Scores each pair of users. Each trigger distributes one point among the recipients of the envelopes in its window, so
 * the fewer there are, the more each gets. The points that a recipient would get by chance, given its share of all
 * envelopes, are subtracted.
 */
function scoresOf(
  deeds: readonly Sighting[],
  letters: readonly Sighting[],
  { beforeMs, afterMs, fadeMs = Number.POSITIVE_INFINITY }: Window,
): ReadonlyMap<Pair, number> {
  const scores = new Map<Pair, number>()
  const add = (a: string, b: string, points: number) => {
    const pair = pairOf(a, b)
    scores.set(pair, (scores.get(pair) ?? 0) + points)
  }
  const shares = sharesOf(letters)
  const points = new Map<string, number>()
  let first = 0
  for (const { atMs, name } of deeds) {
    while ((letters[first]?.atMs ?? atMs) < atMs - beforeMs) first++
    const weights = new Map<string, number>()
    for (let i = first; i < letters.length; i++) {
      const letter = letters[i] as Sighting
      if (letter.atMs > atMs + afterMs) break
      if (letter.name === name) continue
      const weight = Math.exp(-Math.abs(letter.atMs - atMs) / fadeMs)
      weights.set(letter.name, (weights.get(letter.name) ?? 0) + weight)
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

function sharesOf(letters: readonly Sighting[]): ReadonlyMap<string, number> {
  const shares = new Map<string, number>()
  for (const { name } of letters) shares.set(name, (shares.get(name) ?? 0) + 1 / letters.length)
  return shares
}
