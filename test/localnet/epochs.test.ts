import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { encryptionKeyPair, multiplyBasePoint } from '../../client/mixnet/wire/sphinx/keys.js'
import { initialEpochId } from '../../proto/nym-api/epochs.js'
import { type EpochLengths, EpochSchedule } from '../../tools/localnet/network/epochs.js'
import { followExternalEpochSchedule } from '../../tools/localnet/network/follow-epochs.js'
import { MixKeys } from '../../tools/localnet/network/mix-keys.js'
import { openStorage } from '../../tools/localnet/store/storage.js'
import { matches } from '../support/matches.js'

const lengths: EpochLengths = { epochMs: 1000, rotationEpochs: 3 }
const root = encryptionKeyPair(Buffer.alloc(32, 7))

/** Computes the rotation id as clients do. */
const rotationOf = (epochs: EpochSchedule) =>
  (epochs.current().id - initialEpochId(epochs.origin)) / epochs.origin.rotationEpochs

t.test('epochs follow the clock, and rotations follow the epochs', async (t) => {
  let now = 5_000_500
  const epochs = new EpochSchedule(() => now, lengths, undefined)
  const first = epochs.current()
  matches(t, first, { id: 1001, startMs: 5_000_500, rotationId: 2, isFirst: true, isLast: false })
  now += 999
  t.equal(epochs.current(), first, 'the same object for a whole epoch')
  for (const [id, rotationId, isFirst, isLast] of [
    [1002, 2, false, false],
    [1003, 2, false, true],
    [1004, 3, true, false],
    [1005, 3, false, false],
  ] as const) {
    now += 1000
    const startMs = 5_000_500 + (id - 1001) * 1000
    matches(t, epochs.current(), { id, startMs, rotationId, isFirst, isLast })
    t.equal(Math.floor(rotationOf(epochs)), rotationId)
  }
  now -= 1_000_000
  matches(
    t,
    epochs.current(),
    { id: 1001 },
    'a clock that is set back does not lead before the start',
  )
})

t.test('a rotation can be started early', async (t) => {
  let now = 0
  const epochs = new EpochSchedule(() => now, lengths, undefined)
  for (let rotation = 3; rotation < 1000; rotation++) {
    now += 100
    const before = epochs.current().id
    epochs.rotate()
    const { id, rotationId, startMs, isFirst } = epochs.current()
    const fits =
      id > before && initialEpochId(epochs.origin) >= 0 && rotationOf(epochs) === rotation
    if (!fits || rotationId !== rotation || startMs !== now || !isFirst) t.fail(`at ${rotation}`)
  }
  matches(t, epochs.current(), { rotationId: 999, startMs: now })
})

t.test('a restarted network continues its epoch count', async (t) => {
  let now = 0
  const before = new EpochSchedule(() => now, lengths, undefined)
  now = 4_500
  const same = new EpochSchedule(() => now, lengths, before.origin)
  t.strictSame(same.current(), before.current())
  const other = new EpochSchedule(() => now, { epochMs: 50, rotationEpochs: 2000 }, before.origin)
  matches(
    t,
    other.current(),
    { rotationId: 4, startMs: 4_500, isFirst: true },
    'with other lengths anew',
  )
  t.ok(other.current().id > before.current().id)
  t.equal(rotationOf(other), 4)
})

t.test('the keys that decrypt a packet depend on its rotation flag and the epoch', async (t) => {
  let now = 0
  const epochs = new EpochSchedule(() => now, lengths, undefined)
  const keys = new MixKeys(root, epochs)
  const known = new Map<string, number>([[root.rawPublicKey.toString('hex'), 1]])
  /**
   * Returns the public keys that are tried for a rotation flag. Each is later identified by the rotation in which it is
   * current.
   */
  const rotations = (keyRotation: number) =>
    keys.candidatePrivateKeys(keyRotation).map((key) => multiplyBasePoint(key).toString('hex'))
  const name = () =>
    known.set(keys.publicKey(epochs.current()).toString('hex'), epochs.current().rotationId)
  const told: string[][] = []
  for (let epoch = 0; epoch < 7; epoch++) {
    name()
    told.push(rotations(0), rotations(1), rotations(2))
    now += 1000
  }
  t.strictSame(
    told.map((some) => some.map((key) => known.get(key))),
    [
      // The columns are the flags unknown, odd and even. In the first epoch of a rotation, the previous key is also
      // valid.
      [[2, 1], [1], [2]],
      [[2], [], [2]],
      // In the last epoch of a rotation, the next key is also valid.
      [[2, 3], [3], [2]],
      [[3, 2], [3], [2]],
      [[3], [3], []],
      [[3, 4], [3], [4]],
      [[4, 3], [3], [4]],
    ].flat(),
  )
  const again = new MixKeys(root, epochs)
  t.strictSame(
    again.publicKey(epochs.current()),
    keys.publicKey(epochs.current()),
    'the same after a restart',
  )
})

t.test('rotations can last a single epoch', async (t) => {
  let now = 0
  const epochs = new EpochSchedule(() => now, { epochMs: 1000, rotationEpochs: 1 }, undefined)
  const keys = new MixKeys(root, epochs)
  const before = keys.publicKey(epochs.current())
  now += 1000
  t.notOk(keys.publicKey(epochs.current()).equals(before))
  t.strictSame(keys.candidatePrivateKeys(0).map(multiplyBasePoint), [
    keys.publicKey(epochs.current()),
    before,
  ])
})

t.test('epochs follow an external nym-api, unless stored ones exist', async (t) => {
  const server = createServer((_request, response) => {
    const start = new Date(7_000_000).toISOString()
    response.end(
      JSON.stringify({
        key_rotation_state: { validity_epochs: 24, initial_epoch_id: 0 },
        current_absolute_epoch_id: 2_400,
        current_epoch_start: start,
        epoch_duration: { secs: 3_600, nanos: 0 },
        progress: { current_key_rotation_id: 100, current_rotation_starting_epoch: 2_400 },
      }),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  const storage = await openStorage(undefined, {
    clientsMax: 1,
    messagesPerClientMax: 1,
    bytesPerClientMax: 1,
    bytesPerGatewayMax: 1,
    messageAgeMsMax: 1,
  })
  const idAfter = async (isKept: boolean) => {
    const epochs = new EpochSchedule(() => 7_000_000, lengths, undefined)
    epochs.isKept = isKept
    const following = followExternalEpochSchedule([`http://127.0.0.1:${port}/api`], epochs, storage)
    while (!following.areKnown) await pause(10)
    await following.close()
    return epochs.current().id
  }
  t.equal(await idAfter(false), 2_400)
  t.equal(await idAfter(true), 1_001)
})
