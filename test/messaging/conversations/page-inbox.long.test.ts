/** Tests that a messenger with browser storage keeps working after hundreds of envelopes. */
import t from 'tap'
import 'fake-indexeddb/auto'
import { openPageDatabase } from '../../../client/library/page/database.js'
import { createPageMessageStore } from '../../../client/library/page/message-store.js'
import { createPageVault } from '../../../client/library/page/vault.js'
import { createWorld, openUser } from './people.js'

t.test('a page processes about 600 envelopes and still receives the next one', async (t) => {
  const place = createWorld(600)
  const database = await openPageDatabase(indexedDB, t.name)
  t.teardown(() => database.close())
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await bob.messenger.close()
  bob.memory = createPageMessageStore(database, createPageVault(new Uint8Array(32).fill(7)), 'bob')
  const heard = new Set<string>()
  bob.options = {
    onEvent: (event) => {
      if (event.kind === 'message') heard.add(event.message.text)
    },
  }
  await bob.open()

  await bob.messenger.send('alice', 'hello')
  await place.clock.until(async () => (await alice.texts('@bob')).length === 1, 'hello')
  for (let number = 1; number <= 600; number++) {
    await alice.messenger.send('bob', `text ${number}`)
    if (number % 20 === 0) await place.clock.until(() => heard.has(`text ${number}`), 'a text')
  }
  const seen = await bob.memory.all('seen')
  t.ok(seen.length >= 600, `${seen.length} letters`)
  t.ok(
    seen.some((row) => (row.place ?? 0) % 256 < 2),
    'old rows were looked for',
  )
  await bob.messenger.close()
  await bob.open()
  await alice.messenger.send('bob', 'after a reload')
  await place.clock.until(() => heard.has('after a reload'), 'after a reload')
})
