/** Tests commits that win their slot after a successor or a resync has made their author abandon them. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import type { ReadPositions } from '../../../client/messaging/mail/mail.js'
import { outgoingEnvelopeOf } from '../../../client/messaging/send/outgoing-envelopes.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, openedWith, openUser } from './people.js'
import { closeAll, createGroupOfThree, epochOf } from './three-members.js'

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

/** Lets bob invite dave. The `disturbances` replace his first claims of a slot. */
async function inviteWithDisturbedClaim(t: Test, seed: number, ...disturbances) {
  const place = createWorld(seed)
  const { clock, office } = place
  office.keepCommitLog()
  office.keepsWelcomes = true
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  await clock.pass(dayMs)
  let positions: ReadPositions
  let claims = 0
  const mail = office.mail(bob.address, () => true)
  const reportGap = () => positions.save(new Uint8Array(32), 10, { hasGap: true })
  await bob.messenger.close()
  bob.options = {
    mail: {
      ...mail,
      postInOrder(...given) {
        const claim = () => mail.postInOrder(...given)
        return disturbances[claims++]?.(claim, reportGap) ?? claim()
      },
    },
    openMailbox(options) {
      positions = options.positions
      return office.openMailbox(options)
    },
  }
  await bob.open()
  await clock.pass(hourMs)
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(1_000)
  t.ok(claims > 0, 'the commit has been sent')
  const expectRecovery = async () => {
    await clock.pass(hourMs)
    await alice.messenger.close()
    await carol.messenger.sendGroup(key, 'After')
    await clock.pass(5 * 60_000)
    for (const one of [bob, dave]) t.equal((await one.texts(key)).at(-1), 'After', one.address)
    t.equal(await epochOf(bob), await epochOf(carol))
    t.strictSame(
      bob.warnings().filter((one) => !/deleted them/.test(one)),
      [],
    )
  }
  return { clock, alice, bob, carol, dave, key, expectRecovery }
}

const timeOut = () => Promise.reject(new ClientError('timeout', 'No answer came.'))

t.test('a commit counts although a mailbox gap is found before its confirmation', async (t) => {
  const { expectRecovery } = await inviteWithDisturbedClaim(t, 6705, async (claim, reportGap) => {
    await reportGap()
    return claim()
  })
  await expectRecovery()
})

t.test('a commit counts although its confirmation is lost and a gap is found', async (t) => {
  const { expectRecovery } = await inviteWithDisturbedClaim(t, 6706, async (claim, reportGap) => {
    await claim()
    await reportGap()
    return timeOut()
  })
  await expectRecovery()
})

t.test('a commit counts although it arrives just before the one that replaces it', async (t) => {
  let delayed: () => Promise<unknown>
  const { expectRecovery } = await inviteWithDisturbedClaim(
    t,
    6707,
    async (claim, reportGap) => {
      delayed = claim
      await reportGap()
      return timeOut()
    },
    (claim) => delayed().then(claim),
  )
  await expectRecovery()
})

t.test('a device that left before a confirmation follows its commit weeks later', async (t) => {
  const { clock, alice, bob, carol, dave, key, expectRecovery } = await inviteWithDisturbedClaim(
    t,
    6708,
    (claim) => claim().then(timeOut),
  )
  await bob.messenger.close()
  await clock.pass(15 * dayMs)
  await (await openUser(alice.world, 'erin')).messenger.close()
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(5 * dayMs)
  await alice.messenger.sendGroup(key, 'Meanwhile')
  await clock.pass(dayMs)
  await closeAll([alice, carol, dave])
  await bob.open()
  await clock.pass(5 * 60_000)
  t.strictSame(await bob.texts(key), ['Meanwhile'])
  for (const one of [alice, carol, dave]) await one.open()
  await expectRecovery()
})
