import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { rangeSetOf } from '../../cluster/rules/range-set.js'
import { hasTable, migrateToLatestSchema } from '../../node/store/migrations.js'
import { openRangeDigests, type RangeDigests } from '../../node/store/range-digests.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { openSlotProof } from '../../proto/checkpoints/slot-proof.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { pairs, pairWithPrefix } from '../cluster/certified-pairs.js'

/** The density of a store with 250 million names: 4,096 names per stored range, and a 64th of that per bucket. */
const crowdOfRange = 4_096
const crowdOfBucket = crowdOfRange / 64

/**
 * Opens the range digests of a database, and counts the rows that they read.
 * @param bucketNamesMax By default so low that buckets are split as often as possible.
 */
function counted(database: Database.Database, bucketNamesMax = 1e-4) {
  let rows = 0
  const prepare = database.prepare.bind(database)
  const watched = Object.assign(Object.create(database) as Database.Database, {
    prepare: (sql: string) => {
      const statement = prepare<unknown[], unknown>(sql)
      const all = statement.all.bind(statement)
      return Object.assign(statement, {
        all: (...given: unknown[]) => {
          const found = all(...given)
          if (sql.includes('slot BETWEEN')) rows += found.length
          return found
        },
      })
    },
  })
  const digests = openRangeDigests(watched, 1_000, bucketNamesMax)
  const rowsReadFor = (work: () => void): number => {
    const before = rows
    work()
    return rows - before
  }
  return { digests, rowsReadFor }
}

function newDatabase(t: Test) {
  const database = new Database(':memory:')
  t.teardown(() => database.close())
  migrateToLatestSchema(database)
  const insert = database.prepare(`INSERT INTO certificates VALUES (?, 0, ?, ?, x'00', 0)`)
  const add = (to: RangeDigests, pairs: readonly CertifiedSlot[]) => {
    for (const { slot, id } of pairs) insert.run(bytesToHex(slot), slot, id)
    to.add(pairs.map(({ slot }) => slot))
  }
  return { database, add }
}

t.test(
  'adding a name reads only its bucket, however many names its stored range has',
  async (t) => {
    const { database, add } = newDatabase(t)
    const crowd = Array.from({ length: crowdOfRange + 30 }, (_, i) =>
      pairWithPrefix('abcd', `${i}`),
    )
    let here = crowdOfRange
    /**
     * Adds names one at a time, as a node receives them.
     * @returns The number of rows read for each.
     */
    const rowsOfFurther = ({ digests, rowsReadFor }: ReturnType<typeof counted>, count: number) =>
      Array.from({ length: count }, () => {
        add(digests, crowd.slice(here, here + 1))
        here += 1
        const rows = rowsReadFor(() => digests.summary(''))
        const expected = rangeSetOf(crowd.slice(0, here))
        for (const prefix of ['', 'abc', 'abcd', 'abcd0', 'abce']) {
          t.strictSame(digests.summary(prefix), expected.summary(prefix), `'${prefix}' of ${here}`)
        }
        return rows
      })

    const writer = counted(database)
    // This many names force the digests to be written to disk.
    const atFirst = writer.rowsReadFor(() => add(writer.digests, crowd.slice(0, crowdOfRange)))
    t.equal(atFirst, crowdOfRange)
    const each = rowsOfFurther(writer, 10)
    t.ok(Math.max(...each) < 2 * crowdOfBucket, `${each.join(', ')} rows`)

    // After a crash, only the digest of the whole range is known, so its buckets are read once.
    const next = counted(database)
    const [first = 0, ...later] = rowsOfFurther(next, 10)
    t.equal(first, here - later.length)
    t.ok(Math.max(...later) < 2 * crowdOfBucket, `${later.join(', ')} rows`)

    // After a clean stop, startup reads no rows, and later additions cost no more than without the restart.
    next.digests.leave()
    const last = counted(database)
    const atStart = last.rowsReadFor(() => last.digests.summary(''))
    t.equal(atStart, 0)
    const afterStop = rowsOfFurther(last, 10)
    t.ok(Math.max(...afterStop) < 2 * crowdOfBucket, `${afterStop.join(', ')} rows`)
  },
)

t.test(
  'digests stay correct after any sequence of stops and crashes, while buckets are split',
  async (t) => {
    const { database, add } = newDatabase(t)
    const all: CertifiedSlot[] = []
    // With about 700 names per run, every second run writes the range digests before it ends.
    const ends = 'stop stop crash stop crash crash stop crash crash crash stop stop'.split(' ')
    for (const [run, end] of ends.entries()) {
      // Buckets are split at 1,311, 2,622 and 5,243 names.
      const { digests } = counted(database, 0.02)
      for (let step = 0; step < 7; step++) {
        // Most ranges get names in some runs only.
        const prefixes = ['0000', 'ffff', `ab0${run % 3}`, `ab1${run % 4}`]
        const more = prefixes.flatMap((prefix) =>
          Array.from({ length: 25 }, (_, i) =>
            pairWithPrefix(prefix, `${prefix} ${run} ${step} ${i}`),
          ),
        )
        // A single name leaves the other buckets of its range as they were loaded.
        more.push(pairWithPrefix(`cd0${step}`, `one ${run} ${step}`))
        add(digests, more)
        all.push(...more)
        if (step % 3 === 1) digests.advance(256)
      }
      if (end === 'stop') digests.leave()
      t.equal(digests.count, all.length)
      t.strictSame(digests.summary(''), rangeSetOf(all).summary(''), `run ${run}`)
    }
    t.ok(hasTable(database, 'bucket_digests'))

    database.exec("UPDATE bucket_digests SET digests = x'000100' WHERE first_byte = 0")
    const { digests } = counted(database, 0.02)
    const more = [pairWithPrefix('0000', 'last')]
    add(digests, more)
    t.strictSame(
      digests.summary(''),
      rangeSetOf([...all, ...more]).summary(''),
      'with a damaged row',
    )
  },
)

t.test('a store whose buckets were never split gets no new table', async (t) => {
  const { database, add } = newDatabase(t)
  const digests = openRangeDigests(database)
  add(digests, pairs(100, 'few'))
  digests.leave()
  t.notOk(hasTable(database, 'bucket_digests'))
})

t.test('a snapshot keeps its pairs, digests and proofs while names are added', async (t) => {
  const { database, add } = newDatabase(t)
  const all: CertifiedSlot[] = []
  const absent = pairs(20, 'absent')
  const check = (snapshot: FrozenSet, count: number, label: string) => {
    const expected = rangeSetOf(all.slice(0, count))
    const prefixes = ['', 'a', 'ab', 'abc', 'abcd', 'abcd7']
    const asked = [...absent, ...all.filter((_, i) => i % 37 === 0)]
    const ids = new Map(
      expected.pairs('').map(({ slot, id }) => [bytesToHex(slot), bytesToHex(id)]),
    )
    const provenId = ({ slot }: CertifiedSlot) => {
      const id = openSlotProof(snapshot.prove(slot), expected.summary('').digest, slot)
      return id && bytesToHex(id)
    }
    t.strictSame(
      [prefixes.map((one) => snapshot.summary(one)), snapshot.pairs('abcd'), asked.map(provenId)],
      [
        prefixes.map((one) => expected.summary(one)),
        expected.pairs('abcd'),
        asked.map(({ slot }) => ids.get(bytesToHex(slot))),
      ],
      label,
    )
  }

  for (const [run, end] of ['crash', 'stop', 'crash', 'stop'].entries()) {
    // Buckets are split at 656 and 1,311 names, and the digests are written to disk after every 1,000.
    const { digests } = counted(database, 0.01)
    const taken: { snapshot: FrozenSet; count: number }[] = []
    for (let step = 0; step < 3; step++) {
      taken.push({ snapshot: new FrozenSet(digests.snapshot()), count: all.length })
      const crowded = Array.from({ length: 20 }, (_, i) =>
        pairWithPrefix('abcd', `${run} ${step} ${i}`),
      )
      const more = [...crowded, ...pairs(130, `${run} ${step}`)]
      add(digests, more)
      all.push(...more)
    }
    digests.advance(256)
    for (const { snapshot, count } of taken) check(snapshot, count, `run ${run}, ${count} names`)
    if (end === 'stop') digests.leave()
  }
})
