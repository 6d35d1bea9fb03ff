/** Tests which pictures are downloaded automatically, and what happens to a file when its message is deleted. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import type { Context } from '../../../client/core/context.js'
import type { Message, MessengerEvent } from '../../../client/messaging/events.js'
import { FileTransfers } from '../../../client/messaging/files/file-transfers.js'
import type { Standing } from '../../../client/messaging/store/rows/conversation-rows.js'
import type { HistoryRow } from '../../../client/messaging/store/rows/history-rows.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { until } from '../../support/until.js'
import {
  clientOf,
  createFakeBlobStore,
  encryptedChunksOf,
  fileOf,
  jumpingClock,
} from './fake-blob-stores.js'

async function bob(standing: Standing, fetchesPictures: true | (() => boolean) = true) {
  const memory = createInMemoryMessageStore()
  const home = createFakeBlobStore()
  const clock = jumpingClock()
  let tell = (_event: MessengerEvent) => {}
  const messenger = {
    conversation: () => ({ standing, members: ['alice'], creator: 'alice' }) as never,
    noteUpload: async () => {},
    onEvent(listener: typeof tell) {
      tell = listener
      return () => {}
    },
  }
  const files = await FileTransfers.open({
    name: 'bob',
    messenger,
    memory,
    clock,
    fetchesPictures,
    random: (length) => new Uint8Array(randomBytes(length)),
    context: { openFresh: async () => clientOf(home) } as unknown as Context,
    homesOf: async () => [home.key],
  })
  /**
   * Simulates an incoming message with a file. The returned `tookMs` is the time until the download, or undefined if
   * there was none.
   */
  async function comes(size: number, more: Partial<Message> = {}, type = 'image/jpeg') {
    const content = new Uint8Array(randomBytes(size))
    const file = { ...fileOf(content, home.key), type }
    home.pieces.splice(0, Number.POSITIVE_INFINITY, ...encryptedChunksOf(file, content))
    const key = `@alice/alice/${Buffer.from(file.id).toString('hex')}`
    const facts = {
      key,
      conversation: '@alice',
      kind: 'text',
      direction: 'in',
      sender: 'alice',
    } as const
    const row: HistoryRow = { ...facts, id: file.id, text: '', file, sentAtMs: 0, arrivedAtMs: 0 }
    await memory.commit([{ table: 'history', put: row }])
    const message: Message = {
      ...facts,
      id: '',
      text: '',
      file,
      sentAtMs: 0,
      arrivedAtMs: 0,
      place: 0,
      isDoubtful: false,
      ...more,
    }
    const beganMs = clock.nowMs()
    const done = new Promise<number>((resolve) => {
      files.onProgress(({ state }) => state === 'done' && resolve(clock.nowMs() - beganMs))
    })
    tell({ kind: 'message', message })
    const never = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), 200))
    return { key, tookMs: await Promise.race([done, never]) }
  }
  const deleted = (key: string) => {
    const message = { key, note: 'deleted' } as Message
    tell({ kind: 'message-changed', conversation: '@alice', message })
  }
  return { comes, deleted, files, memory }
}

t.test('downloads small pictures from contacts after a random delay', async (t) => {
  const { comes, deleted, files, memory } = await bob('open')
  const { key, tookMs = 0 } = await comes(300_000)
  t.ok(tookMs >= 3_000 && tookMs <= 60_000, `${tookMs} ms`)
  t.equal((await memory.all('pieces')).length, 13)
  t.equal((await comes(300_001)).tookMs, undefined, 'large')
  t.equal((await comes(10, {}, 'application/pdf')).tookMs, undefined, 'no picture')
  t.equal((await comes(10, { isDoubtful: true })).tookMs, undefined, 'of a changed key')
  deleted(key)
  await files.close()
  t.strictSame([await memory.all('files'), await memory.all('pieces')], [[], []])
})

t.test('downloads no pictures from strangers', async (t) => {
  const { comes, files } = await bob('request')
  t.equal((await comes(10)).tookMs, undefined)
  await files.close()
})

t.test('a function decides about each picture', async (t) => {
  const answers = [false, true]
  const { comes, files, memory } = await bob('open', () => answers.shift() === true)
  await comes(10)
  await until(() => answers.length === 1)
  const { key } = await comes(10)
  await until(async () => (await memory.all('pieces')).length > 0)
  await files.close()
  t.strictSame(
    (await memory.all('files')).map((file) => file.key),
    [key],
  )
})
