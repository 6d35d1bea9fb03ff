/** Tests that the simulated disk conforms to `MemberStore`, and models durability, crashes and restores. */
import t from 'tap'
import type { TurnWrites } from '../../cluster/ports.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { createDisk, type SimulatedDisk } from '../../tools/simulator/disk.js'
import { createRandomStream } from '../../tools/simulator/random-streams.js'
import { noWrites, storeConformance } from '../cluster/store-conformance.js'
import { testFederation } from '../support/federation.js'

const federation = testFederation(4)
const [genesis] = federation.chain
const nodeKey = genesis.manifest.members[0]?.nodeKey ?? new Uint8Array()

storeConformance(t, 'simulated disk, at once', (nodeKey) => {
  const { after } = createVirtualTime(1_000)
  const disk = createDisk({
    nodeKey,
    after,
    genesis: undefined,
    syncMs: () => undefined,
    onDurable: () => {},
  })
  return { store: disk, reopen: () => reopened(disk), close: () => {} }
})

storeConformance(t, 'simulated disk, slow', (nodeKey) => {
  const time = createVirtualTime(1_000)
  const chance = createRandomStream(1, 'disk')
  const disk = createDisk({
    nodeKey,
    after: time.after,
    genesis: undefined,
    syncMs: () => chance.exponential(100),
    onDurable: () => {},
  })
  const flush = () => time.runUntil(time.nowMs + 60_000)
  return { store: disk, reopen: () => reopened(disk), close: () => {}, flush }
})

function reopened(disk: SimulatedDisk): SimulatedDisk {
  disk.crash(disk.unsynced)
  return disk
}

function slowDisk() {
  const time = createVirtualTime(1_000)
  const durable: TurnWrites[] = []
  const disk = createDisk({
    nodeKey,
    genesis,
    after: time.after,
    syncMs: () => 10,
    onDurable: (writes) => durable.push(writes),
  })
  return { time, disk, durable }
}

const numbered = (number: number): TurnWrites => ({
  ...noWrites,
  batchNumbers: [{ epoch: 0, member: 0, number, vote: undefined }],
})

t.test(
  'reads see writes that are not durable yet, and commits become durable in order',
  async (t) => {
    const { time, disk, durable } = slowDisk()
    const told: number[] = []
    disk.commit(numbered(1), () => told.push(1))
    disk.commit(numbered(2), () => told.push(2))
    t.equal(disk.batchNumber(0, 0)?.number, 2)
    t.equal(disk.unsynced, 2)
    t.strictSame(told, [])
    time.runUntil(10)
    t.strictSame(told, [1])
    t.equal(durable.length, 1)
    time.runUntil(20)
    t.strictSame(told, [1, 2])
  },
)

t.test(
  'a crash loses all or some unsynced commits, and runs none of their callbacks',
  async (t) => {
    const { time, disk } = slowDisk()
    const told: number[] = []
    for (const number of [1, 2, 3]) disk.commit(numbered(number), () => told.push(number))
    disk.crash(1)
    t.equal(disk.batchNumber(0, 0)?.number, 1)
    time.runUntil(1_000)
    t.strictSame(told, [])
    t.equal(disk.batchNumber(0, 0)?.number, 1)
  },
)

t.test(
  'a non-durable commit is confirmed at once, lost in a crash, and durable with the next commit',
  async (t) => {
    const { time, disk, durable } = slowDisk()
    const told: number[] = []
    const lossy = (number: number) =>
      disk.commit({ ...numbered(number), mayBeLost: true }, () => told.push(number))
    lossy(1)
    t.strictSame(told, [1])
    time.runUntil(1_000)
    t.equal(durable.length, 0)
    disk.crash(0)
    t.equal(disk.batchNumber(0, 0), undefined)
    lossy(2)
    disk.commit(numbered(3), () => told.push(3))
    time.runUntil(2_000)
    t.strictSame(told, [1, 2, 3])
    t.equal(durable.length, 2)
  },
)

t.test('a restored disk loses everything written after the backup', async (t) => {
  const { time, disk } = slowDisk()
  disk.commit(numbered(1), () => {})
  time.runUntil(10)
  const image = disk.backUp()
  disk.commit(numbered(2), () => {})
  time.runUntil(20)
  disk.crash(0)
  disk.restore(image)
  t.equal(disk.batchNumber(0, 0)?.number, 1)
})
