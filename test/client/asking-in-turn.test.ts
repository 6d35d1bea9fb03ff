/**
 * Tests how `askInTurn` queries nodes one after another without waiting too long for a slow one: when each is asked,
 * and when its answer is yielded.
 */
import t from 'tap'
import { askInTurn } from '../../client/core/requests/ask-in-turn.js'
import { virtualClock } from '../messaging/conversations/virtual-clock.js'

const doubtMs = 4_000

interface Case {
  readonly what: string
  /** The delay after which each node answers. A negative value means that the node fails after that delay. */
  readonly answersMs: readonly number[]
  readonly width?: number
  /** The time at which each node was asked. */
  readonly askedMs: readonly number[]
  /** The nodes whose results were yielded, in order and with their times. */
  readonly given: readonly (readonly [index: number, atMs: number])[]
}

const cases: readonly Case[] = [
  {
    what: 'each is asked when somebody wants more',
    answersMs: [10, 10, 10],
    askedMs: [0, 10, 20],
    given: [
      [0, 10],
      [1, 20],
      [2, 30],
    ],
  },
  {
    what: 'beside a silent one the next is asked, and its late answer counts',
    answersMs: [9_000, 6_000],
    askedMs: [0, 4_000],
    given: [
      [0, 9_000],
      [1, 10_000],
    ],
  },
  {
    what: 'a failure is given out at once, and the next is asked',
    answersMs: [-5, 10],
    askedMs: [0, 5],
    given: [
      [0, 5],
      [1, 15],
    ],
  },
  {
    what: 'once one is silent, the others need not be waited for twice',
    answersMs: [60_000, -100, 100],
    askedMs: [0, 4_000, 4_100],
    given: [
      [1, 4_100],
      [2, 4_200],
      [0, 60_000],
    ],
  },
  {
    what: 'several at once: a dead one delays nobody',
    answersMs: [20, 60_000, 20, 20],
    width: 3,
    askedMs: [0, 0, 0, 20],
    given: [
      [0, 20],
      [2, 20],
      [3, 40],
      [1, 60_000],
    ],
  },
]

for (const { what, answersMs, width, askedMs, given } of cases) {
  t.test(what, async (t) => {
    const clock = virtualClock()
    const startedMs = clock.elapsedMs()
    const nowMs = () => clock.elapsedMs() - startedMs
    const asked: number[] = []
    const told: [number, number][] = []
    const answers = askInTurn([...answersMs.keys()], {
      clock,
      doubtMs: () => doubtMs,
      ...(width !== undefined && { width }),
      async ask(index) {
        asked[index] = nowMs()
        const answerMs = answersMs[index] ?? 0
        await clock.sleep(Math.abs(answerMs))
        if (answerMs < 0) throw new Error('No.')
      },
    })
    const taken = (async () => {
      for await (const { asked: index } of answers) told.push([index, nowMs()])
    })()
    await clock.pass(120_000)
    await taken
    t.strictSame(asked, askedMs)
    t.strictSame(told, given)
  })
}

t.test('handles an empty list, and a consumer that stops early', async (t) => {
  const clock = virtualClock()
  const parts = { clock, doubtMs: () => doubtMs, ask: async (one: number) => one * 2 }
  for await (const _ of askInTurn([], parts)) t.fail('nobody was asked')
  for await (const { answer } of askInTurn([1, 2], parts)) {
    t.equal(await answer, 2)
    break
  }
})
