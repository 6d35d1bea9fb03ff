/** Tests uploading and downloading chunks when nodes are down, are full, have no blob store, or lie. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { PieceTaker } from '../../../client/messaging/files/piece-taker.js'
import {
  countPieces,
  openPiece,
  pieceBytes,
  sealPiece,
} from '../../../client/messaging/files/sealed-pieces.js'
import { isPassing } from '../../../client/messaging/files/shelf.js'
import { upload } from '../../../client/messaging/files/upload.js'
import { clientOf, fileOf, jumpingClock, type Shelf, sealedPieces, shelf } from './shelves.js'

const content = new Uint8Array(randomBytes(5 * pieceBytes - 7))

function taking(file: ReturnType<typeof fileOf>, ...shelves: readonly Shelf[]) {
  return new PieceTaker({
    clock: jumpingClock(),
    signal: new AbortController().signal,
    file,
    open: async () => clientOf(...shelves),
    others: async () => shelves.map(({ key }) => key),
    patienceMs: 60_000,
    onWaiting: () => {},
  })
}

async function taken(taker: PieceTaker, count: number): Promise<Buffer> {
  const parts: Uint8Array[] = []
  for (let number = 0; number < count; number++) parts.push((await taker.take(number)).content)
  return Buffer.concat(parts)
}

async function sending(content: Uint8Array, ...shelves: readonly Shelf[]) {
  const [first] = shelves
  const file = fileOf(content, first?.key ?? new Uint8Array(32))
  const pieces = sealedPieces(file, content)
  const counts: number[] = []
  const run = () =>
    upload(clientOf(...shelves), {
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

t.test('a chunk decrypts only with its own key, id and number, and hides the file size', async (t) => {
  const file = fileOf(content, new Uint8Array(32))
  const sealed = sealPiece(file, 4, content)
  t.equal(openPiece(file, 4, sealed)?.length, pieceBytes - 7)
  t.equal(openPiece(file, 3, sealed), undefined)
  t.equal(openPiece({ ...file, key: fileOf(content, file.node).key }, 4, sealed), undefined)
  t.equal(openPiece({ ...file, id: fileOf(content, file.node).id }, 4, sealed), undefined)
  const changed = sealed.slice()
  changed[100] = (changed[100] ?? 0) ^ 1
  t.equal(openPiece(file, 4, changed), undefined)
  t.equal(openPiece(file, 4, sealed.subarray(1)), undefined)
  t.equal(sealPiece(file, 0, new Uint8Array()).length, sealed.length)
  t.strictSame([0, 1, pieceBytes, pieceBytes + 1].map(countPieces), [1, 1, 1, 2])
})

t.test('skips chunks that the node already has', async (t) => {
  const home = shelf()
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
    { hasShelf: false },
  ] as const) {
    const [away, home] = [shelf(first), shelf()]
    const { pieces, run } = await sending(content, away, home)
    await run()
    t.strictSame(home.pieces, pieces)
  }
})

t.test('distinguishes temporary upload failures from permanent ones', async (t) => {
  const failureOf = async (...shelves: readonly Shelf[]) => {
    const { run } = await sending(content, ...shelves)
    return run().then(
      () => t.fail('nobody can take it'),
      (error: unknown) => error,
    )
  }
  const noShelf = { hasShelf: false }
  t.notOk(isPassing(await failureOf(shelf(noShelf))))
  t.notOk(isPassing(await failureOf(shelf({ refusal: 'mailbox-full' }), shelf(noShelf))))
  t.ok(isPassing(await failureOf(shelf(noShelf), shelf({ isGone: true }))), 'it may come back')
  t.notOk(isPassing(await failureOf(shelf({ refusal: 'malformed' }))))
})

t.test('switches to another node if one serves wrong chunks', async (t) => {
  const honest = shelf()
  const liar = shelf()
  const file = fileOf(content, liar.key)
  const pieces = sealedPieces(file, content)
  honest.pieces.push(...pieces)
  liar.pieces.push(...pieces)
  const other = fileOf(content, liar.key)
  const lies: Shelf['lie'][] = [
    (number) => pieces[(number + 1) % pieces.length],
    () => new Uint8Array(randomBytes(pieces[0]?.length ?? 0)),
    (number) => sealPiece(other, number, content),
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

t.test('downloads a file while it is still being uploaded, also to another home node', async (t) => {
  const home = shelf()
  const gone = shelf({ isGone: true })
  const file = fileOf(content, gone.key)
  const pieces = sealedPieces(file, content)
  let asked = 0
  home.onRequest = () => {
    asked += 1
    if (asked % 3 === 0) home.pieces[home.pieces.length] = pieces[home.pieces.length]
  }
  t.ok((await taken(taking(file, gone, home), file.pieces)).equals(content))
})

t.test('times out with a reason if chunks do not appear', async (t) => {
  const home = shelf()
  const file = fileOf(content, home.key)
  const pieces = sealedPieces(file, content)
  await t.rejects(taken(taking(file, home), 1), { code: 'timeout', message: /not available/ })
  home.pieces.push(pieces[0], undefined)
  const taker = taking(file, home)
  t.equal((await taken(taker, 1)).length, pieceBytes)
  await t.rejects(taker.take(1), { code: 'timeout', message: /still uploading it/ })
  home.isGone = true
  await t.rejects(taken(taking(file, home), 1), { code: 'timeout' })
})
