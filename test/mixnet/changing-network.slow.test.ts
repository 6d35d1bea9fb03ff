/** Tests the transport while the network changes: gateway lists, mix keys, and the nym-apis that serve them. */
import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import t from 'tap'
import { pollForSuitableGateway } from '../../client/mixnet/gateway-choice.js'
import { NetworkDirectory } from '../../client/mixnet/network-directory.js'
import { certificate, certificateKey } from '../localnet/localhost-certificate.js'
import { expectTransportError } from './conformance.js'
import { createInMemoryIdentityStore } from './in-memory-identity-store.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { muteGateway } from './mute-gateway.js'
import { sendUntilReceived, startNetwork } from './transports.js'

/**
 * Short epochs, with which the client refreshes the topology twice a second and discards it after ten failed refreshes.
 */
const hasty = { epochSeconds: 6, rotationEpochs: 10_000 }
const topologyEndsMs = 8_000

t.test('clients of a badly rated gateway stay reachable', async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 2 })
  const [good, bad] = network.gateways
  const answerer = await open({ preferredGateway: bad?.identity ?? '' })
  network.faults.ratePerformance(1, 0.2)
  const asker = await open({ preferredGateway: good?.identity ?? '' })
  await sendUntilReceived(asker.carrier, answerer.carrier.address, answerer.inbox, 'are you well?')
  await answerer.hears('it can send, too')

  await t.test('new identities avoid that gateway', async (t) => {
    for (let i = 0; i < 4; i++) {
      const { carrier } = await open()
      t.ok(carrier.address.endsWith(good?.identity ?? ''))
    }
  })
})

t.test('a new identity tries each gateway once before it retries one', async (t) => {
  const { network } = await startNetwork(t, { gateways: 3 })
  const keys = network.gateways.map(({ identity }) => identity).sort()
  const directory = new NetworkDirectory({ apiUrls: [network.apiUrl], fetch })
  const tried: string[] = []
  for (const attempt of keys.keys()) {
    const wish = { tried, tls: false }
    tried.push((await pollForSuitableGateway(directory, wish, attempt, () => {})).identity)
  }
  t.strictSame([...tried].sort(), keys)
  const again = await pollForSuitableGateway(
    directory,
    { tried, tls: false },
    keys.length,
    () => {},
  )
  t.ok(keys.includes(again.identity))
})

t.test('a gateway with a malformed host name is reached by its address', async (t) => {
  const { network } = await startNetwork(t, { gateways: 1 })
  const urlFor = async (hostname: string) => {
    const directory = new NetworkDirectory({
      apiUrls: [network.apiUrl],
      fetch: async (url) => {
        const text = await (await fetch(url)).text()
        return new Response(text.replace(/"hostname":[^,]*/, `"hostname":"${hostname}"`))
      },
    })
    await directory.refresh()
    return directory.gateways()[0]?.url
  }
  t.match(await urlFor('gateway.example'), /^ws:\/\/gateway\.example:\d+\/$/)
  for (const hostname of ['a b', 'a#b', '1.2.3.999', ''])
    t.match(await urlFor(hostname), /^ws:\/\/127\.0\.0\.1:\d+\/$/, hostname)
})

t.test('while nym-api is down, messages still flow and a new transport waits for it', async (t) => {
  const { network, open } = await startNetwork(t, hasty)
  const { hears, inbox } = await open()
  await network.faults.stopApi()
  await pause(topologyEndsMs)
  await hears('by what was known last')
  t.strictSame(inbox.states, ['connected'])
  const waiting = new Inbox()
  const patient = open({}, waiting)
  await waiting.reason(/nym-api does not answer \(http/)
  await network.faults.startApi()
  await (await patient).hears('when it was back')
})

t.test('uses the first of several nym-apis that responds', async (t) => {
  const { network, open } = await startNetwork(t)
  const apiUrl = ['http://127.0.0.1:9/api', `${network.apiUrl}/elsewhere`, network.apiUrl]
  await (await open({ apiUrl })).hears('through the third')
  const none = open({ apiUrl: apiUrl.slice(0, 2), connectTimeoutMs: 10_000 })
  t.match(
    (await expectTransportError(none, 'disconnected')).message,
    /127\.0\.0\.1:9.*; .*elsewhere.*404/,
  )
})

t.test('waits for a gateway that is missing from the list', async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 2, ...hasty })
  const identityStore = createInMemoryIdentityStore()
  const preferredGateway = network.gateways[0]?.identity ?? ''
  const before = await open({ preferredGateway, identityStore })
  const asker = await open({ preferredGateway: network.gateways[1]?.identity ?? '' })
  network.faults.hideGateway(0, true)
  await pause(topologyEndsMs)
  await before.hears('who is there stays there')
  await sendUntilReceived(asker.carrier, before.carrier.address, before.inbox, 'and is still found')
  await before.carrier.close()

  const waiting = new Inbox()
  const patient = open({ identityStore }, waiting)
  await waiting.reason(/not in the network's list at the moment/)
  network.faults.hideGateway(0, false)
  const after = await patient
  t.equal(after.carrier.address, before.carrier.address)
  await after.hears('back')
})

t.test('a client with mayMove leaves a gateway that stays down', async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 2 })
  const [first, second] = network.gateways
  const preferredGateway = first?.identity ?? ''
  const mover = await open({ preferredGateway, mayMove: true, outageMsMax: 500 })
  await network.stopGateway(0)
  await mover.inbox.state('reconnecting')
  await mover.inbox.state('connected', mover.inbox.states.indexOf('reconnecting'))
  t.ok(mover.carrier.address.endsWith(second?.identity ?? ''))
  await mover.hears('from there')
})

t.test(
  'a client returns at once to a chosen gateway that has stored messages for it',
  async (t) => {
    const { network, open } = await startNetwork(t, { gateways: 2 })
    const identityStore = createInMemoryIdentityStore()
    const openAt = (index: number) =>
      open({ identityStore, mayMove: true, preferredGateway: network.gateways[index]?.identity })
    const first = await openAt(0)
    // A gateway accepts only one login per second from a client.
    const nextLoginAtMs = Date.now() + 1_000
    await first.carrier.close()
    const second = await openAt(1)
    t.not(second.carrier.address, first.carrier.address)
    await second.carrier.send(first.carrier.address, utf8('for the former address'), 0)
    while (!network.counters().nodes.some(({ clients }) => clients?.waitingMessages))
      await pause(20)
    await second.carrier.close()
    while (Date.now() < nextLoginAtMs) await pause(20)
    const third = await openAt(0)
    t.equal(third.carrier.address, first.carrier.address)
    t.strictSame(third.inbox.reasons, [], 'no attempt has failed')
    await t.resolves(
      third.inbox.frame(
        ({ bytes }) => sameBytes(bytes, utf8('for the former address')),
        'the stored message',
      ),
    )
  },
)

t.test('a client with mayMove tries a silent gateway only once', async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 2 })
  const identityStore = createInMemoryIdentityStore()
  const preferredGateway = network.gateways[0]?.identity ?? ''
  const before = await open({ preferredGateway, identityStore })
  await before.carrier.close()
  const mute = await muteGateway(network, 0)
  t.teardown(() => mute.end())
  const after = await open({ identityStore, mayMove: true, connectTimeoutMs: 120_000 })
  t.equal(after.carrier.address.split('@')[1], network.gateways[1]?.identity)
  t.equal(mute.connections, 1)
})

t.test('requests and responses continue while the mixes rotate their keys', async (t) => {
  const { open } = await startNetwork(t, { epochSeconds: 4, rotationEpochs: 2 })
  const answerer = await open()
  answerer.inbox.answerWith(({ bytes, senderTag }) => {
    if (senderTag !== undefined) answerer.carrier.reply(senderTag, bytes).catch(() => {})
  })
  const asker = await open()
  const ends = new Set<number | undefined>()
  // Wait for three rotations, so that the keys from before the last rotation have expired too.
  for (let question = 0; ends.size < 4; question++) {
    const bytes = utf8(`question ${question}`)
    const isAnswered = () => asker.inbox.frames.some((frame) => sameBytes(frame.bytes, bytes))
    for (let round = 0; !isAnswered() && round < 10; round++) {
      await asker.carrier.send(answerer.carrier.address, bytes, 2)
      for (let i = 0; !isAnswered() && i < 100; i++) await pause(20)
    }
    if (!isAnswered()) t.fail(`question ${question} has no answer`)
    ends.add(answerer.carrier.replyBlocksEndMs)
  }
  t.notOk(ends.has(undefined), 'it knows how long reply blocks live')
})

t.test(
  'uses wss where a gateway offers it, and never falls back to ws with forceTls',
  async (t) => {
    const tls = { certificate, key: certificateKey, hostname: 'localhost' }
    const { network, open } = await startNetwork(t, { tls })
    await (await open()).hears('without, since nobody here trusts the certificate')
    const strict = open({ forceTls: true, connectTimeoutMs: 3_000 })
    await expectTransportError(strict, 'disconnected')

    const folder = await mkdtemp(join(tmpdir(), 'certificate-'))
    t.teardown(() => rm(folder, { recursive: true }))
    const trusted = join(folder, 'trusted.pem')
    await writeFile(trusted, certificate)
    const program = fileURLToPath(new URL('./tls-process.js', import.meta.url))
    const env = { ...process.env, NODE_EXTRA_CA_CERTS: trusted }
    const said = await promisify(execFile)(process.execPath, [program, network.apiUrl], { env })
    t.match(said.stdout, /came back by wss/)
  },
)
