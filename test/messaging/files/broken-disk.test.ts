/** Tests file transfers when the disk fails. */
import t from 'tap'
import { FileTransfers } from '../../../client/messaging/files/file-transfers.js'
import type { MessageStore } from '../../../client/messaging/store/message-store.js'
import { createWorld, openUser } from '../conversations/people.js'

t.test('a file that cannot be removed or saved does not crash the program', async (t) => {
  const place = createWorld(431)
  const { clock, random } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  let isBroken = false
  const memory: MessageStore = {
    ...alice.memory,
    async commit(changes) {
      if (isBroken) throw new Error('The disk does not answer.')
      await alice.memory.commit(changes)
    },
  }
  const files = await FileTransfers.open({
    name: 'alice',
    messenger: alice.messenger,
    memory,
    context: undefined,
    homesOf: async () => [new Uint8Array(32)],
    clock,
    random,
    fetchesPictures: false,
  })
  const given = { name: 'note.txt', content: new Uint8Array(5) }
  const { options } = await files.encryptAndStageUpload('@bob', given)
  const { key } = await alice.messenger.send('bob', '', options)
  isBroken = true
  await alice.messenger.deleteForAll(key)
  await clock.pass(1_000)
  await t.rejects(files.encryptAndStageUpload('@bob', given), { code: 'memory' })
  await files.close()
  for (const device of [alice, bob]) await device.messenger.close()
})
