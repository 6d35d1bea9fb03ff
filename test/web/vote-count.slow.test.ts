/** A secret vote that is over, counted on the page: all clocks jump over its last day. */
import { chromium } from 'playwright-core'
import t from 'tap'
import { openRookery } from '../../client/library/index.js'
import { serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { Cluster } from '../../tools/cluster/cluster.js'
import { provokeMixnetFault } from '../../tools/cluster/mixnet-faults.js'
import { setClock } from '../../tools/cluster/node-asks.js'
import { browserOptions, skip } from '../support/chromium.js'
import { ChatUser } from './chat-user.js'

const dayMs = 86_400_000

t.test('everybody can count a vote on the page', { skip }, async (t) => {
  const cluster = await Cluster.open({
    directory: t.testdir(),
    wishes: { members: 1 },
    founding: { admissionBits: 1 },
    meanDelayMs: 0,
    signal: new AbortController().signal,
    onEvent: () => {},
  })
  t.teardown(() => cluster.close())
  await cluster.startAll()
  const { invite = '' } = cluster
  const mixnet = { kind: 'local', apiUrl: cluster.apiUrls, averageHopDelayMs: 0 } as const
  const site = await serveSite(readSite({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const browser = await chromium.launch(browserOptions())
  t.teardown(() => browser.close())
  const bob = await ChatUser.open(browser, site.url)
  await bob.register('bob')

  const carol = await openRookery({ memory: true, invite, mixnet, timeoutMs: 240_000 })
  t.teardown(() => carol.close())
  await carol.register('carol')
  const wishes = { ageDays: 0, lastDayMs: Date.now() + dayMs }
  const question = 'Shall we buy a cargo bike?'
  const { link } = await carol.polls.create(question, ['Yes', 'No'], wishes)
  const { own } = await carol.polls.vote(link, 0, { isNow: true })
  t.equal(own.state, 'cast')
  await carol.send('bob', link)
  await bob.page.getByRole('link', { name: /^carol.*Secret vote/ }).waitFor()
  await bob.open('carol')
  await bob.button('Accept')
  await bob.see('Tap a choice to vote. No one will learn which.')

  // Mixes keep their keys: clients would go on with the old ones.
  await provokeMixnetFault(cluster.mixnet.countersUrl, { fault: 'keep-epochs' })
  for (const { name } of cluster.nodes) await setClock(cluster.paths.node(name), 3 * dayMs)
  await bob.page.evaluate((aheadMs) => {
    const { now } = Date
    Date.now = () => now() + aheadMs
  }, 3 * dayMs)
  // Whoever looks at it again sees that it has ended.
  await bob.page.goBack()
  await bob.open('carol')
  await bob.button('Count the votes')
  await bob.see('You did not vote.')
  await bob.see(/^Counted with 1 of 1 node\./)
  const result = bob.page.locator('.poll')
  t.match(await result.innerText(), /Yes\s+1\s+1 vote\s+No\s+0\s+0 votes/)
  t.strictSame(bob.faults, [], 'the page had no error')
})
