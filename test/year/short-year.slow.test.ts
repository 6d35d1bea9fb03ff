/** Short runs of `npm run year`: two weeks of ordinary life, and some days of attacks. */
import t from 'tap'
import { year } from './year-program.js'

const attacks = ['thief', 'former-member', 'hostile-member', 'blocked-stranger']

t.test('two eventful weeks produce no faults', async (t) => {
  // Message floods would take most of the time, and the scenario tests cover them.
  const without = ['bot', 'full-mailbox', 'stranger', 'busy-group', ...attacks].join(' ')
  const { status, said } = await year(
    `--days 15 --seed 11 --often 3 --people 4 --texts 5 --without ${without}`,
  )
  t.match(said, /^faults +0$/m)
  t.match(said, /^seed +11$/m)
  t.match(said, /^files +[1-9]\d* sent, [1-9]\d* times fetched/m)
  t.equal(status, 0, said)
})

t.test('four days of attacks produce no faults', async (t) => {
  const only = ['group', ...attacks].join(' ')
  const { status, said } = await year(
    `--days 4 --seed 1 --often 30 --people 4 --texts 3 --only ${only}`,
  )
  for (const attack of attacks) t.match(said, new RegExp(`^happened .*${attack} [1-9]`, 'm'))
  t.match(said, /^faults +0$/m)
  t.equal(status, 0, said)
})
