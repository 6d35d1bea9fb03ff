/** Tests that the calls which use the messenger obey their `timeoutMs` and `signal`. */
import t from 'tap'
import { createGroupsApi } from '../../client/library/chats/groups.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { contactsOf } from './contacts-of.js'

t.test('an aborted call changes nothing', async (t) => {
  const federation = await startMemoryFederation(t)
  const ann = await federation.register('ann')
  await federation.register('ben')
  const { key } = await ann.groups.create('Walk', ['ben'])
  const call = { signal: AbortSignal.abort() }
  const calls = {
    check: () => ann.contacts.check('ben', call),
    rename: () => ann.groups.rename(key, 'Run', call),
    remove: () => ann.groups.remove(key, 'ben', call),
    leave: () => ann.groups.leave(key, call),
    login: () => ann.login(call),
    fetch: () => ann.fetch(call),
  }
  for (const [name, run] of Object.entries(calls)) await t.rejects(run(), { code: 'aborted' }, name)
  matches(t, await ann.groups.list(), [
    { title: 'Walk', members: ['ben'], standing: 'open', changesWaiting: 0 },
  ])
})

const never = () => new Promise<never>(() => {})

t.test('a lookup that gets no answer ends with the call', async (t) => {
  const stop = new AbortController()
  const given: (number | undefined)[] = []
  const silent: Pick<Messenger, 'checkContact'> = {
    checkContact(_, timeoutMs) {
      if (given.push(timeoutMs) === 2) setImmediate(() => stop.abort())
      return never()
    },
  }
  const contacts = contactsOf(silent as Messenger)
  await t.rejects(contacts.check('ben', { timeoutMs: 1 }), { code: 'timeout' })
  await t.rejects(contacts.check('ben', { signal: stop.signal }), { code: 'aborted' })
  t.strictSame(given, [1, undefined])
})

t.test('a call that times out while the messenger opens does not act later', async (t) => {
  let finishOpening = (_: Messenger) => {}
  const opening = new Promise<Messenger>((resolve) => {
    finishOpening = resolve
  })
  const groups = createGroupsApi({
    messenger: () => opening,
    reading: never,
    sendGroup: never,
    sendFile: never,
    untilOf: () => ({ timeoutMs: 0, signals: [] }),
  })
  await t.rejects(groups.leave('walk', { timeoutMs: 1 }), { code: 'timeout' })
  const left: string[] = []
  const messenger: Pick<Messenger, 'leave'> = { leave: async (key) => void left.push(key) }
  finishOpening(messenger as Messenger)
  await new Promise(setImmediate)
  t.strictSame(left, [])
})
