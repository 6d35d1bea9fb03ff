/**
 * Tests real clients and four real nodes in simulated time, with the paced stream and the delay of the public network.
 */
import { ok, strictEqual } from 'node:assert'
import { join } from 'node:path'
import t from 'tap'
import type { TransportFactories } from '../../client/library/homes/mixnet.js'
import type { Rookery, RookeryOptions } from '../../client/library/index.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { seedGlobalRandomness } from '../../tools/year/seeded-random.js'
import { hourMs, installSimulatedTime, minuteMs } from '../../tools/year/simulated-time.js'
import type { PacedConnection, Usage } from './paced-connection.js'

// The product captures the clocks and the random source when it is imported, so they are replaced before the imports.
const time = installSimulatedTime()
seedGlobalRandomness(1)
const { runToExitCode } = await import('../../client/cli/run-to-exit-code.js')
const { createCheapHome } = await import('../support/cheap-home.js')
const { openInPlace, readInvite } = await import('../../client/library/homes/open-in-place.js')
const { createInMemoryStorage } = await import('../../client/library/homes/storage-location.js')
const { nativeCipher } = await import('../../client/store/sealing.js')
const { nodeSignatures } = await import('../../node/keys/signatures.js')
const { cacheSignatureChecks } = await import('../../tools/year/known-signatures.js')
const { startSimulatedFederation } = await import('../../tools/year/town.js')
const { temporaryFolder } = await import('./local-federation.js')
const { openPacedConnection } = await import('./paced-connection.js')

cacheSignatureChecks()
const folder = temporaryFolder('rookery-paced-')
t.teardown(folder.remove)
const town = await startSimulatedFederation(folder.path, 4, time)
const publicLoss = 0.015

function open(ways: TransportFactories, options: RookeryOptions = {}): Promise<Rookery> {
  return time.outcome(
    openInPlace({
      place: createInMemoryStorage(nativeCipher),
      invite: readInvite(town.invite),
      ways,
      signatures: nodeSignatures,
      options,
      settings: {},
    }),
  )
}

interface User {
  readonly rookery: Rookery
  readonly connection: PacedConnection
  /** Every state other than `live` that was reported for a home node since the registration. */
  readonly outages: readonly string[]
}

async function register(name: string, options?: RookeryOptions): Promise<User> {
  const connection = openPacedConnection(town.network, 'balanced')
  const rookery = await open(connection.ways, options)
  await time.outcome(rookery.register(name))
  await time.pass(10_000)
  const outages: string[] = []
  rookery.onEvent((event) => {
    if (event.kind !== 'home-state') return
    outages.push(...event.homes.map(({ state }) => state).filter((state) => state !== 'live'))
  })
  return { rookery, connection, outages }
}

function total({ requests }: Usage): number {
  return Object.values(requests).reduce((sum, count) => sum + count, 0)
}

/** Runs `rookery` in a data directory on disk, and returns its usage of the connection. */
async function runCommand(...words: readonly string[]): Promise<Usage> {
  const connection = openPacedConnection(town.network, 'balanced')
  const running = runToExitCode(words, {
    env: { ROOKERY_HOME: join(folder.path, 'home') },
    version: 'test',
    signal: new AbortController().signal,
    ways: connection.ways,
    terminal: {
      folder: folder.path,
      screen: undefined,
      readAll: async () => '',
      passphrase: async () => 'passphrase',
      written: async () => {},
      write: () => {},
      feedback: { isTTY: false, write: () => {} },
    },
  })
  strictEqual(await time.outcome(running), 0, words.join(' '))
  return connection.takeUsage()
}

/**
 * Returns the request counts without Hellos. Whether a node needs a Hello depends on which nodes are picked at random,
 * so this checks only that none gets two.
 */
function withoutHellos({ requests: { hello = 0, ...others } }: Usage): Usage['requests'] {
  ok(hello <= town.nodes.length, `${hello} Hellos`)
  return others
}

t.test('each step takes the expected requests and packets without loss', async (t) => {
  const bob = await register('bob')
  const home = join(folder.path, 'home')
  await time.outcome(createCheapHome(home, 'passphrase', { invite: town.invite }))

  const registering = await runCommand('register', 'eve')
  t.strictSame(withoutHellos(registering), {
    presence: 1,
    lookup: 1,
    register: 1,
    login: 3,
    'publish-key-packages': 3,
  })
  t.ok(registering.packetsUp <= 47, `${registering.packetsUp} packets`)

  await runCommand('send', 'bob', 'First')
  await time.outcome(bob.rookery.send('eve', 'Reply'))
  // The receipt for the reply leaves now, and not at a random time during the measurement.
  await runCommand('inbox', '--receipt-delay', '0')
  await runCommand('send', 'bob', 'Second')
  await time.pass(minuteMs)
  const sending = await runCommand('send', 'bob', 'Third')
  t.strictSame(
    withoutHellos(sending),
    { lookup: 1, send: 1, status: 1 },
    'it asks after the second',
  )
  t.ok(sending.packetsUp <= 7, `${sending.packetsUp} packets`)

  // A receipt leaves at a random time, which must not fall into the measurement.
  const cleo = await register('cleo')
  const dan = await register('dan', { receiptDelayMs: 1_000 * hourMs })
  await time.outcome(cleo.rookery.send('dan', 'First'))
  await time.pass(10_000)
  // A fetch restarts the intervals of the periodic pings and fetches at all home nodes.
  await time.outcome(Promise.all([cleo.rookery.fetch(), dan.rookery.fetch()]))
  await time.pass(10_000)
  for (const { connection } of [cleo, dan]) {
    connection.touch()
    connection.takeUsage()
  }
  await time.outcome(cleo.rookery.send('dan', 'Second'))
  await time.pass(10_000)
  const [sender, recipient] = [cleo.connection.takeUsage(), dan.connection.takeUsage()]
  t.strictSame(sender.requests, { send: 1, status: 1 })
  t.strictSame(recipient.requests, { acknowledge: 1 })
  t.equal(sender.packetsDown + recipient.packetsDown, 4, 'these answers and the push')
  for (const { rookery } of [bob, cleo, dan]) await time.outcome(rookery.close())
})

t.test('an idle client', async (t) => {
  const { rookery, connection, outages } = await register('ada')
  connection.loss = publicLoss

  await t.test('stays online for an hour without a burst, for about 1 MB', async (t) => {
    await time.pass(minuteMs)
    connection.takeUsage()
    await time.pass(hourMs)
    const { packetsUp, bursts } = connection.takeUsage()
    t.equal(rookery.homes.length, 3)
    t.strictSame(outages, [])
    t.equal(bursts, 0)
    // A packet and its response take 4.6 KB.
    t.ok(packetsUp <= 230, `${packetsUp} packets`)
  })

  await t.test('sends to a group of 20 without treating any node as silent', async (t) => {
    const openCarrier = (events: TransportEvents) => town.network.open(events)
    const names = Array.from({ length: 19 }, (_, i) => `member-${i}`)
    for (const [i, name] of names.entries()) {
      const member = await open({ openCarrier })
      // A single home node keeps the set-up cheap.
      const homeNodes = [hexToBytes(town.nodes[i % 4]?.key ?? '')]
      await time.outcome(member.register(name, { homeNodes }))
      await time.outcome(member.close())
    }
    const group = await time.outcome(rookery.groups.create('twenty', names))
    // By then the invitations have left, and most lookups are no longer cached.
    await time.pass(7 * minuteMs)
    connection.takeUsage()
    const sending = rookery.groups.send(group.key, 'Hello', { timeoutMs: 5 * minuteMs })
    t.equal((await time.outcome(sending)).state, 'stored')
    const usage = connection.takeUsage()
    t.ok(total(usage) <= 70, JSON.stringify(usage))
    t.equal(usage.requests.hello, undefined)
    t.equal(usage.requests.presence, undefined)
    t.strictSame(outages, [])
  })

  await t.test('still notices that a home node is gone', async (t) => {
    const [home] = rookery.homes
    const node = town.nodes.find(({ key }) => key === (home && bytesToHex(home.node)))
    await node?.stop()
    await time.pass(2 * minuteMs)
    t.strictSame(
      rookery.homes.map(({ state }) => state),
      ['unreachable', 'live', 'live'],
    )
  })
  await time.outcome(rookery.close())
})

t.test('the nodes stop', async () => {
  for (const node of town.nodes) await node.stop()
})
