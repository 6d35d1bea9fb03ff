/** Tests `rookery.traffic`: the mode, the counters, and which calls count as user activity. */
import t from 'tap'
import { createTransportFactories } from '../../client/library/homes/mixnet.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { pageMixnetSchema } from '../../client/library/option-schemas.js'
import { pageTrafficMode } from '../../client/library/page/transports.js'
import { validateArgument } from '../../client/library/validate-calls.js'
import { TrafficControl } from '../../client/mixnet/traffic-modes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startMemoryFederation } from '../support/memory-federation.js'

const apiUrl = 'http://127.0.0.1:9/api'

t.test('the options select the traffic mode, in Node.js and in pages alike', async (t) => {
  for (const [options, mode] of [
    [{ kind: 'nym' }, 'balanced'],
    [{ kind: 'local' }, 'save-data'],
    [{ kind: 'nym', coverTraffic: false }, 'save-data'],
    [{ kind: 'local', coverTraffic: true }, 'maximum'],
    [{ kind: 'local', trafficMode: 'balanced' }, 'balanced'],
    [{ kind: 'nym', coverTraffic: true, trafficMode: 'save-data' }, 'save-data'],
  ] as const) {
    const mixnet = { ...options, apiUrl }
    const inPage = validateArgument(
      pageMixnetSchema,
      { ...mixnet, workerUrl: 'worker.js' },
      'mixnet',
    )
    const modes = [
      createTransportFactories(mixnet, undefined).trafficControl?.mode,
      pageTrafficMode(inPage),
    ]
    t.strictSame(modes, [mode, mode], JSON.stringify(options))
  }
  t.equal(createTransportFactories({ kind: 'nym-client' }, undefined).trafficControl, undefined)
  t.throws(() => validateArgument(pageMixnetSchema, { trafficMode: 'fast' }, 'mixnet'), {
    code: 'invalid-input',
    message: /must be 'balanced', 'save-data' or 'maximum', not 'fast'/,
  })
})

t.test('rookery.traffic of an open instance', async (t) => {
  const federation = await startMemoryFederation(t)
  const ben = await federation.register('ben')
  const control = new TrafficControl('balanced')
  const ann = await openInPlace({
    place: createInMemoryStorage(),
    invite: parseInvite(federation.node.invite),
    ways: federation.ways,
    trafficControl: control,
    settings: {},
    options: { receiptDelayMs: 0 },
  })
  const { traffic } = ann
  if (traffic === undefined) throw new Error('A Rookery with a control has `traffic`.')
  let reports = 0
  control.subscribe((change) => {
    if (change === 'activity') reports += 1
  })
  const isActivity = async (call: () => unknown): Promise<boolean> => {
    const before = reports
    await call()
    return reports > before
  }

  await t.test('updates the traffic control and reads its counters', async (t) => {
    traffic.setHidden(true)
    t.equal(control.pace, undefined)
    traffic.setMode('maximum')
    control.addBytes({ sentBytes: 5, receivedBytes: 7 })
    t.strictSame([traffic.mode, traffic.sentBytes, traffic.receivedBytes], ['maximum', 5, 7])
    t.throws(() => traffic.setMode('fast' as never), { code: 'invalid-input' })
    t.throws(() => traffic.setHidden('no' as never), { code: 'invalid-input' })
    t.equal(control.mode, 'maximum')
    t.equal(await isActivity(() => traffic.noteActivity()), true)
  })

  await t.test('counts calls made on behalf of the user as activity', async (t) => {
    t.equal(await isActivity(() => ann.register('ann')), true)
    t.equal(await isActivity(() => ann.lookup('ben')), true)
    t.equal(await isActivity(() => ann.send('ben', 'hello')), true)
    t.equal(await isActivity(() => ann.groups.create('Tea', ['ben'])), true)
    t.equal(await isActivity(() => ann.send('ben', 5 as never).catch(() => {})), false, 'refused')
  })

  await t.test('does not count receiving and reading as activity', async (t) => {
    const before = reports
    await ben.send('ann', 'hi', { wait: 'delivered' })
    for await (const message of ann.messages()) {
      await Promise.all([ann.history('@ben'), ann.conversations(), ann.groups.list()])
      await Promise.all([ann.contacts.list(), ann.markRead([message]), message.done()])
      t.equal(reports, before)
      t.equal(await isActivity(() => message.reply('bye')), true, 'but a reply')
      break
    }
  })

  await ann.close()
})
