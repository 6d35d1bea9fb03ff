/**
 * The clusters that released versions have stored start with the current build, and their users continue to chat, from
 * data on disk and in a browser. stored-data.long.test.ts and stored-pages.test.ts check everything that needs no network.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import t, { type Test } from 'tap'
import { openRookery, type Rookery } from '../../client/library/index.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import type { ClusterOverview } from '../../tools/cluster/cluster.js'
import { clusterPaths } from '../../tools/cluster/cluster-plan.js'
import { askCluster } from '../../tools/cluster/control-client.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { rookeryInProcess } from '../client/rookery-in-process.js'
import { clusterUp } from '../support/attached-cluster.js'
import { chromiumLaunchOptions, skip as noBrowser } from '../support/chromium.js'
import { fillStorage, readPageStorage } from '../support/page-storage.js'
import { repositoryFile } from '../support/vectors.js'
import { ChatUser } from '../web/chat-user.js'
import {
  longChat,
  newerVersions,
  type StoredData,
  type StoredVersion,
  storedVersions,
  unpack,
} from './stored-data.js'
import { textsIn, untilReceived } from './texts.js'

const waitingText = 'This one waits for you.'

/**
 * A node deletes undelivered messages after its retention period, so the archives would stop working some weeks after they
 * were made. This moves the expiry of those messages to next week in the unpacked copy, and changes nothing else.
 */
function postponeExpiry(data: StoredData): void {
  const expiresAtMs = Date.now() + 7 * 86_400_000
  for (const node of ['node-1', 'node-2', 'node-3', 'node-4']) {
    const sql = openSqlite(data.path('fed', node, 'messages.sqlite'))
    const columns = sql.pragma('table_info(messages)') as readonly { readonly name: string }[]
    for (const { name } of columns.filter(({ name }) => /^(expires|due)_at_ms$/.test(name))) {
      sql.prepare(`UPDATE messages SET ${name} = ? WHERE state = 'stored'`).run(expiresAtMs)
    }
    sql.close()
  }
}

/**
 * The stored gateway ports lie in the range from which the system assigns ports, so another test may hold one of them. This
 * lets the gateways of the unpacked copy take free ports. Clients find those in the network's directory.
 */
function releaseGatewayPorts(data: StoredData): void {
  const file = data.path('fed', 'mixnet', 'network.json')
  writeFileSync(file, readFileSync(file, 'utf8').replace(/"gatewayPort": \d+/g, '"gatewayPort": 0'))
}

async function startCluster(t: Test, data: StoredData): Promise<ClusterOverview> {
  postponeExpiry(data)
  releaseGatewayPorts(data)
  const program = fileURLToPath(repositoryFile('dist/tools/cluster/main.js'))
  await clusterUp(t, program, ['--data', data.path('fed'), '--mean-delay-ms', '0'])
  const status = await askCluster(clusterPaths(data.path('fed')), { ask: 'status' })
  const overview = status as unknown as ClusterOverview
  const failed = overview.nodes.find(({ state }) => state !== 'running')
  if (failed) throw new Error(`${failed.name} ${failed.event}\n${readFileSync(failed.log, 'utf8')}`)
  return overview
}

async function checkHomes(t: Test, version: StoredVersion, data: StoredData, apiUrl: string) {
  // A data directory stores the URL of nym-api with its port. It needs another URL only if some program has taken that
  // port.
  const hasMoved = apiUrl !== data.text('api.txt')
  const open = async (name: string): Promise<Rookery> => {
    const rookery = await openRookery({
      home: data.path(`home-${name}`),
      name,
      passphrase: data.text('pass.txt'),
      mixnet: hasMoved ? { kind: 'local', apiUrl } : undefined,
      timeoutMs: 240_000,
    })
    t.teardown(() => rookery.close())
    return rookery
  }
  const [alice, bob] = await Promise.all([open('alice'), open('bob')])

  await untilReceived(bob, '@alice', waitingText)
  t.match((await bob.send('alice', 'Still here.')).state, /^(stored|delivered)$/)
  await untilReceived(alice, '@bob', 'Still here.')
  const chat = await textsIn(bob, '@alice')
  t.strictSame(chat.slice(-2), [waitingText, 'Still here.'], 'the stored keys still work')
  t.strictSame(chat, await textsIn(alice, '@bob'), 'both have the same history')
  const [group] = await bob.groups.list()
  const key = group?.key ?? ''
  await bob.groups.send(key, 'Yes.')
  await untilReceived(alice, key, 'Yes.')
  t.strictSame(await textsIn(bob, key), ['To the lake?', 'Yes.'], 'the group continues')

  const dave = await alice.lookup('dave')
  t.equal(dave.status === 'held' && dave.certificate.registration.sequence, 1, 'a rotated name')
  t.equal((await alice.lookup('gone')).status, 'retired', 'a retired name')

  if (version === 'cc96a1a') {
    t.equal((await alice.lookup('erin')).status, 'held', 'the name of a nymCHAT user')
    const [server = ''] = data
      .text('invite.txt')
      .replace(/^[^@]*@/, '')
      .split(',')
    const { exitCode, stderr } = await rookeryInProcess([
      ...['--home', data.path('home-old'), '--passphrase-file', data.path('pass.txt')],
      ...(hasMoved ? ['--mixnet-api', apiUrl] : []),
      ...['--nymchat', server, 'login'],
    ])
    t.equal(exitCode, 0, 'a nymCHAT account logs in', { stderr })
  }
  if (newerVersions.includes(version)) {
    const poll = await bob.polls.open(data.text('poll.txt'))
    t.equal(poll.question, 'Where do we meet?')
    t.strictSame(poll.choices, ['Lake', 'Wood'])
    const message = (await bob.history('@alice')).find(({ file }) => file !== undefined)
    const content = await buffer(bob.fileOf(message?.key ?? ''))
    t.ok(content.equals(readFileSync(data.path('list.txt'))), 'a node still has the file')
  }
}

async function checkPages(t: Test, version: StoredVersion, data: StoredData, url: string) {
  const isNewer = newerVersions.includes(version)
  const browser = await chromium.launch(chromiumLaunchOptions())
  t.teardown(() => browser.close())
  const open = async (name: string, locale: string) => {
    const context = await browser.newContext({ locale })
    await fillStorage(context, url, readPageStorage(data.path(`page-${name}.json.gz`)))
    return ChatUser.open(context, url)
  }
  // In the newer archives, paula has chosen English. Her page would be German if that setting were lost.
  const [paula, karl] = await Promise.all([
    open('paula', isNewer ? 'de' : 'en'),
    open('karl', 'en'),
  ])

  await karl.fill('Passphrase', 'wrong')
  await karl.button('Unlock')
  await karl.see('Wrong passphrase.')
  await karl.fill('Passphrase', data.text('pass.txt'))
  await karl.button('Unlock')
  await karl.isHere('karl')

  await paula.isHere('paula')
  t.equal(await paula.page.locator('html').getAttribute('lang'), 'en')
  for (const user of [paula, karl]) {
    await user.open('carol')
    await user.hears(waitingText)
  }
  t.strictSame(await numberedTexts(t, paula), longChat(version), 'a long chat')
  await paula.open('Lake house')
  await paula.hears('I have them.')
  t.strictSame(await paula.texts(), ['Who has the keys?', 'I have them.'], 'a group')
  await paula.open('dave')
  await paula.hears('You do not know me.')
  await paula.page.getByRole('button', { name: 'Accept', exact: true }).waitFor()
  await paula.page.getByRole('link', { name: /^karl/i }).click()
  await paula.hears('Hello Paula.')
  const chat = ['Hello Karl, grüße ✓', 'Hello Paula.', ...(isNewer ? ['My notes'] : [])]
  t.strictSame(await paula.texts(), chat, 'a direct chat')
  await paula.hasTyped('Half a thought')

  await paula.write('Still here.')
  await karl.open('paula')
  await karl.hears('Still here.')
  await karl.write('So am I.')
  await paula.hears('So am I.')
  t.strictSame(await karl.texts(), [...chat, 'Still here.', 'So am I.'], 'the keys still work')

  await paula.page.getByPlaceholder('Search').fill('keys')
  await paula.page.getByRole('button', { name: /Who has the keys/ }).waitFor()
  t.strictSame([...paula.faults, ...karl.faults], [], 'no page reported an error')
}

/**
 * Scrolls the open chat to its beginning, which loads the earlier messages.
 * @returns The texts of its numbered messages, sorted.
 */
async function numberedTexts(t: Test, user: ChatUser): Promise<string[]> {
  const earlier = user.page.getByRole('button', { name: 'Earlier messages' })
  const beginning = user.page.getByText('This is the beginning')
  const all = new Set<string>()
  const duplicates: string[] = []
  for (let isAtBeginning = false; !isAtBeginning;) {
    await earlier.or(beginning).first().waitFor()
    isAtBeginning = await beginning.isVisible()
    const shown = (await user.texts()).filter((text) => /^Text \d+ of many\.$/.test(text))
    duplicates.push(...shown.filter((text, index) => shown.indexOf(text) !== index))
    for (const text of shown) all.add(text)
    await user.page.locator('.log').evaluate(async (log) => {
      log.scrollTo({ top: 0 })
      await new Promise((resolve) => requestAnimationFrame(resolve))
    })
  }
  t.strictSame(duplicates, [], 'no message is shown twice')
  return [...all].sort()
}

for (const version of storedVersions) {
  t.test(`the stored cluster of ${version} starts with the current build`, async (t) => {
    const data = unpack(t, version)
    const node = data.path('fed', 'node-1')
    const address = version === 'cc07c4f' && readFileSync(`${node}/mixnet-address`, 'utf8').trim()
    const { mixnet, web = '' } = await startCluster(t, data)
    await t.test('users with data on disk continue to chat', (t) =>
      checkHomes(t, version, data, mixnet.apiUrl),
    )
    const status = await fetchNodeStatus(node)
    t.ok(status?.responder?.replyBlocks, 'the node runs on the responder')
    if (address) t.equal(status?.mixnetAddress, address, 'it keeps its address')
    if (version === 'cc96a1a') return
    await t.test('users with data in a browser continue to chat', { skip: noBrowser }, (t) =>
      checkPages(t, version, data, web),
    )
  })
}
