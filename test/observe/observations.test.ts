/**
 * Tests what a node observes of files. The observer must notice each file, and each user who downloads one under a
 * name.
 */
import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { encodeRequest, type RequestBody } from '../../proto/requests/requests.js'
import { inferContactPairs } from '../../tools/observe/link-names.js'
import { ObservationCollector } from '../../tools/observe/observations.js'

const fileId = new Uint8Array(32).fill(7)
const left = (number: number): RequestBody => ({
  kind: 'shelve',
  name: 'ben',
  fileId,
  number,
  pieces: 2,
  piece: new Uint8Array(2_000),
})
const taken = (number: number): RequestBody => {
  return { kind: 'take-piece', fileId, number, bytesMax: 20_000 }
}

function seen(...said: readonly (readonly [atMs: number, tag: string, body: RequestBody])[]) {
  const reader = new ObservationCollector()
  for (const [atMs, tag, body] of said) {
    const hex = bytesToHex(encodeRequest({ id: new Uint8Array(16), body }))
    reader.addRecordingEntry({ kind: 'frame', atMs, tag, hex })
  }
  return reader
}

t.test('each file is recorded once, and so is each downloader', async (t) => {
  const { files, takes, facts } = seen(
    [10, 'a', left(0)],
    [20, 'a', left(1)],
    [30, 'b', taken(0)],
    [40, 'b', taken(1)],
    [50, 'c', taken(0)],
  )
  t.strictSame(files, [{ atMs: 10, name: 'ben' }])
  t.strictSame(takes, [
    { atMs: 30, name: 'ben' },
    { atMs: 50, name: 'ben' },
  ])
  t.equal(inferContactPairs(facts).named.size, 0, 'nobody says who that is')
})

t.test(
  'a user who downloads a file under the sender tag of a login is linked to its owner',
  async (t) => {
    const leaves: RequestBody = {
      kind: 'logout',
      name: 'ann',
      device: new Uint8Array(33).fill(2),
      challenge: new Uint8Array(32),
      signature: new Uint8Array(64),
    }
    const { facts } = seen([10, 'a', left(0)], [20, 'b', taken(0)], [30, 'b', leaves])
    t.strictSame([...inferContactPairs(facts).named], ['ann ben'])
  },
)
