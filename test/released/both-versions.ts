/** Runs a release beside the current build, as in every federation while operators and users upgrade. */
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import type { Test } from 'tap'
import type * as siteServer from '../../client/web/serve-site.js'
import type * as siteFiles from '../../client/web/site-files.js'
import { startLocalFederation } from '../client/local-federation.js'
import { scryptCost } from '../support/cheap-home.js'
import { chromiumLaunchOptions, skip as noBrowser } from '../support/chromium.js'
import { until } from '../support/until.js'
import { ChatUser } from '../web/chat-user.js'
import { chatAcrossVersions } from './cross-version-chat.js'
import { changePolicyAcrossVersions } from './cross-version-membership.js'
import { suspendAcrossVersions } from './cross-version-orders.js'
import { voteAcross, voteAfterUpgrade } from './cross-version-polls.js'
import { downgradeHome, downgradeNode, downgradePage } from './downgrade.js'
import { currentVersion, importFrom, type Version } from './earlier-version.js'
import { requireInvitations } from './invitation-only.js'
import { startFederation } from './mixed-federation.js'
import { replaceNodes } from './replace-nodes.js'
import { shareHomes } from './shared-home.js'
import { checkStatusBesideOlderMembers } from './status-beside-older.js'
import { untilReceived } from './texts.js'

/**
 * Serves the chat page of a version with that version's server.
 * @returns Its URL.
 */
async function servePage(t: Test, version: Version, configuration: siteFiles.SiteConfiguration) {
  const { loadSiteFiles } = await importFrom<typeof siteFiles>(version, 'client/web/site-files.js')
  const { serveSite } = await importFrom<typeof siteServer>(version, 'client/web/serve-site.js')
  const site = await serveSite(loadSiteFiles(configuration), { port: 0 })
  t.teardown(() => site.close())
  return site.url
}

async function upgradeFederation(t: Test, earlier: Version): Promise<void> {
  // The test opens this data directory four times, so its passphrase is made cheap to check.
  const home = {
    home: join(t.testdir(), 'home'),
    name: 'ann',
    passphrase: 'correct horse',
    scryptCost,
  }
  const federation = await startFederation(t, earlier)
  const users = await Promise.all([
    federation.open(earlier, home),
    federation.open(earlier),
    federation.open(currentVersion),
    federation.open(currentVersion, { memory: true, receiptDelayMs: 1 }),
  ])
  const [ann, ben, cleo, dan] = users
  await Promise.all(
    Object.entries({ ann, ben, cleo, dan }).map(([name, user]) => user.register(name)),
  )

  await t.test('older home nodes cannot keep records, but signatures work', async (t) => {
    const refusal = { code: 'unsupported', message: /need Rookery 0\.4\.0/ }
    await t.rejects(cleo.records.set('text', 'hello'), refusal)
    await t.rejects(dan.resolve('cleo'), refusal)
    t.equal((await dan.verify('a', await cleo.sign('a', 'file'), 'file')).name, 'cleo')
  })

  let polls: readonly string[] = []
  await t.test('nothing is lost while the nodes are replaced one by one', (t) =>
    replaceNodes(t, federation, users, async () => {
      await checkStatusBesideOlderMembers(t, federation, earlier)
      polls = await voteAcross(t, federation, earlier)
    }),
  )

  await t.test('the upgraded nodes keep records', async (t) => {
    await cleo.records.set('text', 'hello')
    t.strictSame((await dan.resolve('cleo')).values, { text: ['hello'] })
  })

  await t.test('a poll that began during the upgrade continues', (t) =>
    voteAfterUpgrade(t, federation, polls),
  )

  await t.test('a data directory is upgraded, downgraded and upgraded again', async (t) => {
    await ann.close()
    await downgradeHome(t, federation, earlier, home, 'cleo')
  })

  await t.test('a node is downgraded and upgraded again', (t) =>
    downgradeNode(t, federation, earlier),
  )

  await t.test('a reaction reaches the older client', async (t) => {
    const { key, id } = await ben.send('dan', 'react to this')
    await untilReceived(dan, '@ben', 'react to this')
    const received = (await dan.history('@ben')).find((message) => message.id === id)
    await dan.react(received?.key ?? '', '👍')
    await until(async () => (await ben.message(key))?.reactions !== undefined)
    t.strictSame((await ben.message(key))?.reactions, [{ name: 'dan', emoji: '👍' }])
  })

  await t.test('members of both versions change the policy together', (t) =>
    changePolicyAcrossVersions(t, federation, earlier),
  )

  await t.test('the upgraded members suspend a name and lift the suspension', (t) =>
    suspendAcrossVersions(t, federation, earlier),
  )
}

async function chatBetweenPages(t: Test, earlier: Version): Promise<void> {
  const { node, apiUrl, close } = await startLocalFederation(1)
  t.teardown(close)
  const configuration = { invite: node.invite, mixnet: { kind: 'local', apiUrl } } as const
  const browser = await chromium.launch(chromiumLaunchOptions())
  t.teardown(() => browser.close())
  const start = async (version: Version, name: string) => {
    const url = await servePage(t, version, configuration)
    const client = await version.library.openRookery({
      ...configuration,
      memory: true,
      timeoutMs: 240_000,
    })
    t.teardown(() => client.close())
    await client.register(name)
    return { url, client, page: await ChatUser.open(browser, url) }
  }
  const [old, current] = await Promise.all([start(earlier, 'ben'), start(currentVersion, 'dan')])
  await chatAcrossVersions(t, { earlier: old, current })

  await t.test('a page is downgraded and upgraded again', async (t) => {
    const urls = { earlier: old.url, current: current.url }
    const petra = await downgradePage(t, browser, urls, current.page, {
      name: 'petra',
      chat: 'paul',
    })
    const paul = old.page
    await paul.open('petra')
    await paul.hears('downgraded')
    await paul.hears('upgraded')
    await paul.write('welcome back')
    await petra.hears('welcome back')
  })
}

export function testBothVersions(t: Test, earlier: Version): void {
  const { commit } = earlier
  t.test(`a federation upgrades from ${commit}`, (t) => upgradeFederation(t, earlier))

  t.test(`the page of ${commit} chats with the current one`, { skip: noBrowser }, (t) =>
    chatBetweenPages(t, earlier),
  )

  t.test(`a client of ${commit} needs an invitation, and can use one`, async (t) => {
    const { invited, existing } = await requireInvitations(t, earlier)
    await t.rejects(existing.register('second-name'), { message: /invitation/ })
    t.equal((await invited.register('eve')).changed, true)
  })

  t.test(`${commit} and the current build share a data directory`, (t) => shareHomes(t, earlier))
}
