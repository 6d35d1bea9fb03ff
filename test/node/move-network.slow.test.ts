/**
 * Tests that a node can move to another gateway on the local mixnet without losing clients that know its old address.
 */
import { join } from 'node:path'
import t from 'tap'
import { type ConnectOptions, connect } from '../../client/core/connect.js'
import { systemClock } from '../../client/core/ports.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { openCarrier } from '../../client/mixnet/open-carrier.js'
import { createMixnetAccess } from '../../node/cli/mixnet-options.js'
import { runCommandLine } from '../../node/cli/program.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { type TransportName, transportNames } from '../../node/mixnet/node-transport.js'
import type { NodeSettings } from '../../node/settings.js'
import { startNode } from '../../node/start-node.js'
import { type Localnet, startLocalnet } from '../../tools/localnet/index.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { silentLoggers, unthrottledSettings } from './support/node.js'

const dayMs = 86_400_000

/** Sets up a mixnet with two gateways, a node at the first one, and a clock that the test can advance. */
async function place(t: Parameters<typeof temporaryDirectory>[0], transport?: TransportName) {
  const mixnet: Localnet = await startLocalnet({ meanDelayMs: 0 })
  t.teardown(() => mixnet.close())
  const [first, second] = mixnet.gateways
  if (first === undefined || second === undefined) throw new RangeError('two gateways')
  const directory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory: directory, admissionBits: 4, quarantineMs: 0 })
  const { apiUrl } = mixnet
  let aheadMs = 0
  const clock = () => Date.now() + aheadMs
  const elapsedMs = () => performance.now() + aheadMs
  return {
    mixnet,
    directory,
    first: first.identity,
    second: second.identity,
    advance(ms: number) {
      aheadMs += ms
    },
    async start(settings: Partial<NodeSettings> = {}) {
      const node = await startNode({
        dataDirectory: directory,
        loggers: silentLoggers,
        clock,
        elapsedMs,
        settings: { ...unthrottledSettings, sweepMs: 200, ...settings },
        ...createMixnetAccess(
          { kind: 'local', apiUrl, preferredGateway: first.identity },
          transport,
        ),
      })
      t.teardown(() => node.close())
      return node
    },
    async enter(invite: string, more: Partial<ConnectOptions> = {}) {
      const client = await connect({
        invite,
        openCarrier: (events) => openCarrier({ kind: 'local', apiUrl }, events),
        clock: { ...systemClock, nowMs: clock, elapsedMs },
        ...more,
      })
      t.teardown(() => client.close())
      return client
    },
  }
}

/** Runs one CLI command in this process. */
async function command(...args: readonly string[]) {
  const lines: string[] = []
  const notices: string[] = []
  const code = await runCommandLine(args, {
    environment: {},
    data: (line) => lines.push(line),
    notice: (line) => notices.push(line),
    stopRequested: () => new Promise(() => undefined),
    abandon() {
      throw new Error('nothing is under way')
    },
  })
  return { code, data: lines.join('\n'), notices: notices.join('\n') }
}

t.test(
  'a move to a gateway that requires paid credentials fails and changes nothing',
  async (t) => {
    const { mixnet, directory, second, start } = await place(t)
    const node = await start({ newGatewayMs: 5_000 })
    const { invite } = node
    mixnet.faults.charge(1, true)
    const moved = await command('move', '--data', directory, '--gateway', second)
    matches(t, moved, { code: 1, data: '', notices: /^connecting to gateway/ })
    t.match(moved.notices, /nothing has changed: .*takes paid credentials only/)
    t.equal(node.invite, invite)
    t.strictSame(node.status().formerAddresses, [])
  },
)

for (const transport of transportNames)
  t.test(`clients keep working when the operator moves the node (${transport})`, async (t) => {
    const { directory, first, second, advance, start, enter } = await place(t, transport)
    const node = await start()
    const oldInvite = node.invite
    const memory = createInMemoryStore()
    const regular = await enter(oldInvite, { memory })
    await regular.register('before')

    const moving = command('move', '--data', directory, '--gateway', second, '--json')
    const during = await enter(oldInvite)
    await during.register('during')
    const moved = await moving
    t.equal(moved.code, 0)
    const { gateway, invite, former } = JSON.parse(moved.data)
    matches(t, { gateway, invite }, { gateway: second, invite: node.invite })
    matches(t, former, { mixnetAddress: RegExp(`@${first}$`), servedUntil: String })
    t.match(
      (await command('status', '--data', directory)).data,
      /\nformer address: \S+, until .*: connected/,
    )

    matches(t, await regular.lookup('during'), { status: 'held' }, 'a client of before goes on')
    const late = await enter(oldInvite)
    await late.register('after')
    matches(t, await late.lookup('before'), { status: 'held', node: node.address })

    await node.close()
    const again = await start()
    t.equal(again.invite, invite)
    const later = await enter(oldInvite, { memory })
    matches(t, await later.lookup('after'), { status: 'held' })
    await later.close()

    advance(31 * dayMs)
    await until(() => again.status().formerAddresses.length === 0, 'the old address has ended')
    const last = await enter(oldInvite, { memory })
    matches(t, await last.lookup('after'), { status: 'held', node: again.address })
  })

t.test('the node moves automatically when its gateway disappears', async (t) => {
  const { mixnet, second, start, enter, advance } = await place(t)
  /** Fast-forwards the clock until `holds` returns true. */
  const passing = async (holds: () => boolean) => {
    while (!holds()) {
      advance(30_000)
      await new Promise((resolve) => setTimeout(resolve, 1_000))
    }
  }
  const impatient = {
    loopProbeMs: 1_000,
    loopProbePatienceMs: 5_000,
    gatewayPatienceMs: 10_000,
    newGatewayMs: 600_000,
  }
  const node = await start(impatient)
  const { address: old, invite } = node
  const memory = createInMemoryStore()
  await (await enter(invite, { memory })).register('alice')
  mixnet.faults.charge(0, true)
  mixnet.faults.endBandwidth(0)
  await until(() => node.status().mixnet === 'reconnecting', 'it is noticed')
  await passing(() => node.address !== old)
  t.ok(node.address.endsWith(second))
  matches(t, node.status().warnings, [
    /^This node has had a new mixnet address .*rookery-node invite/,
  ])
  mixnet.faults.charge(0, false)
  await until(() => node.status().formerAddresses[0]?.mixnet === 'connected', 'both are served')
  const client = await enter(invite, { memory })
  matches(t, await client.lookup('alice'), { status: 'held' })
  await client.close()

  await node.close()
  await mixnet.stopGateway(1)
  let again: typeof node | undefined
  const starting = start(impatient).then((started) => {
    again = started
  })
  await passing(() => again !== undefined)
  await starting
  t.equal(again?.address, old, 'the only gateway that is left')
  const later = await enter(invite, { memory })
  matches(t, await later.lookup('alice'), { status: 'held', node: old })
  await mixnet.startGateway(1)
  await passing(() => again?.status().formerAddresses[0]?.mixnet === 'connected')
  matches(t, again?.status().formerAddresses, [{ gateway: second }], 'the other one is back, too')
})
