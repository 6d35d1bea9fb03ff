import t from 'tap'
import { decodeContent, encodeContent } from '../../client/messaging/content/content.js'
import type { NumberRange } from '../../client/messaging/content/content-extensions.js'
import {
  missingRanges,
  overstated,
  understated,
  withRange,
} from '../../client/messaging/streams/number-ranges.js'

const range = (first: number, last = first): NumberRange => ({ first, last, tag: last })
const numbersOf = (ranges: readonly NumberRange[]) =>
  ranges.flatMap(({ first, last }) => Array.from({ length: last - first + 1 }, (_, i) => first + i))

t.test('any three ranges give the same numbers as a set does', async (t) => {
  const numbers = numbersOf([range(1, 6)])
  const all = numbers.flatMap((first) => numbers.slice(first - 1).map((last) => range(first, last)))
  const triples = all.flatMap((a) => all.flatMap((b) => all.map((c) => [a, b, c])))
  const wrong = triples.filter((triple) => {
    const list = triple.reduce<NumberRange[]>(
      (ranges, one) => withRange(ranges, one, one.first - 1),
      [],
    )
    const set = new Set(numbersOf(triple))
    return (
      `${numbersOf(list)}` !== `${numbers.filter((n) => set.has(n))}` ||
      `${numbersOf(missingRanges(list, 2, 5))}` !== `${[2, 3, 4, 5].filter((n) => !set.has(n))}` ||
      list.some(({ last, tag }) => tag !== last || set.has(last + 1))
    )
  })
  t.strictSame(wrong, [])
})

t.test('a number whose predecessor has another tag stays apart', async (t) => {
  t.strictSame(withRange([range(1, 3)], range(4), 99), [range(1, 3), range(4)])
})

t.test('a shortened list errs in one direction', async (t) => {
  const list = [range(1), range(3), range(5)]
  t.strictSame(numbersOf(understated(list, 2)), [1, 5])
  t.strictSame(numbersOf(overstated(list, 2)), [1, 2, 3, 5])
})

t.test('a report has up to eight ascending ranges', async (t) => {
  const requestOf = (received: NumberRange[]) =>
    ({
      kind: 'gap-request',
      isKeyReused: false,
      report: { streams: [{ device: new Uint8Array(33), received, unshown: [] }] },
    }) as const
  const eight = numbersOf([range(1, 8)]).map((n) => range(2 * n))
  t.strictSame(decodeContent(encodeContent(requestOf(eight))), requestOf(eight))
  for (const ranges of [[...eight, range(20)], [range(0)], [range(3, 2)], [range(1, 3), range(3)]])
    t.throws(() => encodeContent(requestOf(ranges)), /ascending order/)
})
