/** Several loops over `messages()` share the work, and one of them stops in the middle of a message. */
import t from 'tap'
import { IncomingQueue } from '../../client/library/messenger/incoming-queue.js'
import { createReadMarks } from '../../client/library/messenger/read-marks.js'
import { createWorld, openUser } from '../messaging/conversations/people.js'
import { closeAll } from '../messaging/conversations/three-members.js'

t.test('hands an unfinished message to a loop that is still running', async (t) => {
  const place = createWorld(931)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  t.teardown(() => closeAll([alice, bob]))
  await alice.messenger.send('bob', 'Go ahead')
  await place.clock.pass(60_000)
  for (const text of ['one', 'two', 'three']) await bob.messenger.send('alice', text)
  await place.clock.pass(60_000)

  const incoming = new IncomingQueue(alice.messenger, createReadMarks(alice.memory))
  const [stopping, running] = [
    incoming.iterateMessages(undefined),
    incoming.iterateMessages(undefined),
  ]
  const next = async (loop: typeof running) => (await loop.next()).value?.message.text
  t.equal(await next(stopping), 'one')
  t.equal(await next(running), 'two')
  await stopping.return()
  t.equal(await next(running), 'one')
  await running.return()
})
