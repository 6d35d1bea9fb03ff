/** Tests that the limit on stored files evicts cached ones, and never the only copy of an unsent one. */
import t from 'tap'
import { encryptedChunkBytes } from '../../../client/messaging/files/encrypted-chunks.js'
import { fileCacheBytesMax } from '../../../client/messaging/files/limits.js'
import { LocalFiles } from '../../../client/messaging/files/local-files.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'

t.test('the oldest cached file is evicted, and an older unsent one stays', async (t) => {
  const files = await LocalFiles.open(createInMemoryMessageStore())
  // Two files of this size fit. Only their declared size counts, so the test stores no content.
  const pieces = Math.floor(fileCacheBytesMax / encryptedChunkBytes / 2)
  const keys = () => files.list().map(({ key }) => key)
  await files.put({ key: 'unsent', pieces, keptAtMs: 1, isLeaving: true })
  await files.put({ key: 'newer', pieces, keptAtMs: 3, isLeaving: false })
  await files.put({ key: 'older', pieces, keptAtMs: 2, isLeaving: false })
  t.strictSame(keys(), ['unsent', 'newer', 'older'], 'an unsent file does not count')
  await files.put({ key: 'newest', pieces, keptAtMs: 4, isLeaving: false })
  t.strictSame(keys(), ['unsent', 'newer', 'newest'])
})
