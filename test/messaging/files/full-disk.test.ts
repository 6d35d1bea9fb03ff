/** Tests an upload that finishes while the disk is full. */
import t from 'tap'
import type { Context } from '../../../client/core/context.js'
import { FileTransfers } from '../../../client/messaging/files/file-transfers.js'
import {
  type MessageStore,
  NothingSavedError,
} from '../../../client/messaging/store/message-store.js'
import { closeAtEnd } from '../conversations/hostile.js'
import { createWorld, openUser } from '../conversations/people.js'
import { clientOf, createFakeBlobStore } from './fake-blob-stores.js'

/** Creates a message whose file is not uploaded yet, and returns a function that starts the uploads. */
async function unsentFile(t: Parameters<typeof closeAtEnd>[0]) {
  const place = createWorld(432)
  const { clock, random } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const { messenger } = alice
  const home = createFakeBlobStore()
  const disk = { isFull: false }
  const memory: MessageStore = {
    ...alice.memory,
    async commit(changes) {
      if (disk.isFull) throw new NothingSavedError('The disk is full.')
      await alice.memory.commit(changes)
    },
  }
  const homesOf = async () => [home.key]
  const parts = { name: 'alice', messenger, memory, homesOf, clock, random, fetchesPictures: false }
  const offline = await FileTransfers.open({ ...parts, context: undefined })
  const { options } = await offline.encryptAndStageUpload('@bob', {
    name: 'note.txt',
    content: new Uint8Array(5),
  })
  const { key } = await messenger.send('bob', '', options)
  await offline.close()
  closeAtEnd(t, alice, bob)
  const start = async () => {
    const context = { openFresh: async () => clientOf(home) } as unknown as Context
    const files = await FileTransfers.open({ ...parts, context })
    t.teardown(() => files.close())
    files.resumeUploads()
    await clock.pass(1_000)
  }
  const stateOf = async () => (await messenger.message(key))?.upload?.state ?? 'sent'
  return { clock, home, disk, memory, start, stateOf }
}

t.test('the end of an upload is saved once the disk has room', async (t) => {
  const { clock, home, disk, start, stateOf } = await unsentFile(t)
  disk.isFull = true
  await start()
  t.equal(home.pieces.length, 1)
  t.equal(await stateOf(), 'waiting')
  disk.isFull = false
  await clock.pass(60_000)
  t.equal(await stateOf(), 'sent')
})

t.test('an upload whose end was only partly saved is finished after a restart', async (t) => {
  const { memory, start, stateOf } = await unsentFile(t)
  const rows = await memory.all('files')
  await memory.commit(rows.map((row) => ({ table: 'files', put: { ...row, isLeaving: false } })))
  await start()
  t.equal(await stateOf(), 'sent')
})
