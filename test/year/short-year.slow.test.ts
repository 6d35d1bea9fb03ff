/** Some days of ordinary life, and short stories, as `npm run year` plays them, in a process of their own: its clock is not ours. */
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import t from 'tap'

const program = fileURLToPath(new URL('../../tools/year/main.js', import.meta.url))

function year(options: string) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...options.split(' ')], {
    encoding: 'utf8',
  })
  return { status, said: `${stderr}${stdout}` }
}

t.test('days in which much happens', async (t) => {
  const { status, said } = year('--days 15 --seed 11 --often 3 --people 4 --texts 5')
  t.match(said, /^faults +0$/m)
  t.match(said, /^seed +11$/m)
  t.match(said, /^files +[1-9]\d* sent, [1-9]\d* times fetched/m)
  t.equal(status, 0, said)
})

/** Each on both stores. */
const stories = [
  ...['fork', 'sender-away', 'node-away', 'newcomer', 'stale', 'order-gone', 'missed-change'],
  ...['held', 'two-devices', 'blocked', 'new-device', 'left'],
]
for (const scenario of stories) {
  t.test(`a short story: ${scenario}`, async (t) => {
    const { status, said } = year(`--scenario ${scenario}`)
    for (const store of ['sqlite', 'page']) {
      t.match(said, new RegExp(`^${scenario} holds on ${store}$`, 'm'))
    }
    t.equal(status, 0, said)
  })
}
