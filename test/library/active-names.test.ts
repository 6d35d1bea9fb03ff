/** Tests several active names in one storage. Each name has a single messenger, however many callers request it. */
import t from 'tap'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { createActiveNames } from '../../client/library/messenger/active-names.js'
import { fourMembers } from '../client/four-members.js'
import { fastRetransmission } from '../client/rig.js'
import { matches } from '../support/matches.js'

t.test(
  'active names share the storage and the client, and closing one leaves the others open',
  async (t) => {
    const federation = await fourMembers(t)
    const place = createInMemoryStorage()
    const { keys, memory } = place
    const patience = { ...fastRetransmission, doubtMsMin: 1_000 }
    const client = await federation.enter(0, {
      keys,
      memory,
      patience,
      openSeparateCarrier: (events) => federation.network.open(events),
    })
    const { federationId } = client
    const options = { receiptDelayMs: 0 }
    const { activeName, close } = createActiveNames({ place, client, federationId, options })

    const ann = await activeName()
    t.equal(ann.name, undefined)
    matches(t, await ann.register('ann'), { homes: [{ state: 'live' }, {}, {}] })
    t.equal(await activeName('Ann'), ann)
    t.equal(await activeName(), ann, 'the only one')

    const [ben, again] = await Promise.all([activeName('ben'), activeName('ben')])
    t.equal(ben, again)
    matches(t, await ann.register('ben'), { changed: true, homes: [] })
    matches(t, await ben.send('ann', 'hello'), { state: 'stored' })
    for await (const { text } of ann.messages()) {
      t.equal(text, 'hello')
      break
    }

    const nobody = await activeName()
    t.equal(nobody.name, undefined, 'there are several')
    const cid = await activeName('cid')
    await nobody.register('cid')
    t.equal(nobody.name, undefined, 'that name speaks already')
    matches(t, await cid.login(), [{ state: 'live' }, {}, {}])

    await ben.close()
    await t.rejects(ben.login(), { code: 'closed' })
    matches(t, await ann.lookup('ben'), { status: 'held' })
    const next = await activeName('ben')
    matches(t, (await next.history('@ann')).at(-1), { text: 'hello', direction: 'out' })
    await close()
    await t.rejects(ann.login(), { code: 'closed' })
    matches(t, await client.lookup('ann'), { status: 'held' })
  },
)
