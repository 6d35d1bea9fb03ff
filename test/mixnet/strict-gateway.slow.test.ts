/**
 * Tests the transport against gateways that behave like real ones. Each test covers something that happens on the Nym
 * network.
 */
import t from 'tap'
import type { IdentityStore } from '../../client/mixnet/transport.js'
import { matches } from '../support/matches.js'
import { expectTransportError } from './conformance.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { utf8 } from './inbox.js'
import { startNetwork } from './transports.js'

t.test('the transport logs in at a gateway, and receives its own messages', async (t) => {
  const { open } = await startNetwork(t)
  const { hears, inbox } = await open()
  await hears('hello')
  t.strictSame(inbox.states, ['connected'])
})

t.test('bandwidth that expires at midnight is claimed again', async (t) => {
  const { network, open } = await startNetwork(t)
  const { hears, inbox } = await open()
  for (const night of ['first', 'second']) {
    await hears(`before the ${night} midnight`)
    network.faults.endBandwidth(0)
    await hears(`after the ${night} midnight`)
  }
  t.strictSame(inbox.states, ['connected'])
})

t.test('bandwidth that expired while the connection was down is claimed again', async (t) => {
  const { network, open } = await startNetwork(t)
  const { hears } = await open()
  await network.stopGateway(0)
  network.faults.endBandwidth(0)
  await network.startGateway(0)
  await hears('on the new connection')
})

t.test('reports a gateway that accepts only paid credentials', async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 2 })
  const [charging, free] = network.gateways
  network.faults.charge(0, true)
  const preferredGateway = charging?.identity ?? ''
  const error = await expectTransportError(
    open({ preferredGateway, connectTimeoutMs: 10_000 }),
    'disconnected',
  )
  t.match(error.message, /takes paid credentials only: choose another/)

  await t.test('a client with mayMove leaves a gateway that starts to charge', async (t) => {
    network.faults.charge(0, false)
    const identityStore = createInMemoryIdentityStore()
    const options = { preferredGateway, identityStore, mayMove: true }
    const { carrier, inbox, hears } = await open(options)
    t.ok(carrier.address.endsWith(preferredGateway))
    network.faults.charge(0, true)
    network.faults.endBandwidth(0)
    carrier.send(carrier.address, utf8('cannot leave'), 0).catch(() => {})
    await inbox.state('reconnecting')
    matches(t, inbox.reasons, [/takes paid credentials only/])
    await inbox.state('connected', inbox.states.indexOf('reconnecting'))
    await hears('from the other gateway')
    t.ok(carrier.address.endsWith(free?.identity ?? ''))
  })
})

t.test(
  'registers again, with the same address, at a gateway that has lost its clients',
  async (t) => {
    const { network, open } = await startNetwork(t)
    const identityStore = createInMemoryIdentityStore()
    const { carrier, inbox, hears } = await open({ identityStore })
    const { address } = carrier
    await hears('before')
    await network.faults.forgetClients(0)
    await inbox.state('reconnecting')
    await hears('after')
    t.equal(carrier.address, address)
    t.equal(identityStore.saves, 2, 'what it shares with the gateway is new')
    await carrier.close()

    await t.test('a client that was offline at the time also registers again', async (t) => {
      await network.faults.forgetClients(0)
      const { carrier, hears } = await open({ identityStore })
      t.equal(carrier.address, address)
      await hears('after a restart')
    })
  },
)

t.test("reports the reason for a gateway's refusal for as long as it lasts", async (t) => {
  const { network, open } = await startNetwork(t)
  const { hears, inbox, carrier } = await open({ waitMsMax: 1_000 })
  await network.stopGateway(0)
  network.faults.setClock(0, 600)
  await network.startGateway(0)
  await inbox.until(
    () => inbox.reasons.some((reason) => /clock of this machine/.test(reason)),
    'the reason',
  )
  const error = await expectTransportError(
    carrier.send(carrier.address, utf8('x'), 0),
    'disconnected',
  )
  t.match(error.message, /out of reach for 1000 ms.*clock of this machine.*excessively skewed/)
  network.faults.setClock(0, 0)
  await inbox.state('connected', inbox.states.indexOf('reconnecting'))
  await hears('once the clocks agree')
  t.strictSame(inbox.states, ['connected', 'reconnecting', 'connected'])
})

t.test('when two transports use one identity, the first stays connected', async (t) => {
  const { open } = await startNetwork(t)
  const identityStore: IdentityStore = createInMemoryIdentityStore()
  const first = await open({ identityStore })
  const error = await expectTransportError(
    open({ identityStore, connectTimeoutMs: 10_000 }),
    'disconnected',
  )
  t.match(error.message, /end the other program that uses this identity/)
  await first.hears('still here')
  t.strictSame(first.inbox.states, ['connected'])
  await first.carrier.close()
  await (await open({ identityStore })).hears('now the second')
})

t.test('finds a gateway that has moved to another address', async (t) => {
  const { network, open } = await startNetwork(t)
  const identityStore = createInMemoryIdentityStore()
  const before = await open({ identityStore })
  await network.faults.moveGateway(0)
  await before.inbox.state('reconnecting')
  await before.hears('at the new place')
  await before.carrier.close()
  await network.faults.moveGateway(0)
  const after = await open({ identityStore })
  t.equal(after.carrier.address, before.carrier.address)
  await after.hears('and after a restart')
})
