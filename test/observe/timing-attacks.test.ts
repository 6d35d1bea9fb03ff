/** Tests the timing attacks. The observer must find real correlations, and none where there are none. */
import t from 'tap'
import { attacksOverLimit, combinations } from '../../tools/observe/coalitions.js'
import { factOfRow } from '../../tools/observe/disk.js'
import { inferContactPairs, sortedNamePair } from '../../tools/observe/link-names.js'
import type { UserEvent } from '../../tools/observe/observations.js'
import {
  mergeTimingData,
  runTimingAttack,
  type TimingAttack,
  type TimingData,
  timingAttacks,
} from '../../tools/observe/timing-attacks.js'
import { createSeededRandomInt } from '../../tools/soak/plan.js'
import { matches } from '../support/matches.js'

const names = Array.from({ length: 12 }, (_, i) => `user-${i + 1}`)
/** Six pairs of users who have no other contacts. */
const truth = new Set(
  [0, 2, 4, 6, 8, 10].map((i) => sortedNamePair(names[i] ?? '', names[i + 1] ?? '')),
)
const hourMs = 3_600_000

function friendOf(name: string): string {
  const i = names.indexOf(name)
  return names[i % 2 === 0 ? i + 1 : i - 1] ?? ''
}

const nothing = { copies: [], logins: [], readings: [], questions: [], files: [], takes: [] }
const kinds = ['copies', 'logins', 'readings', 'questions', 'files', 'takes'] as const

/**
 * Simulates hours of observations.
 * @param beside Returns what a node observes of each sender around the time of an envelope.
 */
function hours(
  beside: (writer: string, atMs: number, draw: (below: number) => number) => Partial<TimingData>,
): TimingData {
  const draw = createSeededRandomInt('hours')
  const letters = new Map<string, UserEvent>()
  const seen = {
    copies: [] as UserEvent[],
    logins: [] as UserEvent[],
    readings: [] as UserEvent[],
    questions: [] as UserEvent[],
    files: [] as UserEvent[],
    takes: [] as UserEvent[],
  }
  for (const writer of names) {
    for (let text = 0; text < 40; text++) {
      const atMs = draw(8 * hourMs)
      letters.set(`${writer} ${text}`, { atMs, name: friendOf(writer) })
      const more = beside(writer, atMs, draw)
      for (const [id, letter] of more.letters ?? []) letters.set(`${writer} ${text} ${id}`, letter)
      for (const kind of kinds) {
        seen[kind].push(...(more[kind] ?? []))
      }
    }
  }
  return { letters, ...seen }
}

const playOf = (name: string): TimingAttack => {
  const play = timingAttacks.find((one) => one.name === name)
  if (play === undefined) throw new Error(`Nobody plays ${name}.`)
  return play
}

const shown: [play: string, (writer: string, atMs: number) => Partial<TimingData>][] = [
  ['letters beside copies', (name, atMs) => ({ copies: [{ atMs: atMs + 300, name }] })],
  ['letters after logins', (name, atMs) => ({ logins: [{ atMs: atMs - 4_000, name }] })],
  [
    'questions after logins',
    (name, atMs) => ({
      logins: [{ atMs: atMs - 60_000, name }],
      questions: [{ atMs: atMs - 59_000, name: friendOf(name) }],
    }),
  ],
  ['letters after reading', (name, atMs) => ({ readings: [{ atMs: atMs - 2_000, name }] })],
  ['letters after questions', (name, atMs) => ({ questions: [{ atMs: atMs - 2_000, name }] })],
  [
    'letters at one moment',
    (name, atMs) => ({ letters: new Map([['copy', { atMs: atMs + 500, name }]]) }),
  ],
  [
    'letters at one moment, in 15 min',
    (name, atMs) => ({
      letters: new Map(
        [500, 600, 700].map((laterMs) => [`copy ${laterMs}`, { atMs: atMs + laterMs, name }]),
      ),
    }),
  ],
  [
    'letters within 10 s',
    (name, atMs) => ({ letters: new Map([['copy', { atMs: atMs + 8_000, name }]]) }),
  ],
  [
    'letters within 20 min',
    (name, atMs) => ({ letters: new Map([['copy', { atMs: atMs + 60_000, name }]]) }),
  ],
  [
    'files left after logins',
    (name, atMs) => ({
      logins: [{ atMs: atMs - 60_000, name }],
      files: [{ atMs: atMs - 55_000, name: friendOf(name) }],
    }),
  ],
  ['letters beside files', (name, atMs) => ({ files: [{ atMs: atMs + 8_000, name }] })],
  ['letters before files are taken', (name, atMs) => ({ takes: [{ atMs: atMs + 40_000, name }] })],
]

t.test('each attack identifies the users who show the pattern that it looks for', async (t) => {
  t.strictSame(shown.map(([name]) => name).sort(), timingAttacks.map(({ name }) => name).sort())
  for (const [name, beside] of shown) {
    const { right, wrong, pairs, chance } = runTimingAttack(
      playOf(name),
      hours(beside),
      names,
      truth,
    )
    t.equal(pairs, 6)
    t.equal(chance, 36 / 66)
    t.ok(right >= 5, `${name}: ${right} right, ${wrong} wrong`)
  }
})

t.test('users without a timing pattern are not identified', async (t) => {
  const seen = hours((name, _atMs, draw) => {
    const any = [{ atMs: draw(8 * hourMs), name }]
    return Object.fromEntries(kinds.map((kind) => [kind, any]))
  })
  for (const play of timingAttacks) {
    const { right } = runTimingAttack(play, seen, names, truth)
    t.ok(right <= 3, `${play.name}: ${right} right`)
  }
})

t.test('the limit is exceeded by real leaks, but not by chance guesses', (t) => {
  const found = (habit: 'devices' | 'groups', play: string, right: number) => {
    const pairs = habit === 'groups' ? 30 : 20
    const three = { pairs, right, wrong: pairs - right, chance: 2 }
    return attacksOverLimit({ habit, plays: [{ play, one: three, three }] }).length > 0
  }
  const table: readonly ['devices' | 'groups', string, number, boolean][] = [
    ['devices', 'letters beside copies', 8, false],
    ['devices', 'letters beside copies', 12, true],
    ['devices', 'letters within 20 min', 12, false],
    ['devices', 'letters within 20 min', 20, true],
    ['groups', 'letters within 10 s', 30, false],
    ['groups', 'letters at one moment, in 15 min', 19, false],
    ['groups', 'letters at one moment, in 15 min', 30, true],
  ]
  for (const [habit, play, right, isBad] of table) {
    t.equal(found(habit, play, right), isBad, `${habit}, ${play}: ${right}`)
  }
  t.end()
})

t.test('nothing is guessed without observations', async (t) => {
  const none = { ...nothing, letters: new Map() }
  for (const play of timingAttacks)
    matches(t, runTimingAttack(play, none, names, truth), { right: 0, wrong: 0 })
})

t.test(
  'colluding nodes count each envelope once, at the time the first of them saw it',
  async (t) => {
    const seen = (atMs: number): TimingData => ({
      ...nothing,
      letters: new Map([['a', { atMs, name: 'ann' }]]),
      copies: [{ atMs, name: 'ben' }],
    })
    const all = mergeTimingData([seen(20), seen(10)])
    t.strictSame([...all.letters], [['a', { atMs: 10, name: 'ann' }]])
    t.equal(all.copies.length, 2)
    t.strictSame(combinations(['a', 'b', 'c'], 2), [
      ['a', 'b'],
      ['a', 'c'],
      ['b', 'c'],
    ])
  },
)

t.test('a row on disk links the names and ids that it contains', async (t) => {
  const people = new Set(['ann', 'ben'])
  const id = new Uint8Array(16).fill(1)
  const [letter] = factOfRow([7, 'ben', id, 'stored'], people)
  t.strictSame(letter, { marks: [`message ${'01'.repeat(16)}`], asked: ['ben'] })
  t.strictSame(factOfRow([7, 'carl', id], people), [], 'of nobody here')
  const both = factOfRow(['ann', 3, 'ben'], people)
  t.strictSame(
    [...inferContactPairs(both).named],
    [sortedNamePair('ann', 'ben')],
    'two names in one row',
  )
})
