/** Two weeks of ordinary life, as `npm run year` plays them. */
import t from 'tap'
import { year } from './year-program.js'

t.test('days in which much happens', async (t) => {
  const { status, said } = await year('--days 15 --seed 11 --often 3 --people 4 --texts 5')
  t.match(said, /^faults +0$/m)
  t.match(said, /^seed +11$/m)
  t.match(said, /^files +[1-9]\d* sent, [1-9]\d* times fetched/m)
  t.equal(status, 0, said)
})
