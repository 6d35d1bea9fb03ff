/** Key packages to publish, and their secrets until a Welcome uses them. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { KeyPackageSupply } from '../mail/mail.js'
import {
  endOfKeyPackageMs,
  lastResortToleranceMs,
  makeKeyPackage,
  type OwnKeyPackage,
} from '../mls/key-packages.js'
import { lastResortsMax, packagesMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { PackageRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

const dayMs = 86_400_000
/** A Welcome made at the last moment may lie at its sender, and then in a mailbox, as long as any letter. */
const graceMs = 28 * dayMs

/** Deletes the secrets of a key package that a Welcome has used. A last resort is marked instead: others may have it too. */
export function consumeKeyPackage(transaction: Transaction, row: PackageRow): void {
  if (!row.isLastResort) transaction.remove('packages', row.key)
  else if (!row.isUsed) transaction.put('packages', { ...row, isUsed: true })
}

export function keySupply(parts: MessengerParts): KeyPackageSupply {
  const { engine, timings, transactions, timeMs } = parts
  const makeOne = ({ isLastResort = false } = {}) => {
    const lifetimeMs = isLastResort ? timings.lastResortLifetimeMs : timings.keyPackageLifetimeMs
    return makeKeyPackage(engine, { nowMs: timeMs(), lifetimeMs, isLastResort })
  }
  /** The last resort that each home node (hex) has confirmed in this run. */
  const published = new Map<string, Uint8Array>()
  const isNewDevice = transactions.list('packages').length === 0
  return {
    isNewAt: (node) => isNewDevice && !published.has(bytesToHex(node)),
    async notePublished(node, lastResort) {
      published.set(bytesToHex(node), lastResort)
      if (newlyReplaced(parts, transactions, published).length === 0) return
      await transactions.step(async (transaction) => {
        // The later of the two clocks: a wrong one may delay the deletion, but not hasten it.
        const replacedAtMs = Math.max(timeMs(), parts.clock.nowMs())
        for (const row of newlyReplaced(parts, transaction, published)) {
          transaction.put('packages', { ...row, replacedAtMs })
        }
      })
    },
    lifetimeSeconds: Math.floor(timings.keyPackageLifetimeMs / 1_000),
    async make(count, { withLastResort = false } = {}) {
      const packages: OwnKeyPackage[] = []
      for (let i = 0; i < count; i++) packages.push(await makeOne())
      const known = withLastResort ? presentLastResort(parts, transactions) : undefined
      const made =
        withLastResort && known === undefined ? await makeOne({ isLastResort: true }) : undefined
      await transactions.step(async (transaction) => {
        dropOld(parts, transaction)
        for (const one of packages) put(transaction, one)
        if (made !== undefined) put(transaction, made, { isLastResort: true })
      })
      const lastResort = (known ?? made)?.package
      return {
        packages: packages.map((one) => one.package),
        ...(lastResort && { lastResort }),
      }
    },
  }
}

/**
 * The newest one, unless it is time for another. Otherwise short runs of a program would each leave one behind, whose
 * secrets are kept for long. One that was used is replaced (RFC 9750), but not on the day on which it was made:
 * anybody can use it, and could otherwise push secrets that are still needed beyond `lastResortsMax`.
 */
function presentLastResort(
  { timings, timeMs }: MessengerParts,
  reading: Reading,
): PackageRow | undefined {
  const renewedMs = timings.lastResortLifetimeMs - timings.lastResortRenewalMs
  const leftMs = (row: PackageRow) => endOfKeyPackageMs(row.package) - timeMs()
  const isSpent = (row: PackageRow) =>
    row.isUsed && leftMs(row) <= timings.lastResortLifetimeMs - dayMs
  return currentLastResorts(reading).find(
    (row) =>
      !isSpent(row) && leftMs(row) > renewedMs && leftMs(row) <= timings.lastResortLifetimeMs,
  )
}

/** Returns the last resorts that a home node may still give out, the newest first. */
function currentLastResorts(reading: Reading): PackageRow[] {
  return reading
    .list('packages')
    .filter(({ isLastResort, replacedAtMs }) => isLastResort && replacedAtMs === undefined)
    .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
}

/** Returns the last resorts that are older than those at all home nodes, and none while a home node has not answered. */
function newlyReplaced(
  { homes }: MessengerParts,
  reading: Reading,
  published: ReadonlyMap<string, Uint8Array>,
): PackageRow[] {
  const rows = currentLastResorts(reading)
  const positions = homes().map(({ node }) => {
    const bytes = published.get(bytesToHex(node))
    return rows.findIndex((row) => bytes !== undefined && equalBytes(row.package, bytes))
  })
  if (positions.length === 0 || positions.includes(-1)) return []
  return rows.slice(Math.max(...positions) + 1)
}

/** How long somebody may use it. */
function usedUntilMs(keyPackage: Uint8Array, isLastResort: boolean): number {
  return endOfKeyPackageMs(keyPackage) + graceMs + (isLastResort ? lastResortToleranceMs : 0)
}

function put(transaction: Transaction, one: OwnKeyPackage, { isLastResort = false } = {}): void {
  const { package: bytes, ref, secrets } = one
  const untilMs = usedUntilMs(bytes, isLastResort)
  const row = { key: bytesToHex(ref), place: transaction.nextNumber(), package: bytes, secrets }
  transaction.put('packages', { ...row, isLastResort, untilMs })
}

/**
 * A last resort is deleted `graceMs` after all home nodes have a newer one, once all mailboxes have been read up to then. Until
 * they have, a home node that was away may still give it out. One wrong clock deletes no secret that a Welcome still needs,
 * here or at a home node where we read our mailbox.
 */
function dropOld({ clock, homes }: MessengerParts, transaction: Transaction): void {
  const reads = transaction.list('homes').map(({ readAtMs }) => readAtMs)
  const nowMs = Math.min(clock.nowMs(), Math.max(0, ...reads))
  const readAtMsOf = (node: Uint8Array) =>
    transaction.find('homes', bytesToHex(node))?.readAtMs ?? 0
  const allReadMs = Math.min(nowMs, ...homes().map(({ node }) => readAtMsOf(node)))
  const rows = transaction.list('packages').sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
  for (const isLastResort of [false, true]) {
    const most = isLastResort ? lastResortsMax : packagesMax
    const alike = rows.filter((row) => row.isLastResort === isLastResort)
    for (const [i, row] of alike.entries()) {
      // Rows of earlier versions say that last resorts end with their time.
      const untilMs = isLastResort ? usedUntilMs(row.package, isLastResort) : row.untilMs
      const isObsolete = row.replacedAtMs !== undefined && row.replacedAtMs + graceMs < allReadMs
      if (untilMs < nowMs || isObsolete || i >= most) transaction.remove('packages', row.key)
    }
  }
}
