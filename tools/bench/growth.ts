/** Benchmarks how costs grow with ten times as many names, messages, group members or federation members. */
import { join } from 'node:path'
import process from 'node:process'
import { chromium } from 'playwright-core'
import type { Rookery } from '../../client/library/index.js'
import { serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { freshSlotsDefault } from '../../node/store/range-digests.js'
import { openNameStore } from '../../node/store/store.js'
import { startCluster } from '../testing/index.js'
import { openRegisteredUsers } from '../testing/open-together.js'
import { chromiumLaunchOptions } from './chromium.js'
import { createProcessCluster, type MemberProcess, pollUntil } from './cluster-processes.js'
import { writeLongBackup } from './long-backup.js'
import { createResultRow, type Row } from './measure.js'
import { createCertificateFactory, fillWithSyntheticNames } from './names.js'
import { createStoreWithGenesis, syntheticName } from './synthetic-names.js'
import { createTemporaryFolder } from './temporary-folder.js'
import { openPageFromBackup } from './web.js'

const nameCounts = [100_000, 1_000_000] as const
/** The number of names with `--large`. It takes a quarter of an hour and 8 GB of disk. */
const namesLarge = 5_000_000
/** The number of names whose storing is timed: three times as many as a store accepts before it writes its digests. */
const timedNames = 3 * freshSlotsDefault
/** Certificates per commit, as in a node under load. */
const perCommit = 64
const messageCounts = [5_000, 50_000] as const
/** The most processor time that an idle page uses in two seconds. */
const idleProcessorMsMax = 40
const groupSizes = [9, 99] as const
const groupMessages = 5
const memberCounts = [4, 16, 31] as const
const registrationsWarm = 20
const registrations = 20
const claimsAtOnce = 100

export async function benchGrowth({ large }: { readonly large: boolean }): Promise<Row[]> {
  const counts = large ? [...nameCounts, namesLarge] : nameCounts
  const names = await measureAtSizes(counts, (count) => `${count} names`, microsecondsToStore)
  const searches = await measureAtSizes(
    messageCounts,
    (count) => `${count} texts`,
    measureBrowserSearchCpuMs,
  )
  const groups = await measureAtSizes(groupSizes, (count) => `${count} people`, measureGroupMessage)
  const members = await measureAtSizes(
    memberCounts,
    (count) => `${count} members`,
    measureRegistration,
  )
  return [
    growthRow('Storing a name, processor time', 'us', names),
    growthRow(
      'The search that makes the index, processor time of the page',
      'ms',
      selectFigureAtEachSize(searches, 'indexMs'),
    ),
    growthRow(
      'The first search after the page is opened again',
      'ms',
      selectFigureAtEachSize(searches, 'firstMs'),
    ),
    growthRow('A later search', 'ms', selectFigureAtEachSize(searches, 'laterMs')),
    growthRow('A text to a group until nodes have it, processor time with the node', 'ms', groups),
    growthRow(
      'One registration, processor time of all members',
      'ms',
      selectFigureAtEachSize(members, 'cpuMs'),
    ),
    growthRow(
      'One registration, messages between all members',
      'messages',
      selectFigureAtEachSize(members, 'messages'),
    ),
    growthRow(
      `${claimsAtOnce} claims at once, certified`,
      'per s',
      selectFigureAtEachSize(members, 'perSecond'),
    ),
  ]
}

interface ValueAtSize<Value> {
  readonly size: string
  readonly value: Value
}

/** Measures at each size, one after another, because the measurements share the machine. */
async function measureAtSizes<Value>(
  counts: readonly number[],
  sizeOf: (count: string) => string,
  measure: (count: number) => Promise<Value>,
): Promise<ValueAtSize<Value>[]> {
  const sized: ValueAtSize<Value>[] = []
  for (const count of counts) {
    const size = sizeOf(count.toLocaleString('en-US'))
    process.stderr.write(`  ${size} …\n`)
    sized.push({ size, value: await measure(count) })
  }
  return sized
}

function selectFigureAtEachSize<Name extends string>(
  all: readonly ValueAtSize<Readonly<Record<Name, number>>>[],
  name: Name,
): ValueAtSize<number>[] {
  return all.map(({ size, value }) => ({ size, value: value[name] }))
}

function growthRow(what: string, unit: string, sizes: readonly ValueAtSize<number>[]): Row {
  return createResultRow(what, sizes[0]?.value ?? Number.NaN, unit, { sizes })
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}

/**
 * Returns the processor time to store one name just after a start, in a store that has `count` names. It includes the
 * periodic writing of the digests that nodes compare.
 */
async function microsecondsToStore(count: number): Promise<number> {
  const folder = createTemporaryFolder()
  try {
    const path = join(folder.path, 'names.sqlite')
    const { federationId, nodeKey } = createStoreWithGenesis(path)
    await fillWithSyntheticNames(path, federationId, nodeKey, count)
    const make = createCertificateFactory(federationId, nodeKey)
    const store = openNameStore(path, { nodeKey })
    store.namesRoot()
    const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
    let ms = 0
    for (let from = 0; from < timedNames; from += perCommit) {
      const certificates = Array.from({ length: perCommit }, (_, i) =>
        make(syntheticName(count + from + i)),
      )
      const before = processCpuMs()
      store.commit({ ...nothing, evidence: [], certificates }, () => undefined)
      ms += processCpuMs() - before
    }
    store.close()
    return (ms * 1_000) / timedNames
  } finally {
    folder.remove()
  }
}

/**
 * Searches for the oldest messages of a conversation in Chromium, and returns the page's processor time until each is
 * found.
 */
async function measureBrowserSearchCpuMs(
  count: number,
): Promise<Record<'indexMs' | 'firstMs' | 'laterMs', number>> {
  const folder = createTemporaryFolder()
  const cluster = await startCluster({ users: ['ann', 'jon'] })
  const { invite, mixnet, users } = cluster
  const site = await serveSite(loadSiteFiles({ invite, mixnet }), { port: 0 })
  const browser = await chromium.launch(chromiumLaunchOptions())
  try {
    const backup = join(folder.path, 'ann.backup')
    const passphrase = 'bench'
    await writeLongBackup(users.ann, 'jon', backup, { passphrase, texts: count })
    const page = await openPageFromBackup(browser, site.url, backup, passphrase)
    await page.locator('.reach.online').waitFor()
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Performance.enable')
    const threadMs = async () => {
      const { metrics } = await devTools.send('Performance.getMetrics')
      return (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN) * 1_000
    }
    /**
     * Waits until the page is idle and returns its processor time so far. A page that has just come online is still
     * busy.
     */
    const threadMsAtRest = async () => {
      for (;;) {
        const earlier = await threadMs()
        await page.waitForTimeout(2_000)
        const now = await threadMs()
        if (now - earlier <= idleProcessorMsMax) return now
      }
    }
    const search = async (query: string) => {
      const before = await threadMsAtRest()
      await page.getByRole('searchbox').fill(query)
      await page.getByText('1 message found').waitFor()
      return (await threadMs()) - before
    }
    const indexMs = await search(`number ${count - 1}`)
    await page.reload()
    await page.locator('.reach.online').waitFor()
    const firstMs = await search(`number ${count - 1}`)
    await page.getByRole('searchbox').fill('')
    return { indexMs, firstMs, laterMs: await search(`number ${count - 2}`) }
  } finally {
    await browser.close()
    await site.close()
    await cluster.close()
    folder.remove()
  }
}

/**
 * Returns the processor time of one message to a group. The other members are offline, so it covers only the sender and
 * the node, which share this process.
 */
async function measureGroupMessage(count: number): Promise<number> {
  const names = Array.from({ length: count }, (_, i) => `person${i}`)
  const users = await openRegisteredUsers(['ann', ...names], 60_000)
  const ann = users.get('ann')
  if (ann === undefined) throw new Error('Nobody writes')
  try {
    for (const name of names) await users.get(name)?.close()
    const { key: group } = await ann.groups.create('Many', names)
    await pollUntil(async () => {
      const made = (await ann.conversations()).find(({ key }) => key === group)
      return made?.members.length === count && made.changesWaiting === 0
    })
    await sendToGroup(ann, group, 'The first one finds everybody.')
    const before = processCpuMs()
    for (let i = 0; i < groupMessages; i++) await sendToGroup(ann, group, `Text ${i}`)
    return (processCpuMs() - before) / groupMessages
  } finally {
    await ann.close()
  }
}

async function sendToGroup(ann: Rookery, group: string, text: string): Promise<void> {
  const { key } = await ann.groups.send(group, text)
  await pollUntil(async () => (await ann.message(key))?.state === 'stored')
}

/** Measures registrations at one member: first sequential ones, then many at once. */
async function measureRegistration(
  count: number,
): Promise<Record<'cpuMs' | 'messages' | 'perSecond', number>> {
  const cluster = await createProcessCluster(count)
  try {
    const all = await cluster.startAll()
    const [first] = all
    if (first === undefined) throw new RangeError('No members')
    const prefix = 'growth'
    await first.ask('prepare', { prefix, count: registrationsWarm + registrations, owners: 1 })
    await first.ask('submit', { prefix, from: 0, count: registrationsWarm, width: 1 })
    const before = await totalCpuAndPeerMessages(all)
    await first.ask('submit', { prefix, from: registrationsWarm, count: registrations, width: 1 })
    const certificates = registrationsWarm + registrations
    // The other members learn of the last registration a little later.
    await pollUntil(async () => {
      const states = await Promise.all(all.map((one) => one.ask('status', {})))
      return states.every((one) => one.certificates === certificates)
    })
    const after = await totalCpuAndPeerMessages(all)
    const many = { prefix: 'at-once', count: claimsAtOnce }
    await first.ask('prepare', { ...many, owners: 1 })
    const { perSecond, outcomes } = await first.ask('submit', {
      ...many,
      from: 0,
      width: claimsAtOnce,
    })
    if (outcomes.certified !== claimsAtOnce)
      throw new Error(`Not certified: ${JSON.stringify(outcomes)}`)
    return {
      perSecond,
      cpuMs: (after.cpuMs - before.cpuMs) / registrations,
      messages: (after.messages - before.messages) / registrations,
    }
  } finally {
    await cluster.close()
  }
}

async function totalCpuAndPeerMessages(
  all: readonly MemberProcess[],
): Promise<{ cpuMs: number; messages: number }> {
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)
  return {
    cpuMs: sum(await Promise.all(all.map((one) => one.ask('cpuMs', {})))),
    messages: sum(await Promise.all(all.map((one) => one.ask('receivedMessages', {})))),
  }
}
