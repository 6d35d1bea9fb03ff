/** A short run of `npm run year` that is judged by the six promises, with a client of 0.3.0 among the others. */
import t from 'tap'
import { installRelease } from '../../tools/release/installed-release.js'
import { year } from './year-program.js'

t.test('three ordinary days keep the six promises', async (t) => {
  const events = ['group', 'title', 'device', 'visits', 'both-devices', 'reading', 'mark']
  const { status, said } = await year(
    `--days 3 --seed 3 --often 15 --people 4 --texts 4 --no-buffer --only ${events.join(' ')}`,
    '--released',
    await installRelease('cc07c4f'),
  )
  for (const event of ['group', 'device', 'visits'])
    t.match(said, new RegExp(`^happened .*${event} [1-9]`, 'm'))
  t.match(said, /^promises +strict; [1-9]\d* arrivals in mailboxes; 0 messages and 0 receipts/m)
  t.match(said, /^ +[1-9]\d* {2}0\.3\.0: /m)
  t.equal(status, 0, said)
})
