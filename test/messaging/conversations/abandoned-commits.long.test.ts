/** Tests commits that win their slot in a group which a successor has replaced meanwhile. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { outgoingEnvelopeOf } from '../../../client/messaging/send/outgoing-envelopes.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { createMixedGroup } from './mixed-group.js'
import { openedWith, openUser } from './people.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

/** Lets Carol miss a message of `author`. Bob then replaces the group, and the commit that he has given up wins its slot. */
async function winAfterReplacement(t: Test, author: 'bob' | 'dave') {
  const group = await createMixedGroup(t, 5037)
  const { place, clock, office, bob, carol, dave, key, current } = group
  office.keepCommitLog()
  office.keepsWelcomes = true
  await (await openUser(place, 'erin')).messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  await dave.messenger.acceptRequest(key)
  await clock.pass(dayMs)
  await carol.messenger.close()
  await group[author].messenger.sendGroup(key, 'Missed')
  await clock.pass(20 * dayMs)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(hourMs)
  const pending = await bob.memory.get('pendings', key)
  const { sequencer } = await bob.memory.get('groups', key)
  await clock.pass(25 * hourMs)
  t.not(current(bob), key)
  office.silent.clear()
  // The request has waited at the sequencer's gateway.
  const late = office
    .mail('gateway', () => true)
    .postInOrder(outgoingEnvelopeOf('alice', pending), pending.order, sequencer)
  await clock.pass(dayMs)
  matches(t, await late, { outcome: 'stored' })
  return { ...group, pending }
}

t.test('an author supplies old messages although its abandoned commit has won', async (t) => {
  const { clock, bob, carol, key, current, pending } = await winAfterReplacement(t, 'bob')
  let claims = 0
  await openedWith(bob, (mail) => ({
    async postInOrder(envelope, ...others) {
      if (equalBytes(envelope.messageId, pending.messageId) && claims++ === 0)
        throw new ClientError('timeout', 'The first repeated claim is lost.')
      return mail.postInOrder(envelope, ...others)
    },
  }))
  await carol.open()
  await clock.pass(6 * hourMs)
  t.equal(current(carol), current(bob))
  t.strictSame(await carol.texts(current(carol)), ['Hello', 'Hello', 'Hello', 'Missed'])
  t.equal(await bob.memory.get('returns', `${key}/abandoned-commit`), undefined)
})

t.test('an author who cannot read the log gets that commit from the member who asks', async (t) => {
  const { clock, bob, carol, dave, current } = await winAfterReplacement(t, 'dave')
  await bob.messenger.close()
  const timeOut = () =>
    Promise.reject(new ClientError('timeout', 'No answer came.', { node: 'silent' }))
  await openedWith(dave, () => ({ readCommit: timeOut, postInOrder: timeOut }))
  await carol.open()
  await clock.pass(3 * hourMs)
  t.equal((await carol.texts(current(carol))).at(-1), 'Missed')
})

t.test('the members get a commit whose confirmation arrives after the successor', async (t) => {
  const { clock, office, bob, carol, key, current } = await createMixedGroup(t, 6704)
  await clock.pass(dayMs)
  const { epoch } = await bob.memory.get('groups', key)
  await openedWith(bob, (mail) => ({
    async postInOrder(...given) {
      const answer = await mail.postInOrder(...given)
      while (current(bob) === key) await clock.sleep(hourMs)
      return answer
    },
  }))
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(60_000)
  office.silent.add('alice')
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(26 * hourMs)
  t.not(current(carol), key)
  for (const { memory } of [bob, carol]) t.equal((await memory.get('groups', key)).epoch, epoch + 1)
})
