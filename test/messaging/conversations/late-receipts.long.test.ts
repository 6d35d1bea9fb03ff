/** Tests a reader on 0.3.0 who goes away before sending a receipt, and later sends it in an epoch that has long ended. */
import t from 'tap'
import { day, hour, minute } from './gaps.js'
import { createMixedGroup } from './mixed-group.js'
import { updateLeaf } from './three-members.js'

for (const days of [17, 40]) {
  t.test(`a message that was read before an absence of ${days} days is confirmed`, async (t) => {
    const { clock, office, alice, bob, key } = await createMixedGroup(t, 5081)
    office.keepCommitLog()
    await clock.pass(day)
    await bob.messenger.sendGroup(key, 'Have a good trip')
    await clock.pass(minute / 6)
    t.equal((await alice.texts(key)).at(-1), 'Have a good trip')
    alice.kill()
    await updateLeaf(bob, 7)
    await clock.pass(days * day)
    await alice.open()
    await clock.pass(12 * hour)
    const sent = (await bob.messenger.history(key)).findLast(({ kind }) => kind === 'text')
    t.strictSame(sent?.deliveries?.alice, { state: 'delivered', isConfirmed: true })
  })
}
