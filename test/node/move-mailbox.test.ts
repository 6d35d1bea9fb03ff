/** Tests a client mailbox that stays open while its home node moves to another gateway. */
import { join } from 'node:path'
import t from 'tap'
import { connect, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { systemClock } from '../../client/core/ports.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMail } from '../../client/messaging/mail/create-mail.js'
import { openMailbox } from '../../client/messaging/mail/mailbox.js'
import { mailboxTimings } from '../../client/messaging/mail/timings.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { startNode } from '../../node/start-node.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { fastRetransmission } from '../client/rig.js'
import { testEnvelope } from '../messaging/post-office.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { silentLoggers, unthrottledSettings } from './support/node.js'

const hourMs = 3_600_000

t.test('envelopes arrive before, during and after the move', async (t) => {
  const network = createMemoryNetwork()
  let aheadMs = 0
  const clock = {
    ...systemClock,
    nowMs: () => Date.now() + aheadMs,
    elapsedMs: () => performance.now() + aheadMs,
  }
  const dataDirectory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const node = await startNode({
    dataDirectory,
    loggers: silentLoggers,
    settings: { ...unthrottledSettings, sweepMs: 20 },
    clock: clock.nowMs,
    elapsedMs: clock.elapsedMs,
    openCarrier: (events, identity) => network.open(events, identity),
    chooseGateway: async (wish) => wish,
  })
  t.teardown(() => node.close())
  const enter = async () => {
    const keys = createInMemoryKeys()
    const client = await connect({
      invite: node.invite,
      clock,
      keys,
      memory: createInMemoryStore(),
      patience: fastRetransmission,
      openCarrier: (events) => network.open(events),
    })
    t.teardown(() => client.close())
    return { client, keys, context: contextOf(client) }
  }
  const within = () => deadlineIn(clock, 20 * hourMs)

  const bob = await enter()
  const { certificate } = await bob.client.register('bob', { homeNodes: [node.nodeKey] })
  const [key = new Uint8Array()] = keysAllowedToLogIn(certificate.registration)
  const device = await bob.keys.signer(key)
  if (device === undefined) throw new Error('its key was made here')
  const taken: number[] = []
  const mailbox = await openMailbox(
    bob.context,
    {
      name: 'bob',
      device,
      take: async ({ messageId }) => {
        taken.push(messageId[1] ?? 0)
      },
      keyPackages: { lifetimeSeconds: 86_400, make: async () => ({ packages: [] }) },
    },
    within(),
    { ...mailboxTimings, pingMs: 200, backoffMs: 100 },
  )
  await until(() => mailbox.homes[0]?.state === 'live', 'it is open')

  const old = node.address
  const wish = { gateway: 'best', keepDays: 1 }
  await askOperatorJson(node.paths.operatorSocket, 'move', wish)
  const ann = createMail((await enter()).context)
  await ann.post(testEnvelope('bob', 1), within())
  await until(() => taken.length === 1, 'it comes through the session of before')
  t.strictSame(node.status().formerAddresses[0]?.mixnetAddress, old)

  aheadMs += 13 * hourMs
  const { federation } = bob.context
  await until(
    () => federation.addressOf(node.nodeKey) === node.address,
    'it learns the new address',
  )
  aheadMs += 12 * hourMs
  await until(() => node.status().formerAddresses.length === 0, 'the old one has ended')
  await ann.post(testEnvelope('bob', 2), within())
  await until(() => taken.length === 2, 'it comes through a session at the new address')
  t.strictSame(taken, [1, 2])
  matches(t, mailbox.homes, [{ state: 'live' }])
})
