/** Tests messages whose recipient has no device in the group when they are encrypted. None may stay `waiting` for good. */

import t, { type Test } from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { day, hour, minute, whileLosing } from './gaps.js'
import { type Device, openedWith, register } from './people.js'
import { recover } from './recover.js'
import { createWalks } from './walks.js'

/** Returns a group in which bob can fetch but not post, until `reconnect`. His outbox is full, and his last message is a draft. */
async function withBacklog(t: Test) {
  const walks = await createWalks(t)
  const { bob, key } = walks
  let isCut = true
  await openedWith(bob, (mail) => ({
    async post(...parameters) {
      if (isCut) throw new ClientError('unreachable', 'No node answers.')
      return mail.post(...parameters)
    },
  }))
  for (let i = 0; i < envelopesPerGroupMax / 2; i++) await bob.messenger.sendGroup(key, `${i}`)
  const draft = await bob.messenger.sendGroup(key, 'Last')
  const reconnect = async () => {
    t.equal((await bob.memory.all('drafts')).length, 1)
    isCut = false
  }
  return { ...walks, draft, reconnect }
}

async function deliveryOfLast({ messenger }: Device, key: string, name: string) {
  const history = await messenger.history(key, { limit: 10 })
  return history.find(({ text }) => text === 'Last')?.deliveries?.[name]
}

for (const how of ['is removed', 'leaves'] as const) {
  t.test(
    `a draft fails for a member who ${how}, and can be retried after her return`,
    async (t) => {
      const { clock, alice, bob, phone, key, draft, reconnect } = await withBacklog(t)
      await (how === 'leaves' ? phone.messenger.leave(key) : alice.messenger.remove(key, 'carol'))
      await clock.pass(hour)
      await reconnect()
      await clock.pass(2 * hour)
      t.equal((await alice.texts(key)).at(-1), 'Last')
      const { state, reason } = (await deliveryOfLast(bob, key, 'carol')) ?? {}
      t.strictSame([state, reason], ['failed', "'carol' is no longer in the group."])
      await alice.messenger.invite(key, ['carol'])
      await clock.pass(hour)
      if (phone.messenger.conversation(key)?.standing === 'request')
        await phone.messenger.acceptRequest(key)
      t.notOk((await phone.texts(key)).includes('Last'))
      await bob.messenger.retry(draft.key)
      await clock.pass(hour)
      t.ok((await phone.texts(key)).includes('Last'))
    },
  )
}

for (const list of ['awaited', 'doubted'] as const) {
  t.test(`a removed device's message waits for a recipient who is ${list}`, async (t) => {
    const { world, clock, office, alice, bob, phone, laptop } = await createWalks(t)
    // Without admins, a recovered name loses its devices before a member has accepted its new key.
    const key = await alice.messenger.createGroup('Without admins', ['bob', 'carol'])
    await clock.pass(minute)
    for (const one of [bob, phone, laptop]) await one.messenger.acceptRequest(key)
    await bob.messenger.sendGroup(key, 'First')
    await clock.pass(hour)
    await bob.messenger.close()
    await laptop.messenger.sendGroup(key, 'Last')
    await clock.pass(hour)
    await laptop.messenger.close()
    const fresh = await recover(t, world, bob)
    await alice.messenger.checkContact('bob')
    await clock.pass(day)
    await phone.messenger.close()
    const { awaited, ...group } = (await phone.memory.get('groups', key)) ?? {}
    t.strictSame(awaited, ['bob'])
    await phone.memory.commit([{ table: 'groups', put: { ...group, [list]: awaited } }])
    await phone.open()
    const { sequence, ownerKey } = office.registered('carol')
    register(world, 'carol', [phone], sequence + 1, ownerKey)
    await phone.messenger.checkContact('carol')
    await clock.pass(minute)
    await phone.messenger.accept('bob')
    await clock.pass(2 * hour)
    // A device that doubts the membership leaves the addition to the others.
    if (list === 'doubted')
      t.equal(
        (await deliveryOfLast(phone, key, 'bob'))?.translatable?.code,
        'recipient-awaits-device',
      )
    await alice.messenger.accept('bob')
    await clock.pass(day)
    t.strictSame(await fresh.texts(key), ['Last'])
  })
}

for (const list of ['awaited', 'doubted', 'none'] as const) {
  t.test(`a fetched message fails only for a former member (list: ${list})`, async (t) => {
    const { clock, bob, phone, key } = await createWalks(t)
    await whileLosing(bob, () => phone.messenger.sendGroup(key, 'Last'))
    for (const { messenger } of [bob, phone]) await messenger.close()
    const row = (await phone.memory.all('outbox')).find(
      (one) => one.recipient === 'bob' && one.text,
    )
    t.equal(row.stage, 'fetched')
    const group = await phone.memory.get('groups', key)
    const members = group.members.filter(({ name }) => name !== 'bob')
    await phone.memory.commit([
      { table: 'groups', put: { ...group, members, ...(list !== 'none' && { [list]: ['bob'] }) } },
      { table: 'outbox', put: { ...row, stage: 'taken', dueAtMs: 0 } },
    ])
    await phone.open()
    await clock.pass(minute)
    const { state } = await deliveryOfLast(phone, key, 'bob')
    t.equal(state, list === 'none' ? 'failed' : 'delivered')
  })
}
