/** Tests sending envelopes through a real node, over an in-memory mixnet and in real time. */

import { join } from 'node:path'
import t from 'tap'
import { connect, contextOf } from '../../../client/core/connect.js'
import { deadlineIn } from '../../../client/core/deadlines.js'
import { type OpenCarrier, systemClock } from '../../../client/core/ports.js'
import { createInMemoryKeys, createInMemoryStore } from '../../../client/core/store-in-memory.js'
import { createMail } from '../../../client/messaging/mail/create-mail.js'
import type { ReadPositions } from '../../../client/messaging/mail/mail.js'
import { openMailbox } from '../../../client/messaging/mail/mailbox.js'
import { mailboxTimings } from '../../../client/messaging/mail/timings.js'
import {
  createMemoryNetwork,
  type MemoryNetworkOptions,
} from '../../../client/mixnet/memory-carrier.js'
import { createLoggers } from '../../../node/loggers.js'
import { foundSingleMemberFederation } from '../../../node/membership/new-data-directory.js'
import { defaultSettings } from '../../../node/settings.js'
import { startNode } from '../../../node/start-node.js'
import { uint32BigEndianBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import { decodeRequest } from '../../../proto/requests/requests.js'
import { temporaryFolder } from '../../client/local-federation.js'
import { fastRetransmission } from '../../client/rig.js'
import { filled } from '../../client/small-federation.js'
import { matches } from '../../support/matches.js'
import { until } from '../../support/until.js'
import { receiptKey, testEnvelope } from '../post-office.js'

interface Place {
  teardown(run: () => unknown): void
}

async function realPlace(t: Place, options: MemoryNetworkOptions = {}) {
  const network = createMemoryNetwork(options)
  const folder = temporaryFolder('rookery-node-')
  t.teardown(folder.remove)
  const dataDirectory = join(folder.path, 'node')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 4, quarantineMs: 0 })
  const filter = { apply: (request: Uint8Array) => request }
  const node = await startNode({
    dataDirectory,
    settings: defaultSettings,
    loggers: createLoggers('silent', { write: () => undefined }),
    clock: Date.now,
    openCarrier: (events) =>
      network.open({
        ...events,
        onFrame: (frame) => events.onFrame({ ...frame, bytes: filter.apply(frame.bytes) }),
      }),
  })
  t.teardown(() => node.close())
  const enter = async (isAlone = false) => {
    const keys = createInMemoryKeys()
    const openCarrier: OpenCarrier = (events) => network.open(events)
    const client = await connect({
      invite: node.invite,
      openCarrier,
      // With `isAlone` there are no separate transports, as with an external nym-client, which is a single permanent
      // client.
      ...(!isAlone && { openSeparateCarrier: openCarrier }),
      patience: fastRetransmission,
      keys,
      memory: createInMemoryStore(),
    })
    t.teardown(() => client.close())
    const context = contextOf(client)
    return { client, context, keys, mail: createMail(context) }
  }
  return { network, enter, filter }
}

const within = (timeoutMs = 30_000) => deadlineIn(systemClock, timeoutMs)

type Person = Awaited<ReturnType<Awaited<ReturnType<typeof realPlace>>['enter']>>

async function openBob(place: Awaited<ReturnType<typeof realPlace>>) {
  const bob = await place.enter()
  return { bob, ...(await openAs(bob, 'bob')) }
}

async function openAs({ client, context, keys }: Person, name: string) {
  const homeNodes = client.manifests[0].manifest.members.map(({ nodeKey }) => nodeKey)
  const { certificate } = await client.register(name, { homeNodes })
  const [key = filled(0)] = keysAllowedToLogIn(certificate.registration)
  const device = await keys.signer(key)
  if (device === undefined) throw new Error('The key was made here')
  const taken: number[] = []
  let made = 0
  const open = (positions?: ReadPositions) =>
    openMailbox(
      context,
      {
        name,
        device,
        ...(positions && { positions }),
        take: async ({ messageId }) => {
          taken.push(messageId[1] ?? 0)
        },
        keyPackages: {
          lifetimeSeconds: 86_400,
          make: async (count, { withLastResort = false } = {}) => ({
            packages: Array.from({ length: count }, () => uint32BigEndianBytes(made++)),
            ...(withLastResort && { lastResort: filled(9) }),
          }),
        },
      },
      within(),
      { ...mailboxTimings, fetchMs: 400, pingMs: 400 },
    )
  return { device, mailbox: await open(), open, taken, homeNodes, countMade: () => made }
}

t.test('delivers an envelope, and lets the sender query its state', async (t) => {
  const place = await realPlace(t)
  const { bob, device, mailbox, taken, homeNodes } = await openBob(place)
  const { mail } = await place.enter()
  await until(() => mailbox.homes[0]?.state === 'live')
  const sent = testEnvelope('bob', 1)
  matches(t, await mail.post(sent, within()), { outcome: 'stored', node: homeNodes[0] })
  await until(() => taken.length === 1)
  t.strictSame(taken, [1])
  const state = () => mail.stateOf(sent, receiptKey(1), undefined, within())
  const isFetched = () => mailbox.fetch(within()).then(async () => (await state()) === 'fetched')
  await t.resolves(until(isFetched), 'its sender is told')
  matches(t, await mail.takeKeyPackages('bob', within()), [
    { device: device.publicKey, isLastResort: false },
  ])
  const order = { group: filled(3), epoch: 0 }
  const [home = filled(0)] = homeNodes
  const read = async (name: string) => mail.readCommit?.(name, order, home, within())
  t.equal(await read('bob'), 'free')
  matches(t, await mail.postInOrder(testEnvelope('bob', 2), order, home, within()), {
    outcome: 'stored',
  })
  matches(t, await mail.postInOrder(testEnvelope('bob', 3), order, home, within()), {
    outcome: 'conflict',
    messageId: testEnvelope('bob', 2).messageId,
  })
  const { envelope, takenAtMs } = await read('bob')
  t.strictSame(envelope, testEnvelope('bob', 2).envelope)
  t.ok(takenAtMs > 0, 'the node states when the commit took the slot')
  const reason = { code: 'name-not-registered', name: 'carol' }
  t.strictSame(await read('carol').catch((error) => error.details.refusal.reason), reason)
  await t.rejects(mail.post(testEnvelope('carol', 1), within()), { code: 'unknown-name' })
  await mailbox.close()
  await bob.client.close()
})

t.test('two names in one program each get their own envelopes', async (t) => {
  const place = await realPlace(t)
  const { bob, mailbox, taken } = await openBob(place)
  const zoe = await openAs(bob, 'zoe')
  await until(() => [mailbox, zoe.mailbox].every(({ homes }) => homes[0]?.state === 'live'))
  const { mail } = await place.enter()
  for (const number of [1, 2, 3]) {
    await mail.post(testEnvelope('bob', number), within())
    await mail.post(testEnvelope('zoe', 10 + number), within())
    await Promise.all([mailbox.fetch(within()), zoe.mailbox.fetch(within())])
  }
  await until(() => taken.length + zoe.taken.length >= 6)
  t.strictSame(
    [taken, zoe.taken].map((one) => one.toSorted((a, b) => a - b)),
    [
      [1, 2, 3],
      [11, 12, 13],
    ],
  )
  await zoe.mailbox.close()
})

t.test('with a single permanent Nym client, only one name is online at a time', async (t) => {
  const place = await realPlace(t)
  const bob = await place.enter(true)
  const { mailbox } = await openAs(bob, 'bob')
  await t.rejects(openAs(bob, 'zoe'), { code: 'invalid-input', message: /already used by 'bob'/ })
  await mailbox.close()
  const zoe = await openAs(bob, 'zoe')
  await until(() => zoe.mailbox.homes[0]?.state === 'live')
  await zoe.mailbox.close()
})

for (const seed of [1, 2]) {
  t.test(
    `delivers each envelope once despite loss, duplication and reordering (seed ${seed})`,
    async (t) => {
      const place = await realPlace(t, { seed, loss: 0.1, duplication: 0.2, reordering: 0.3 })
      const { mailbox, taken } = await openBob(place)
      const { mail } = await place.enter()
      const numbers = Array.from({ length: 60 }, (_, i) => i + 1)
      await Promise.all(numbers.map((number) => mail.post(testEnvelope('bob', number), within())))
      await until(() => taken.length >= 60)
      t.strictSame(
        taken.toSorted((a, b) => a - b),
        numbers,
        'each once',
      )
      t.equal(await mailbox.fetch(within()), 0)
      t.ok(place.network.counts.lost > 0)
    },
  )
}

t.test('a node that no longer knows extensions still gets the envelope', async (t) => {
  const place = await realPlace(t)
  await openBob(place)
  const { mail } = await place.enter()
  await mail.post(testEnvelope('bob', 1), within())
  // A trailing byte makes the node refuse the request as an older one would.
  place.filter.apply = (bytes) =>
    decodeRequest(bytes).wantsReason ? Uint8Array.of(...bytes, 0) : bytes
  matches(t, await mail.post(testEnvelope('bob', 2), within()), { outcome: 'stored' })
})

t.test(
  'a restored device learns of its gap from an empty mailbox, and replaces its key packages',
  async (t) => {
    const place = await realPlace(t)
    const { mailbox, open, countMade } = await openBob(place)
    await mailbox.close()
    const { mail } = await place.enter()
    const runFrom = async (position: number | undefined) => {
      let saved = { position, hasGap: false }
      const opened = await open({
        lastAt: () => saved.position,
        save: async (_node, last, { hasGap }) => {
          saved = { position: last, hasGap }
        },
      })
      await opened.fetch(within())
      await opened.close()
      return saved
    }
    t.strictSame(await runFrom(undefined), { position: 0, hasGap: false })
    await mail.post(testEnvelope('bob', 1), within())
    const first = await runFrom(0)
    await mail.post(testEnvelope('bob', 2), within())
    const second = await runFrom(first.position)
    t.strictSame(
      [first.hasGap, second.hasGap, await runFrom(second.position)],
      [false, false, second],
    )
    for (const position of [0, first.position]) {
      const next = uint32BigEndianBytes(countMade())
      t.strictSame(await runFrom(position), { ...second, hasGap: true })
      t.strictSame((await mail.takeKeyPackages('bob', within()))[0]?.package, next)
    }
  },
)
