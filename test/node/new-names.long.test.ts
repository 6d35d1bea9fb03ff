/** Tests a node whose storage is filled through a flood of new names. See docs/abuse.md. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { defaultSettings } from '../../node/settings.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { messageTo } from './support/mailboxes.js'
import { Caller, newOwner, startTestNode, testClock } from './support/node.js'
import { issueOrder, runAt } from './support/operators.js'

const dayMs = 86_400_000

t.test(
  'a flood of names leaves space for earlier ones, is reported, and can be removed',
  async (t) => {
    const clock = testClock()
    // A name's small share is one short message, so 512 names fill an eighth.
    const bytesMax = 4_096 * (1_400 + 512)
    const settings = {
      sweepMs: 50,
      pendingMs: 600_000,
      mailboxes: { ...defaultSettings.mailboxes, bytesMax },
      shelf: { ...defaultSettings.shelf, bytesMax, sweepMs: 50 },
    }
    const node = await startTestNode(t, { clock, settings })
    const caller = new Caller(node, clock)
    const owner = newOwner()
    /** Stores a message and a file, and returns how many of the two were accepted. */
    async function store(name: string, bytes = 1_400): Promise<number> {
      const piece = new Uint8Array(bytes)
      const answers = await Promise.all([
        caller.ask({ kind: 'send', ...messageTo(name, { envelope: piece }) }),
        caller.ask({ kind: 'shelve', name, fileId: randomBytes(32), number: 0, pieces: 1, piece }),
      ])
      return answers.filter(({ kind }) => kind !== 'refusal').length
    }
    const warnings = () => node.status().warnings.join()

    await caller.claim('established', owner)
    clock.advance(7 * dayMs)
    for (const name of ['early', 'hoarder']) await caller.claim(name, owner)
    for (const bytes of [65_000, 1_400]) while ((await store('hoarder', bytes)) > 0);
    t.ok(node.status().messages.percentFull >= 74, 'a new name may use space that is free')
    t.notMatch(warnings(), /names were registered/)
    const flood = Array.from({ length: 512 }, (_, i) => `flood${i}`)
    await Promise.all(flood.map((name) => caller.claim(name, owner)))
    t.ok((await Promise.all(flood.map((name) => store(name)))).every((count) => count === 2))
    await caller.claim('late', owner)
    t.equal(await store('late'), 0)
    t.equal(await store('early'), 2)
    t.equal(await store('established'), 2)
    await caller.session('login', 'late', owner)
    const publish = () =>
      caller.ask({
        kind: 'publish-key-packages',
        packages: [randomBytes(1_000), randomBytes(1_000)],
        lifetimeSeconds: 864_000,
        replace: false,
      })
    matches(t, await publish(), { code: 'mailbox-full' })

    matches(t, warnings(), /500 names were registered within an hour/)
    const { stdout } = await runAt(node, 'new-names')
    matches(t, stdout, /^\S+Z early\n\S+Z hoarder\n/)

    await issueOrder([node], ['suspend', 'hoarder', '--reason', 'spam'])
    await until(
      () => node.status().messages.waiting === 514 && node.status().shelf.files === 514,
      'only its data is deleted',
    )
    t.equal(await store('late'), 2)
    t.equal((await publish()).kind, 'publish-key-packages')
    clock.advance(dayMs)
    t.notMatch(warnings(), /names were registered/)
  },
)
