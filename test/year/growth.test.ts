/** Tests that the year simulation detects rows and work that grow without a reason. */

import t from 'tap'
import { describeExcessRows, findWorkGrowth } from '../../tools/year/growth.js'

t.test('detects unnecessary growth of rows, timers and work', (t) => {
  const rows = { conversations: 5, states: 20, outbox: 20, history: 90_000 }
  t.equal(describeExcessRows(rows), undefined)
  t.equal(
    describeExcessRows({ ...rows, outbox: 21, states: 21 }),
    '21 rows in outbox, 21 rows in states',
  )
  t.equal(describeExcessRows({ ...rows, outbox: 26 }, 1), undefined, 'a text is on its way')
  t.equal(describeExcessRows({ doubts: 21, homes: 9 }), '21 rows in doubts, 9 rows in homes')
  const quiet = { timers: 100, steps: 10, rows: 50 }
  const busy = { timers: 350, steps: 100, rows: 2_000 }
  const days = Array.from({ length: 60 }, (_, day) => (day < 50 ? quiet : busy))
  t.strictSame(
    [...findWorkGrowth(days)],
    [
      ['timers of a device on a day', 3.5],
      ['rows for each transaction', 4],
    ],
  )
  t.equal(findWorkGrowth(days.slice(0, 51)).size, 0)
  const repair = { ...quiet, rows: 5_000 }
  t.equal(findWorkGrowth([...days.slice(0, 50), repair]).size, 0, 'one costly day is no growth')
  t.equal(
    findWorkGrowth(days.with(15, repair)).get('rows for each transaction'),
    4,
    'and hides none',
  )
  const yearEndingWith = (count: number) => [
    ...Array(365 - count).fill(quiet),
    ...Array(count).fill(repair),
  ]
  t.equal(findWorkGrowth(yearEndingWith(7)).size, 0, 'nor is a costly week in a year')
  t.equal(findWorkGrowth(yearEndingWith(16)).size, 1, 'but most of a month is')
  t.equal(findWorkGrowth([quiet, busy]).size, 0, 'too short to say')
  t.end()
})
