/**
 * `epoch-process.js STORE`: measures an epoch change for names.ts. A member with many names begins to enter the next
 * epoch, is stopped halfway, and resumes after a restart. Two other members close the epoch with the same names.
 */
import process from 'node:process'
import { createDriver } from '../../cluster/driver.js'
import type { Driver } from '../../cluster/ports.js'
import { PackedPairs } from '../../cluster/wire/packed-pairs.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { defaultSettings } from '../../node/settings.js'
import { openNameStore } from '../../node/store/store.js'
import { realTimers } from '../../node/timers.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signEpochClose } from '../../proto/decisions/epoch-close.js'
import {
  memberIndexes,
  nextManifest,
  nodeSignerOf,
  permuteIndex,
  syntheticName,
  votingSignerOf,
} from './synthetic-names.js'

export interface EpochFigures {
  /**
   * The time from the decided manifest until the member votes in the new epoch, without the time that it was stopped.
   */
  readonly changeMs: number
  /** The longest gap between two consecutive lookups. */
  readonly waitMs: number
  readonly memoryMiB: number
  readonly stopMs: number
  readonly startMs: number
}

const [path = ''] = process.argv.slice(2)
const { publicKey: nodeKey } = nodeSignerOf(0)
const store = openNameStore(path, { nodeKey })
const { names } = store.counts()
const [genesis] = store.manifests()
if (genesis === undefined) throw new Error('A store of synthetic names')
const others = memberIndexes.slice(1)
const idOf = (member: number) => bytesToHex(nodeSignerOf(member).publicKey)
const certified = packAllCertifiedNames()

/** Returns all certified names in the packed form in which the other members' epoch closes arrive from the network. */
function packAllCertifiedNames(): PackedPairs {
  const pairs = new PackedPairs()
  for (let after: Uint8Array | undefined; ;) {
    const page = store.certifiedAfter(after, 10_000)
    pairs.add(page)
    after = page.at(-1)?.slot
    if (after === undefined) return pairs
  }
}

/**
 * Starts the driver and simulates the other members' batch-number answers, which it needs before it trusts its stored
 * votes.
 */
function startDriver(): Driver {
  const driver = createDriver({
    store,
    nodeKey,
    overlay: new DeferredOverlay(),
    timers: realTimers(Date.now),
    signatures: nodeSignatures,
    settings: defaultSettings.deciding,
    keys: { signer: (epoch) => votingSignerOf(0, epoch), erase: () => undefined },
    onFault: (fault) => {
      throw fault
    },
  })
  for (const other of others) {
    for (const epoch of driver.chain.keys()) {
      driver.receive(idOf(other), { kind: 'batch-number', epoch, member: 0, vote: undefined })
    }
  }
  return driver
}

let longestMs = 0
let lookups = 0

/**
 * Looks up names one after another until `condition` is true.
 * @returns how long that took, in ms
 */
async function lookUpUntil(driver: Driver, condition: () => boolean): Promise<number> {
  const started = performance.now()
  for (let last = started; !condition();) {
    await new Promise((resolve) => setImmediate(resolve))
    lookups += 1
    const known = driver.lookUpName(syntheticName(permuteIndex(lookups % names, names)))
    if (known.kind !== 'certificate') throw new Error(`A name is ${known.kind}`)
    const now = performance.now()
    longestMs = Math.max(longestMs, now - last)
    last = now
  }
  return performance.now() - started
}

const first = startDriver()
await lookUpUntil(first, () => first.status.voting === true)
longestMs = 0
first.receive(idOf(1), { kind: 'manifest', manifest: nextManifest(genesis) })
let changeMs = await lookUpUntil(first, () => (first.status.epochWork?.names ?? 0) > names / 2)
const stopping = performance.now()
await new Promise<void>((idle) => first.close(idle))
const stopMs = performance.now() - stopping

const starting = performance.now()
const driver = startDriver()
const startMs = performance.now() - starting
changeMs += await lookUpUntil(driver, () => store.epochCloses(0).length > 0)
const [own] = store.epochCloses(0)
if (own === undefined) throw new Error('It has closed')
for (const member of others.slice(0, 2)) {
  const closing = signEpochClose({ ...own.closing, member }, votingSignerOf(member, 0))
  driver.receive(idOf(member), { kind: 'closing', closing, cover: { certified, locks: [] } })
}
changeMs += await lookUpUntil(driver, () => driver.status.voting === true)
const figures: EpochFigures = {
  changeMs,
  stopMs,
  startMs,
  waitMs: longestMs,
  memoryMiB: process.resourceUsage().maxRSS / 1_024,
}
process.stdout.write(JSON.stringify(figures))
driver.close(() => store.close())
