/**
 * An in-memory member store that behaves like a disk: a commit becomes durable only after a delay, and a crash before
 * that may keep or lose it.
 */
import type { SlotTable } from '../../cluster/checkpoints/frozen-set.js'
import type { MemberStore, StoredCertificate, TurnWrites } from '../../cluster/ports.js'
import { type RangeSet, rangeSetOf } from '../../cluster/rules/range-set.js'
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import { encodeCertificate } from '../../proto/names/certificate.js'
import {
  applyWrites,
  batchNumberMapKey,
  copyImage,
  createImage,
  type DiskImage,
} from './disk-image.js'

export interface DiskDeps {
  readonly nodeKey: Uint8Array
  /** The genesis to start with. If undefined, the disk starts empty and the genesis is the first manifest written. */
  readonly genesis: CertifiedManifest | undefined
  /** Returns the delay in ms until the next commit is durable. Undefined makes it durable before `commit` returns. */
  readonly syncMs: () => number | undefined
  readonly after: (ms: number, run: () => void) => () => void
  /** Called for each commit that becomes durable, before the driver is notified. */
  readonly onDurable: (writes: TurnWrites) => void
}

export interface SimulatedDisk extends MemberStore {
  /** The state that would survive a power failure. */
  readonly durable: DiskImage
  /** The number of commits that are not durable yet. */
  readonly unsynced: number
  /** Returns the certified slots in ascending order. */
  certifiedSlots(): readonly CertifiedSlot[]
  /**
   * Simulates a crash.
   * @param kept The number of unsynced commits that reach the disk anyway.
   */
  crash(kept: number): void
  backUp(): DiskImage
  restore(image: DiskImage): void
}

interface PendingCommit {
  readonly writes: TurnWrites
  /**
   * Undefined for a commit that may be lost. Such a commit is synced together with the next one that must be durable.
   */
  readonly onDurable: (() => void) | undefined
}

export function createDisk(deps: DiskDeps): SimulatedDisk {
  const { nodeKey } = deps
  let durable = createImage(deps.genesis)
  let visible = createImage(deps.genesis)
  let pending: PendingCommit[] = []
  let cancelSync: (() => void) | undefined

  function commit(writes: TurnWrites, onDurable: () => void): void {
    applyWrites(visible, writes, nodeKey)
    if (writes.mayBeLost === true) {
      pending.push({ writes, onDurable: undefined })
      onDurable()
      return
    }
    pending.push({ writes, onDurable })
    if (cancelSync === undefined) scheduleNextSync()
  }

  /** Starts the next sync. Commits become durable one at a time, in order. */
  function scheduleNextSync(): void {
    const ms = deps.syncMs()
    if (ms !== undefined) {
      cancelSync = deps.after(ms, completeNextSync)
      return
    }
    cancelSync = () => {}
    completeNextSync()
  }

  function completeNextSync(): void {
    cancelSync = undefined
    const firstRequired = pending.findIndex((one) => one.onDurable !== undefined)
    const synced = pending.splice(0, firstRequired + 1)
    for (const { writes } of synced) {
      applyWrites(durable, writes, nodeKey)
      deps.onDurable(writes)
    }
    if (pending.some((one) => one.onDurable !== undefined)) scheduleNextSync()
    synced.at(-1)?.onDurable?.()
  }

  return {
    ...createReadMethods(() => visible),
    commit,
    get durable() {
      return durable
    },
    get unsynced() {
      return pending.length
    },
    crash(kept) {
      cancelSync?.()
      cancelSync = undefined
      for (const { writes } of pending.slice(0, kept)) {
        applyWrites(durable, writes, nodeKey)
        deps.onDurable(writes)
      }
      pending = []
      visible = copyImage(durable)
    },
    backUp: () => copyImage(durable),
    restore(image) {
      durable = copyImage(image)
      visible = copyImage(image)
    },
  }
}

/** Returns the store's read methods, which always read the current image. */
function createReadMethods(
  image: () => DiskImage,
): Omit<MemberStore, 'commit'> & Pick<SimulatedDisk, 'certifiedSlots'> {
  const ranges: RangeSet = {
    get count() {
      return image().certificates.size
    },
    summary: (prefix) => cachedRangeSetOf(image()).summary(prefix),
    pairs: (prefix) => cachedRangeSetOf(image()).pairs(prefix),
  }
  return {
    certificateAt: (name, sequence) =>
      certificatesOf(image(), name).find(
        ({ certificate }) => certificate.registration.sequence === sequence,
      ),
    newest: (name) =>
      certificatesOf(image(), name).reduce<StoredCertificate | undefined>(
        (best, one) => (best === undefined || sequenceOf(one) > sequenceOf(best) ? one : best),
        undefined,
      ),
    certificateOf: (slot) => image().certificates.get(bytesToHex(slot)),
    encodedCertificateOfSlot(slot) {
      const stored = image().certificates.get(bytesToHex(slot))
      if (stored === undefined) return undefined
      return { bytes: encodeCertificate(stored.certificate), storedAtMs: stored.storedAtMs }
    },
    certifiedSlots: () => sortedSlots(image()),
    certifiedIdOfSlot: (slot) =>
      image().certificates.get(bytesToHex(slot))?.certificate.registration.id,
    certifiedAfter(after, countMax) {
      const sorted = sortedSlots(image())
      const from =
        after === undefined ? 0 : sorted.findIndex(({ slot }) => compareBytes(slot, after) > 0)
      return from === -1 ? [] : sorted.slice(from, from + countMax)
    },
    rangeSet: () => ranges,
    manifests: () => image().manifests,
    undecidedSlots: () => [...image().slots.values()],
    epochCloses: (epoch) => image().closings.get(epoch) ?? [],
    coverPages(epoch, member, length) {
      const pages = image().coverPages.get(batchNumberMapKey(epoch, member)) ?? []
      if (pages.length < length) throw new Error(`A cover of ${length} names has ${pages.length}`)
      return pages.slice(0, length)
    },
    settledEpoch: () => image().settled,
    seal: () => image().seal,
    evidence: () => [...image().evidence],
    vouchers: () => [...image().vouchers],
    batchNumber: (epoch, member) => image().batchNumbers.get(batchNumberMapKey(epoch, member)),
  }
}

function certificatesOf(image: DiskImage, name: string): StoredCertificate[] {
  return [...image.certificates.values()].filter(
    ({ certificate }) => certificate.registration.name === name,
  )
}

function sortedSlots(image: DiskImage): readonly CertifiedSlot[] {
  image.sorted ??= [...image.certificates.values()]
    .map(({ certificate }) => certificate.registration)
    .map(({ slot, id }) => ({ slot, id }))
    .sort((a, b) => compareBytes(a.slot, b.slot))
  return image.sorted
}

function cachedRangeSetOf(image: DiskImage): RangeSet {
  image.ranges ??= rangeSetOf(sortedSlots(image))
  return image.ranges
}

function sequenceOf({ certificate }: StoredCertificate): number {
  return certificate.registration.sequence
}

/** Returns a small set as it is now, as a table with a single bucket. */
export function snapshotOf(set: RangeSet): SlotTable {
  const [summary, pairs] = [set.summary(''), set.pairs('')]
  return {
    bits: 0,
    summaryOf: () => summary,
    pairsOf: () => pairs,
    summarise: (some) => rangeSetOf(some).summary(''),
  }
}
