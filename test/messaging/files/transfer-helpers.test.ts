/** Tests the helpers of file transfers: type detection, the choice of node, time estimates, and the order of chunks. */
import t from 'tap'
import { LocalFiles, withCacheEviction } from '../../../client/messaging/files/local-files.js'
import { mediaTypeOf } from '../../../client/messaging/files/media-type.js'
import { estimateRemainingMs } from '../../../client/messaging/files/progress.js'
import { quotaOwnerOf } from '../../../client/messaging/files/quota-owner.js'
import { runInOrder } from '../../../client/messaging/files/run-in-order.js'
import { createSemaphore } from '../../../client/messaging/files/semaphore.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
} from '../../../client/messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'

t.test('detects the media type from the content', async (t) => {
  const types: readonly (readonly [string, string])[] = [
    ['\xff\xd8\xff\xe0 and more', 'image/jpeg'],
    ['\x89PNG\r\n\x1a\n', 'image/png'],
    ['RIFF\x00\x00\x00\x00WEBPVP8 ', 'image/webp'],
    ['RIFF\x00\x00\x00\x00WAVEfmt ', 'audio/wav'],
    ['\x1a\x45\xdf\xa3 webm A_OPUS', 'audio/webm'],
    ['\x1a\x45\xdf\xa3 webm A_OPUS and V_ by chance', 'audio/webm'],
    ['\x1a\x45\xdf\xa3 webm V_VP9 A_OPUS', 'video/webm'],
    ['OggS OpusHead', 'audio/ogg'],
    ['\x00\x00\x00\x18ftypisom hdlr soun', 'audio/mp4'],
    ['\x00\x00\x00\x18ftypisom hdlr vide hdlr soun', 'video/mp4'],
    ['%PDF-1.7', 'application/pdf'],
    ['<script>alert(1)</script>', 'text/plain'],
    ['<svg onload="alert(1)"/>', 'text/plain'],
    ['\x00\x01\x02', 'application/octet-stream'],
    ['', 'application/octet-stream'],
  ]
  for (const [content, type] of types) {
    t.equal(mediaTypeOf(new Uint8Array(Buffer.from(content, 'latin1'))), type)
  }
})

t.test('sender and recipients agree on whose node stores a file', async (t) => {
  const said = (conversation: string, sender: string) => ({ conversation, sender })
  t.equal(quotaOwnerOf(said('@bob', 'alice'), undefined, 'alice'), 'bob')
  t.equal(quotaOwnerOf(said('@alice', 'alice'), undefined, 'bob'), 'bob')
  const seenBy = (name: string, creator: string) => ({
    creator,
    members: ['alice', 'bob', 'carol'].filter((one) => one !== name),
  })
  for (const name of ['alice', 'bob', 'carol']) {
    t.equal(quotaOwnerOf(said('0a', 'bob'), seenBy(name, 'carol'), name), 'carol')
    t.equal(quotaOwnerOf(said('0a', 'bob'), seenBy(name, 'dave'), name), 'bob', 'dave has left')
  }
})

t.test('estimates the remaining time', async (t) => {
  const departure = { atMs: 1_000, doneBytes: 100 }
  t.equal(estimateRemainingMs(departure, 3_000, { doneBytes: 300, bytes: 1_000 }), 7_000)
  t.equal(estimateRemainingMs(departure, 1_500, { doneBytes: 300, bytes: 1_000 }), undefined)
  t.equal(estimateRemainingMs(departure, 9_000, { doneBytes: 100, bytes: 1_000 }), undefined)
})

t.test(
  'fetches chunks concurrently, yields them in order, and starts none after the end',
  async (t) => {
    const waiting = new Map<number, (value: number) => void>()
    const work = (number: number) =>
      new Promise<number>((resolve) => {
        waiting.set(number, resolve)
      })
    const results = runInOrder(10, { atOnce: 2, ahead: 3 }, work)
    const first = results.next()
    t.strictSame([...waiting.keys()], [0, 1])
    waiting.get(1)?.(1)
    await new Promise(setImmediate)
    t.strictSame([...waiting.keys()], [0, 1, 2], 'the next one begins')
    waiting.get(2)?.(2)
    await new Promise(setImmediate)
    t.strictSame([...waiting.keys()], [0, 1, 2], 'and no more, while the first is awaited')
    waiting.get(0)?.(0)
    t.strictSame(await first, { value: 0, done: false })
    t.strictSame(await results.next(), { value: 1, done: false })
    await results.return()
    const begun = waiting.size
    for (const resolve of waiting.values()) resolve(0)
    await new Promise(setImmediate)
    t.equal(waiting.size, begun)
  },
)

t.test('an aborted waiter passes its semaphore permit to the next one', async (t) => {
  const take = createSemaphore(1)
  const ending = new AbortController()
  const { signal } = new AbortController()
  const giveBack = await take(signal)
  const impatient = take(ending.signal)
  const next = take(signal)
  ending.abort()
  await t.rejects(impatient, { code: 'aborted' })
  giveBack()
  giveBack()
  const giveBackNext = await next
  let isThere = false
  const last = take(signal).then(() => {
    isThere = true
  })
  await new Promise(setImmediate)
  t.notOk(isThere, 'a place that is given back twice is one')
  giveBackNext()
  await last
})

t.test('evicts cached files to make room for messages and unsent files', async (t) => {
  const large = createInMemoryMessageStore()
  const roomMax = 6
  const disk: MessageStore = {
    ...large,
    async commit(changes: readonly RowChange[]) {
      const rows = (await large.all('pieces')).length + (await large.all('history')).length
      const added = changes.filter((change) => 'put' in change && change.table !== 'files').length
      if (added > 0 && rows + added > roomMax) throw new NothingSavedError('full')
      await large.commit(changes)
    },
  }
  const kept = await LocalFiles.open(disk)
  const row = (key: string, isLeaving: boolean) => ({ key, pieces: 3, keptAtMs: 1, isLeaving })
  const piece = () => new Uint8Array(1)
  await kept.addCompleteFile(row('shown', false), piece)
  await kept.addCompleteFile(row('leaving', true), piece)
  const text = { table: 'history', put: { key: 'text' } } as unknown as RowChange
  await t.rejects(disk.commit([text]), NothingSavedError)
  await withCacheEviction(disk, () => kept.clearCache()).commit([text])
  t.strictSame([kept.get('shown'), (await large.all('pieces')).length], [undefined, 3])
  const noRoom = withCacheEviction(disk, () => kept.clearCache()).commit([text, text, text])
  await t.rejects(noRoom, NothingSavedError, 'what has to leave stays')
  await t.rejects(kept.addCompleteFile(row('more', true), piece), { code: 'memory' })
  t.strictSame(kept.list(), [row('leaving', true)])
})
