/**
 * A simulated user of the soak test sends its planned messages on the chat page, receives others, and reports both
 * accurately.
 */
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { BrowserUser } from '../../tools/soak/browser-user.js'
import type { PlannedMessage } from '../../tools/soak/plan.js'
import { startCluster } from '../../tools/testing/index.js'
import { skip } from '../support/chromium.js'

const texts: readonly PlannedMessage[] = [
  { to: 'bob', kind: 'pair', text: '0 by user-1: la la' },
  // The page collapses a message this long.
  { to: 'bob', kind: 'pair', text: '1 by user-1:'.padEnd(3_000, ' la') },
  { to: 'group-1', kind: 'group', text: '2 by user-1: la' },
]
const group = { title: 'group-1', members: ['bob', 'user-1'] }
const patienceMs = 240_000

t.test('a simulated user on the page sends, receives and reports messages', { skip }, async (t) => {
  const cluster = await startCluster()
  t.teardown(() => cluster.close())
  const { invite, mixnet } = cluster
  // The page shows a message as delivered only after its receipt.
  const bob = await cluster.open({ receiptDelayMs: 0 })
  await bob.register('bob')
  const site = await serveSite(loadSiteFiles({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const user = { name: 'user-1', homes: [0], texts }
  const resident = await BrowserUser.open({ user, folder: t.testdir() }, site.url)
  t.teardown(() => resident.close())
  const { key } = await bob.groups.create(group.title, ['user-1'])
  await bob.groups.send(key, '3 by bob: la')
  await until(resident, 'She is not in the group', () => resident.seesAllGroupMembers(group))
  resident.startSending()
  await bob.send('user-1', '4 by bob: la')
  await until(resident, 'Some texts have not arrived', () => {
    return resident.delivered === texts.length && resident.received === 2
  })
  const { sent, received } = await resident.report()
  const delivered = texts.map(({ text }) => ({ text, state: 'delivered' }))
  const byText = (a: { text: string }, b: { text: string }) => a.text.localeCompare(b.text)
  t.strictSame([...sent].sort(byText), delivered.sort(byText))
  t.strictSame([...received].sort(), ['3 by bob: la', '4 by bob: la'])
  t.strictSame(resident.warnings, [])
})

/**
 * Polls until the condition holds.
 * @throws Error On timeout, with everything that the user's page shows.
 */
async function until(resident: BrowserUser, what: string, isSo: () => boolean): Promise<void> {
  const endMs = Date.now() + patienceMs
  while (!isSo()) {
    if (Date.now() > endMs) {
      const shown = JSON.stringify({ ...(await resident.report()), warnings: resident.warnings })
      throw new Error(`${what} after ${patienceMs / 1_000} s. The page shows: ${shown}`)
    }
    await pause(100)
  }
}
