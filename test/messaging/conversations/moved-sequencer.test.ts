/** Tests the limit of a replacement sequencer, which does not know the commit slots of the one before it. */
import t from 'tap'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { createGroupOfThree } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

t.test(
  'a device that forks after two moves of the creator returns when a member is online',
  async (t) => {
    const place = createWorld(5071)
    const { clock, office } = place
    office.placesKnownMs = 400 * dayMs
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    closeAtEnd(t, alice, carol, dave)
    const moveAliceTo = (node: number) => {
      const { sequence, ...before } = office.registered('alice')
      office.register({
        ...before,
        sequence: sequence + 1,
        homeNodes: [new Uint8Array(32).fill(node)],
      })
    }
    await clock.pass(hourMs)
    for (const each of [bob, carol]) await each.messenger.close()
    moveAliceTo(201)
    await alice.messenger.remove(key, 'bob')
    await clock.pass(hourMs)
    moveAliceTo(202)
    await clock.pass(15 * dayMs)
    await alice.messenger.close()
    await carol.open()
    await carol.messenger.invite(key, ['dave'])
    await clock.pass(3 * dayMs)
    await alice.open()
    await clock.pass(hourMs)
    await alice.messenger.sendGroup(key, 'Together again')
    await clock.pass(hourMs)
    t.strictSame(await carol.texts(key), ['Together again'])
    t.strictSame(
      carol.messenger.conversation(key)?.members,
      ['alice', 'dave'],
      'the removal stands, and her invitation is repeated',
    )
    t.strictSame(await dave.texts(key), ['Together again'])
  },
)
