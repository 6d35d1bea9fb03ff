/** Tests uploading and downloading chunks when nodes are down, are full, have no blob store, or lie. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { ChunkFetcher } from '../../../client/messaging/files/chunk-fetcher.js'
import {
  chunkBytes,
  countChunks,
  decryptChunk,
  encryptChunk,
} from '../../../client/messaging/files/encrypted-chunks.js'
import { isTransientError } from '../../../client/messaging/files/remote-blob-store.js'
import { uploadChunks } from '../../../client/messaging/files/upload-chunks.js'
import {
  clientOf,
  createFakeBlobStore,
  encryptedChunksOf,
  type FakeBlobStore,
  fileOf,
  jumpingClock,
} from './fake-blob-stores.js'

const content = new Uint8Array(randomBytes(5 * chunkBytes - 7))

function taking(file: ReturnType<typeof fileOf>, ...shelves: readonly FakeBlobStore[]) {
  return new ChunkFetcher({
    clock: jumpingClock(),
    signal: new AbortController().signal,
    file,
    open: async () => clientOf(...shelves),
    others: async () => shelves.map(({ key }) => key),
    patienceMs: 60_000,
    onWaiting: () => {},
  })
}

async function taken(taker: ChunkFetcher, count: number): Promise<Buffer> {
  const parts: Uint8Array[] = []
  for (let number = 0; number < count; number++)
    parts.push((await taker.fetchAndDecryptChunk(number)).content)
  return Buffer.concat(parts)
}

async function sending(content: Uint8Array, ...shelves: readonly FakeBlobStore[]) {
  const [first] = shelves
  const file = fileOf(content, first?.key ?? new Uint8Array(32))
  const pieces = encryptedChunksOf(file, content)
  const counts: number[] = []
  const run = () =>
    uploadChunks(clientOf(...shelves), {
      clock: jumpingClock(),
      signal: undefined,
      name: 'bob',
      fileId: file.id,
      nodes: shelves.map(({ key }) => key),
      pieces: file.pieces,
      piece: async (number) => pieces[number] ?? new Uint8Array(),
      onPieces: (count) => counts.push(count),
    })
  return { pieces, counts, run }
}

t.test(
  'a chunk decrypts only with its own key, id and number, and hides the file size',
  async (t) => {
    const file = fileOf(content, new Uint8Array(32))
    const sealed = encryptChunk(file, 4, content)
    t.equal(decryptChunk(file, 4, sealed)?.length, chunkBytes - 7)
    t.equal(decryptChunk(file, 3, sealed), undefined)
    t.equal(decryptChunk({ ...file, key: fileOf(content, file.node).key }, 4, sealed), undefined)
    t.equal(decryptChunk({ ...file, id: fileOf(content, file.node).id }, 4, sealed), undefined)
    const changed = sealed.slice()
    changed[100] = (changed[100] ?? 0) ^ 1
    t.equal(decryptChunk(file, 4, changed), undefined)
    t.equal(decryptChunk(file, 4, sealed.subarray(1)), undefined)
    t.equal(encryptChunk(file, 0, new Uint8Array()).length, sealed.length)
    t.strictSame([0, 1, chunkBytes, chunkBytes + 1].map(countChunks), [1, 1, 1, 2])
  },
)

t.test('skips chunks that the node already has', async (t) => {
  const home = createFakeBlobStore()
  const { pieces, counts, run } = await sending(content, home)
  home.pieces.push(pieces[0], undefined, pieces[2], undefined, undefined)
  await run()
  t.strictSame(home.pieces, pieces)
  const sent = home.heard.flatMap((body) => (body.kind === 'shelve' ? [body.number] : []))
  t.strictSame(sent, [1, 3, 4])
  t.strictSame(counts, [2, 3, 4, 5])
})

t.test('uses the next home node if the first is down, is full or has no blob store', async (t) => {
  for (const first of [
    { isGone: true },
    { refusal: 'mailbox-full' },
    { hasBlobStore: false },
  ] as const) {
    const [away, home] = [createFakeBlobStore(first), createFakeBlobStore()]
    const { pieces, run } = await sending(content, away, home)
    await run()
    t.strictSame(home.pieces, pieces)
  }
})

t.test('distinguishes temporary upload failures from permanent ones', async (t) => {
  const failureOf = async (...shelves: readonly FakeBlobStore[]) => {
    const { run } = await sending(content, ...shelves)
    return run().then(
      () => t.fail('nobody can take it'),
      (error: unknown) => error,
    )
  }
  const noShelf = { hasBlobStore: false }
  t.notOk(isTransientError(await failureOf(createFakeBlobStore(noShelf))))
  t.notOk(
    isTransientError(
      await failureOf(
        createFakeBlobStore({ refusal: 'mailbox-full' }),
        createFakeBlobStore(noShelf),
      ),
    ),
  )
  t.ok(
    isTransientError(
      await failureOf(createFakeBlobStore(noShelf), createFakeBlobStore({ isGone: true })),
    ),
    'it may come back',
  )
  t.notOk(isTransientError(await failureOf(createFakeBlobStore({ refusal: 'malformed' }))))
})

t.test('switches to another node if one serves wrong chunks', async (t) => {
  const honest = createFakeBlobStore()
  const liar = createFakeBlobStore()
  const file = fileOf(content, liar.key)
  const pieces = encryptedChunksOf(file, content)
  honest.pieces.push(...pieces)
  liar.pieces.push(...pieces)
  const other = fileOf(content, liar.key)
  const lies: FakeBlobStore['lie'][] = [
    (number) => pieces[(number + 1) % pieces.length],
    () => new Uint8Array(randomBytes(pieces[0]?.length ?? 0)),
    (number) => encryptChunk(other, number, content),
  ]
  for (const lie of lies) {
    liar.lie = lie
    t.ok((await taken(taking(file, liar, honest), file.pieces)).equals(content))
    await t.rejects(taken(taking(file, liar), file.pieces), { code: 'misbehaviour' })
  }
  // A recipient with the wrong key gets the same error.
  liar.lie = undefined
  const wrongKey = { ...file, key: other.key }
  await t.rejects(taken(taking(wrongKey, liar, honest), 1), { code: 'misbehaviour' })
})

t.test(
  'downloads a file while it is still being uploaded, also to another home node',
  async (t) => {
    const home = createFakeBlobStore()
    const gone = createFakeBlobStore({ isGone: true })
    const file = fileOf(content, gone.key)
    const pieces = encryptedChunksOf(file, content)
    let asked = 0
    home.onRequest = () => {
      asked += 1
      if (asked % 3 === 0) home.pieces[home.pieces.length] = pieces[home.pieces.length]
    }
    t.ok((await taken(taking(file, gone, home), file.pieces)).equals(content))
  },
)

t.test('times out with a reason if chunks do not appear', async (t) => {
  const home = createFakeBlobStore()
  const file = fileOf(content, home.key)
  const pieces = encryptedChunksOf(file, content)
  await t.rejects(taken(taking(file, home), 1), { code: 'timeout', message: /not available/ })
  home.pieces.push(pieces[0], undefined)
  const taker = taking(file, home)
  t.equal((await taken(taker, 1)).length, chunkBytes)
  await t.rejects(taker.fetchAndDecryptChunk(1), { code: 'timeout', message: /still uploading it/ })
  home.isGone = true
  await t.rejects(taken(taking(file, home), 1), { code: 'timeout' })
})
