/** Creates the key packages that this device publishes, and keeps their secrets until a Welcome uses them. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { welcomeRetentionMs } from '../../../proto/requests/kept-welcomes.js'
import type { KeyPackageSupply } from '../mail/mail.js'
import {
  keyPackageExpiryMs,
  lastResortToleranceMs,
  makeKeyPackage,
  type OwnKeyPackage,
} from '../mls/key-packages.js'
import { readMessageHeader } from '../mls/messages.js'
import { keyPackageSecretsMax, lastResortsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { keyPackageGraceMs } from '../runtime/timings.js'
import type { KeyPackageRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

const dayMs = 86_400_000

/**
 * Deletes the secrets of a key package that a Welcome has used. A last-resort package is only marked as used, because
 * other inviters may have it too.
 */
export function consumeKeyPackage(transaction: Transaction, row: KeyPackageRow): void {
  if (!row.isLastResort) transaction.remove('packages', row.key)
  else if (!row.isUsed) transaction.put('packages', { ...row, isUsed: true })
}

export function createKeyPackageSupply(deps: MessengerDeps): KeyPackageSupply {
  const { engine, timings, transactions, timeMs } = deps
  const makeOne = ({ isLastResort = false } = {}) => {
    const lifetimeMs = isLastResort ? timings.lastResortLifetimeMs : timings.keyPackageLifetimeMs
    return makeKeyPackage(engine, { nowMs: timeMs(), lifetimeMs, isLastResort })
  }
  /** The last-resort package that each home node has confirmed in this run, by node key in hex. */
  const published = new Map<string, Uint8Array>()
  const isNewDevice = transactions.list('packages').length === 0
  return {
    isNewAt: (node) => isNewDevice && !published.has(bytesToHex(node)),
    async notePublished(node, lastResort) {
      published.set(bytesToHex(node), lastResort)
      if (replacedLastResortPackages(deps, transactions, published).length === 0) return
      await transactions.step(async (transaction) => {
        // The later of the two clocks is used, so that a wrong clock can delay the deletion but not hasten it.
        const replacedAtMs = Math.max(timeMs(), deps.clock.nowMs())
        for (const row of replacedLastResortPackages(deps, transaction, published)) {
          transaction.put('packages', { ...row, replacedAtMs })
        }
      })
    },
    lifetimeSeconds: Math.floor(timings.keyPackageLifetimeMs / 1_000),
    async make(count, { withLastResort = false } = {}) {
      const packages: OwnKeyPackage[] = []
      for (let i = 0; i < count; i++) packages.push(await makeOne())
      const known = withLastResort ? reusableLastResort(deps, transactions) : undefined
      const made =
        withLastResort && known === undefined ? await makeOne({ isLastResort: true }) : undefined
      await transactions.step(async (transaction) => {
        pruneKeyPackages(deps, transaction)
        for (const one of packages) putKeyPackage(transaction, one)
        if (made !== undefined) putKeyPackage(transaction, made, { isLastResort: true })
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
 * Returns the newest last-resort package, unless it is due for replacement. Without this reuse, every short run of a
 * client would leave a package behind whose secrets are kept for a long time. A used package is replaced (RFC 9750),
 * but not within a day of its creation: anyone can use it, and could otherwise push secrets that are still needed
 * beyond `lastResortsMax`.
 */
function reusableLastResort(
  { timings, timeMs }: MessengerDeps,
  reading: RowReader,
): KeyPackageRow | undefined {
  const renewedMs = timings.lastResortLifetimeMs - timings.lastResortRenewalMs
  const remainingMs = (row: KeyPackageRow) => keyPackageExpiryMs(row.package) - timeMs()
  const isSpent = (row: KeyPackageRow) =>
    row.isUsed && remainingMs(row) <= timings.lastResortLifetimeMs - dayMs
  return currentLastResorts(reading).find(
    (row) =>
      !isSpent(row) &&
      remainingMs(row) > renewedMs &&
      remainingMs(row) <= timings.lastResortLifetimeMs,
  )
}

/** Returns the last-resort packages that a home node may still give out, newest first. */
function currentLastResorts(reading: RowReader): KeyPackageRow[] {
  return reading
    .list('packages')
    .filter(({ isLastResort, replacedAtMs }) => isLastResort && replacedAtMs === undefined)
    .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
}

/**
 * Returns the last-resort packages that every home node has replaced with a newer one. Returns none while a home node
 * has not answered.
 */
function replacedLastResortPackages(
  { homes }: MessengerDeps,
  reading: RowReader,
  published: ReadonlyMap<string, Uint8Array>,
): KeyPackageRow[] {
  const rows = currentLastResorts(reading)
  const positions = homes().map(({ node }) => {
    const bytes = published.get(bytesToHex(node))
    return rows.findIndex((row) => bytes !== undefined && equalBytes(row.package, bytes))
  })
  if (positions.length === 0 || positions.includes(-1)) return []
  return rows.slice(Math.max(...positions) + 1)
}

/** Returns the time until which a Welcome for this key package may still arrive. */
function usableUntilMs(keyPackage: Uint8Array, isLastResort: boolean): number {
  return (
    keyPackageExpiryMs(keyPackage) + keyPackageGraceMs + (isLastResort ? lastResortToleranceMs : 0)
  )
}

function putKeyPackage(
  transaction: Transaction,
  one: OwnKeyPackage,
  { isLastResort = false } = {},
): void {
  const { package: bytes, ref, secrets } = one
  const untilMs = usableUntilMs(bytes, isLastResort)
  const row = { key: bytesToHex(ref), place: transaction.nextNumber(), package: bytes, secrets }
  transaction.put('packages', { ...row, isLastResort, untilMs })
}

/**
 * Deletes the secrets of expired and surplus key packages. A last-resort package is deleted `keyPackageGraceMs` after all home
 * nodes have a newer one, once all mailboxes have been read up to that time. Until all have a newer one, a home node
 * that was down may still give it out. A single wrong clock, on this device or at a home node, never deletes a secret
 * that a Welcome still needs.
 */
function pruneKeyPackages({ clock, homes }: MessengerDeps, transaction: Transaction): void {
  const reads = transaction.list('homeNodes').map(({ readAtMs }) => readAtMs)
  const nowMs = Math.min(clock.nowMs(), Math.max(0, ...reads))
  const readAtMsOf = (node: Uint8Array) =>
    transaction.find('homeNodes', bytesToHex(node))?.readAtMs ?? 0
  const allReadMs = Math.min(nowMs, ...homes().map(({ node }) => readAtMsOf(node)))
  // A home node that has not been read since an absence may hold an old Welcome.
  const expiredBeforeMs = Math.max(allReadMs, nowMs - welcomeRetentionMs)
  const awaited = packagesOfWaitingWelcomes(transaction)
  const rows = transaction.list('packages').sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
  for (const isLastResort of [false, true]) {
    const most = isLastResort ? lastResortsMax : keyPackageSecretsMax
    const alike = rows.filter((row) => row.isLastResort === isLastResort)
    for (const [i, row] of alike.entries()) {
      // The time is recomputed for last-resort packages, because older clients stored it without the extra tolerance.
      const untilMs = isLastResort ? usableUntilMs(row.package, isLastResort) : row.untilMs
      const isObsolete =
        row.replacedAtMs !== undefined && row.replacedAtMs + keyPackageGraceMs < allReadMs
      const isUnneeded = (untilMs < expiredBeforeMs || isObsolete) && !awaited.has(row.key)
      if (isUnneeded || i >= most) transaction.remove('packages', row.key)
    }
  }
}

/** Returns the keys of the packages that fetched Welcomes refer to, while these wait for a lookup or for space. */
function packagesOfWaitingWelcomes(reading: RowReader): Set<string> {
  const refs = reading.list('waiting').flatMap(({ group, message }) => {
    const header = group === '' ? readMessageHeader(message) : undefined
    return header?.kind === 'welcome' ? header.keyPackageRefs : []
  })
  return new Set(refs.map((ref) => bytesToHex(ref)))
}
