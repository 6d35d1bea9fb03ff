import type { Test } from 'tap'
import { openRookery } from '../../../client/library/index.js'
import { serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import { injectMixnetFault } from '../../../tools/cluster/mixnet-faults.js'
import { setClockOffset } from '../../../tools/cluster/operator-requests.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

const dayMs = 86_400_000

export async function voteCount(t: Test, { cluster, invite, browser }: Stage): Promise<void> {
  // These clients ask the node itself for the mixnet's topology.
  const mixnet = { kind: 'local', apiUrl: cluster.apiUrls, averageHopDelayMs: 0 } as const
  const site = await serveSite(loadSiteFiles({ invite, mixnet }), { port: 0 })
  t.teardown(() => site.close())
  const walt = await ChatUser.open(browser, site.url)
  await walt.register('walt')

  const nora = await openRookery({ memory: true, invite, mixnet, timeoutMs: 240_000 })
  t.teardown(() => nora.close())
  await nora.register('nora')
  const wishes = { ageDays: 0, lastDayMs: Date.now() + dayMs }
  const question = 'Shall we buy a cargo bike?'
  const { link } = await nora.polls.create(question, ['Yes', 'No'], wishes)
  const { own } = await nora.polls.vote(link, 0, { isNow: true })
  t.equal(own.state, 'cast')
  await nora.send('walt', link)
  await walt.page.getByRole('link', { name: /^nora.*Secret vote/ }).waitFor()
  await walt.open('nora')
  await walt.button('Accept')
  await walt.see('Tap a choice to vote. No one will learn which.')

  // Stop the mixes from rotating their keys when the clock jumps, because the clients would keep using the old ones.
  await injectMixnetFault(cluster.mixnet.countersUrl, { fault: 'keep-epochs' })
  for (const { name } of cluster.nodes) await setClockOffset(cluster.paths.node(name), 3 * dayMs)
  await walt.page.evaluate((aheadMs) => {
    const { now } = Date
    Date.now = () => now() + aheadMs
  }, 3 * dayMs)
  // Reopening the chat shows that the vote has ended.
  await walt.page.goBack()
  await walt.open('nora')
  await walt.button('Count the votes')
  await walt.see('You did not vote.')
  await walt.see(/^Counted with 1 of 1 node\./)
  const result = walt.page.locator('.poll')
  t.match(await result.innerText(), /Yes\s+1\s+1 vote\s+No\s+0\s+0 votes/)
  t.strictSame(walt.faults, [], 'the page had no error')
}
