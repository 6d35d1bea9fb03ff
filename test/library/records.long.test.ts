/** Tests records and signatures at three real nodes. A transport that rewrites answers stands for lying nodes. */
import t, { type Test } from 'tap'
import { systemClock } from '../../client/core/ports.js'
import { openResolver } from '../../client/library/records/open-resolver.js'
import { loadOwnSet } from '../../client/library/records/own-set.js'
import { requireListedSigner } from '../../client/library/records/publish.js'
import { renewalCheckMs } from '../../client/library/records/publisher.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { recordSetNumberMax, signRecordSet } from '../../proto/records/record-set.js'
import { decodeRequest, decodeResponse, encodeResponse } from '../../proto/requests/requests.js'
import { Caller } from '../node/support/node.js'
import { issueOrder } from '../node/support/operators.js'
import { sampleValues } from '../proto/record-vectors.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { changingFederation, untilAcquainted } from './changing-federation.js'

const hourMs = 3_600_000

async function startShop(t: Test) {
  const federation = changingFederation(t, 3)
  const nodes = await Promise.all([0, 1, 2].map(federation.startFounder))
  await untilAcquainted(nodes)
  const { invite } = nodes[0]
  const first = await federation.open(invite)
  const shop = first.rookery
  await shop.register('shop')

  /** Opens a light client. `rewrite` can replace the answer of the node with an index. */
  async function openLight(rewrite = (body, _index) => body) {
    const asked = new Map<string, { kind: string; index: number }>()
    const log: string[] = []
    const openCarrier = async (events) => {
      const transport = await federation.network.open({
        ...events,
        onFrame({ bytes }) {
          const { requestId, body } = decodeResponse(bytes)
          const { index } = asked.get(bytesToHex(requestId))
          log.push('answer')
          events.onFrame({ bytes: encodeResponse({ requestId, body: rewrite(body, index) }) })
        },
      })
      const send = transport.send.bind(transport)
      transport.send = (address, bytes, ...others) => {
        const { id, body } = decodeRequest(bytes)
        const index = nodes.findIndex((node) => node.address === address)
        if (!asked.has(bytesToHex(id))) log.push(body.kind)
        asked.set(bytesToHex(id), { kind: body.kind, index })
        return send(address, bytes, ...others)
      }
      return transport
    }
    const clock = { ...systemClock, nowMs: federation.nowMs }
    const patience = { firstMs: 30_000, factor: 2, longestMs: 60_000, doubtMsMin: 30_000 }
    const names = await openResolver({ invite, clock, patience }, { openCarrier })
    t.teardown(() => names.close())
    return { ...names, log }
  }

  /** Waits until all nodes have the registration that the shop knows. */
  async function untilReplicated() {
    const { sequence } = (await first.place.memory.loadCertificate('shop')).registration
    for (const node of nodes)
      await until(async () => {
        const found = await new Caller(node, Date.now).ask({ kind: 'lookup', name: 'shop' })
        return found.certificate?.registration.sequence === sequence
      })
  }

  async function addDevice() {
    const second = await federation.open(invite)
    await shop.devices.add(await second.rookery.devices.request('shop'))
    await second.rookery.devices.joined('shop')
    await untilReplicated()
    return { ...second, signer: await requireListedSigner(second.place, 'shop') }
  }

  /** Offers a set to all nodes, and returns their refusal code, or whether they have stored it. */
  async function offer(offered: Uint8Array) {
    const request = { kind: 'records', name: 'shop', offered } as const
    const answers = await Promise.all(nodes.map((node) => new Caller(node, Date.now).ask(request)))
    return (
      answers[0].code ??
      (bytesToHex(answers[0].stored) === bytesToHex(offered) ? 'stored' : 'ignored')
    )
  }

  await untilReplicated()
  const ownSet = () => loadOwnSet(first.place, 'shop').set
  const resign = (changes, signer) =>
    signRecordSet(shop.client.federationId, { ...ownSet(), ...changes }, signer).bytes
  /** Fires the timer of the renewals until there is another set. */
  const untilRenewed = (before) =>
    until(() => {
      first.timers.get(renewalCheckMs)?.()
      return ownSet().issuedAtMs !== before.issuedAtMs
    })
  return {
    ...first,
    federation,
    nodes,
    shop,
    openLight,
    addDevice,
    offer,
    ownSet,
    resign,
    untilRenewed,
    untilReplicated,
  }
}

const answering = (stored: Uint8Array, liars: number) => (body, index) =>
  body.kind === 'records' && index < liars ? { ...body, stored } : body

t.test('records are published, resolved and watched', async (t) => {
  const { shop, place, nodes, openLight, ownSet, resign, offer, untilReplicated } =
    await startShop(t)
  const names = await openLight()

  await t.test('values are validated and normalised', async (t) => {
    await t.rejects(names.resolve('shop'), { code: 'no-records' })
    await t.rejects(names.resolve('nobody'), { code: 'unknown-name' })
    await shop.records.set('ssh', `${sampleValues.ssh} ann@laptop\n`)
    await shop.records.set('url', 'HTTPS://Shop.example')
    await shop.records.add('text', ['a', 'b', 'b'])
    for (const [type, value, options] of [
      ['nyn', sampleValues.nym],
      ['nym', 'shop'],
      ['text', 'AGE-SECRET-KEY-1QQ'],
      ['text', 'x'.repeat(4_000)],
      ['text', []],
      ['ssh', `${sampleValues.ssh} a\n${sampleValues.ssh}`],
      ['text', 'c', { lifetimeMs: hourMs - 1 }],
    ])
      await t.rejects(shop.records.set(type, value, options), { code: 'invalid-input' })
    const { values, number } = await names.resolve('@Shop')
    t.strictSame(values, { ssh: [sampleValues.ssh], url: [sampleValues.url], text: ['a', 'b'] })
    t.equal(number, 3)
  })

  await t.test('an unknown type survives a change', async (t) => {
    const records = [{ type: 'later', value: 'kept' }]
    await offer(resign({ number: 9, records }, await requireListedSigner(place, 'shop')))
    t.strictSame((await shop.records.set('text', 'old')).values, { later: ['kept'], text: ['old'] })
  })

  await t.test('lying home nodes can neither forge a set nor roll one back', async (t) => {
    const old = ownSet().bytes
    await shop.records.set('text', 'new')
    await offer(ownSet().bytes)
    t.equal(await offer(old), 'ignored')
    const forged = Buffer.from(
      Buffer.from(ownSet().bytes).toString('latin1').replace('new', 'bad'),
      'latin1',
    )
    t.equal(await offer(forged), 'bad-signature')
    const stranger = await place.keys.create({ purpose: 'device', name: 'other' })
    const invented = resign({ sequence: 99, records: [] }, stranger)
    for (const lie of [old, forged, invented, new Uint8Array(), Uint8Array.of(1)]) {
      const { values, storedAt } = await (await openLight(answering(lie, 2))).resolve('shop')
      t.strictSame([values.text, storedAt], [['new'], 1])
    }
    await t.rejects((await openLight(answering(forged, 3))).resolve('shop'), {
      code: 'misbehaviour',
    })
    const unsure = await openLight((body, i) =>
      answering(i === 0 ? new Uint8Array() : forged, 3)(body, i),
    )
    await t.rejects(unsure.resolve('shop'), { code: 'timeout' }, 'one node cannot deny the records')
    let liars = 0
    const regular = await openLight((...given) => answering(old, liars)(...given))
    await regular.resolve('shop')
    liars = 3
    matches(t, await regular.resolve('shop'), { values: { text: ['new'] }, storedAt: 0 })
  })

  await t.test('an unconfirmed lookup is refused', async (t) => {
    await until(async () => (await names.lookup('shop')).freshness.by === 'checkpoint')
    let isBehind = false
    const client = await openLight((body) =>
      isBehind && body.kind === 'lookup'
        ? { ...body, settled: false, checkpoint: undefined, proof: undefined }
        : body,
    )
    await client.resolve('shop')
    isBehind = true
    await t.rejects(client.resolve('shop'), { code: 'unconfirmed' })
  })

  await t.test('the first call of a new client takes two round trips', async (t) => {
    const { resolve, log } = await openLight()
    log.length = 0
    await resolve('shop')
    t.equal(log.join(' '), 'lookup answer records records records answer answer answer')
  })

  await t.test('a watcher sees each change, and ends with its client', async (t) => {
    const watcher = await openLight()
    const states = watcher.watch('shop', { intervalMs: 1_000 })
    matches(t, (await states.next()).value, { resolved: { values: { text: ['new'] } } })
    await shop.records.remove('text')
    await shop.records.remove('later')
    t.equal((await states.next()).value.error.code, 'no-records')
    const last = states.next()
    await watcher.close()
    t.equal((await last).done, true)
    await t.rejects(names.watch('shop', { owner: '12' }).next(), { code: 'invalid-input' })
  })

  await t.test('the records follow a new owner key, and a pin does not', async (t) => {
    const { owner } = await shop.records.set('text', 'mine')
    t.equal((await names.resolve('shop', { owner })).owner, owner)
    await shop.rotate('shop')
    await untilReplicated()
    t.strictSame((await names.resolve('shop')).values.text, ['mine'])
    await t.rejects(names.resolve('shop', { owner }), { code: 'key-changed' })
  })

  await t.test('a retired or suspended name has no valid records or signatures', async (t) => {
    const signature = await shop.sign('a', 'file')
    const expectCode = async (code: string) => {
      await t.rejects(names.resolve('shop', { assurance: 'quorum' }), { code })
      await t.rejects(names.verify('a', signature, 'file', { assurance: 'quorum' }), { code })
    }
    await shop.retire('shop')
    await untilReplicated()
    await expectCode('retired')
    await shop.register('shop')
    await untilReplicated()
    await t.rejects((await openLight()).resolve('shop'), { code: 'no-records' })
    await issueOrder(nodes, ['suspend', 'shop', '--reason', 'spam'])
    await expectCode('suspended')
  })
})

t.test('two devices share the records, until one is removed', async (t) => {
  const {
    shop,
    warnings,
    openLight,
    addDevice,
    offer,
    resign,
    ownSet,
    untilRenewed,
    untilReplicated,
  } = await startShop(t)
  const [laptop, names] = [await addDevice(), await openLight()]
  await Promise.all([
    shop.records.set('nym', sampleValues.nym),
    laptop.rookery.records.set('text', 'thief'),
  ])
  const { values } = await shop.records.renew()
  t.strictSame(
    values,
    { nym: [sampleValues.nym], text: ['thief'] },
    'simultaneous changes both count',
  )

  const signature = await laptop.rookery.sign('release', 'file')
  matches(t, await names.verify(Buffer.from('release'), signature, 'file', { name: 'Shop' }), {
    name: 'shop',
  })
  for (const given of [
    ['other', signature, 'file'],
    ['release', signature, 'login'],
    ['release', 'junk', 'file'],
    ['release', signature, 'file', { name: 'shoe' }],
  ])
    await t.rejects(names.verify(...given), { code: 'bad-signature' })

  const before = ownSet()
  t.equal(await offer(resign({ sequence: 99 }, laptop.signer)), 'not-ready')
  const huge = resign({ number: recordSetNumberMax }, laptop.signer)
  t.equal(await offer(huge), 'stored')
  t.equal((await names.resolve('shop')).number, recordSetNumberMax)
  await t.rejects(shop.records.renew(), { message: /Remove that device/ })
  await shop.devices.remove(laptop.signer.publicKey)
  await untilReplicated()
  await t.rejects((await openLight(answering(huge, 3))).resolve('shop'), { code: 'signer-removed' })
  await t.rejects(names.verify('release', signature, 'file'), { code: 'signer-removed' })
  await t.rejects(laptop.rookery.records.set('text', 'again'), { code: 'not-owner' })
  await untilRenewed(before)
  t.strictSame((await names.resolve('shop')).values, { nym: [sampleValues.nym] })
  t.match(warnings.join(), /records: .* are withdrawn: text/)
  t.equal(await offer(resign({ number: recordSetNumberMax }, laptop.signer)), 'unknown-device')
})

t.test('a running client renews its records, which otherwise expire', async (t) => {
  const { federation, nodes, shop, place, openLight, addDevice, ownSet, untilRenewed, offer } =
    await startShop(t)
  const laptop = await addDevice()
  await laptop.rookery.records.set('text', 'old', { lifetimeMs: hourMs })
  await laptop.rookery.close()
  const published = await shop.records.set('text', 'new')
  federation.advance(hourMs / 2)
  await untilRenewed(published)
  t.equal(ownSet().expiresAtMs - ownSet().issuedAtMs, hourMs)
  await shop.close()
  federation.advance(hourMs)
  const names = await openLight()
  await t.rejects(names.resolve('shop'), { code: 'expired' })
  t.equal(await offer(loadOwnSet(place, 'shop').set.bytes), 'stale')

  await federation.open(nodes[0].invite, laptop.place)
  await until(() => loadOwnSet(laptop.place, 'shop').set.number > 1)
  t.strictSame(
    (await names.resolve('shop')).values.text,
    ['new'],
    'a returning device undoes nothing',
  )
})

t.test(
  'a change of the registration brings back no record that another device has revoked',
  async (t) => {
    const { shop, addDevice, untilReplicated } = await startShop(t)
    const laptop = await addDevice()
    const [first, second] = (await shop.lookup('shop')).certificate.registration.homeNodes
    await shop.client.update('shop', { homeNodes: [first] })
    await untilReplicated()
    for (const [change, expected] of [
      [() => shop.rotate('shop'), ['current']],
      [() => shop.client.update('shop', { homeNodes: [second] }), ['current']],
      [() => shop.devices.remove(laptop.signer.publicKey), undefined],
    ]) {
      await shop.records.set('text', 'revoked')
      await laptop.rookery.records.set('text', 'current')
      await change()
      await untilReplicated()
      t.strictSame((await shop.records.set('url', sampleValues.url)).values.text, expected)
    }
  },
)

t.test('records outlast a home node that is down, and its restart', async (t) => {
  const { federation, nodes, shop, openLight, offer, ownSet } = await startShop(t)
  await shop.records.set('text', 'old')
  await offer(ownSet().bytes)
  const old = ownSet().bytes
  await nodes[2].close()
  matches(t, await shop.records.set('text', 'new'), { storedAt: 2, homeNodes: 3 })
  // A running client would repeat its offer, which could reach the restarted node.
  await shop.close()
  nodes[2] = await federation.startFounder(2)
  await untilAcquainted(nodes)
  const request = { kind: 'records', name: 'shop', offered: new Uint8Array() } as const
  t.equal(bytesToHex((await new Caller(nodes[2], Date.now).ask(request)).stored), bytesToHex(old))
  matches(t, await (await openLight()).resolve('shop'), { values: { text: ['new'] }, storedAt: 2 })
})
