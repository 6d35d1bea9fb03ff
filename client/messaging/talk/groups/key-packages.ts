/** Key packages to publish, and their secrets until a Welcome uses them. */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { KeyPackageSupply } from '../../mail/mail.js'
import {
  endOfKeyPackageMs,
  lastResortToleranceMs,
  makeKeyPackage,
  type OwnKeyPackage,
} from '../../mls/key-packages.js'
import { lastResortsMax, packagesMax } from '../state/limits.js'
import type { MessengerParts } from '../state/messenger-parts.js'
import type { PackageRow } from '../storage/message-store.js'
import type { Reading, Transaction } from '../storage/transactions.js'

/** A Welcome made at the last moment may lie at its sender, and then in a mailbox, as long as any letter. */
const graceMs = 28 * 86_400_000

export function keySupply(parts: MessengerParts): KeyPackageSupply {
  const { engine, timings, transactions, timeMs } = parts
  const makeOne = ({ isLastResort = false } = {}) => {
    const lifetimeMs = isLastResort ? timings.lastResortLifetimeMs : timings.keyPackageLifetimeMs
    return makeKeyPackage(engine, { nowMs: timeMs(), lifetimeMs, isLastResort })
  }
  return {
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
 * secrets are kept for long.
 */
function presentLastResort(
  { timings, timeMs }: MessengerParts,
  reading: Reading,
): PackageRow | undefined {
  const renewedMs = timings.lastResortLifetimeMs - timings.lastResortRenewalMs
  const leftMs = (row: PackageRow) => endOfKeyPackageMs(row.package) - timeMs()
  return reading
    .list('packages')
    .filter(({ isLastResort }) => isLastResort)
    .find((row) => leftMs(row) > renewedMs && leftMs(row) <= timings.lastResortLifetimeMs)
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
 * A last resort that was replaced may still be given out by a home node that was away. One wrong clock deletes no secret
 * that a Welcome still needs, here or at a home node where we read our mailbox.
 */
function dropOld({ clock }: MessengerParts, transaction: Transaction): void {
  const reads = transaction.list('homes').map(({ readAtMs }) => readAtMs)
  const nowMs = Math.min(clock.nowMs(), Math.max(0, ...reads))
  const rows = transaction.list('packages').sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
  for (const isLastResort of [false, true]) {
    const most = isLastResort ? lastResortsMax : packagesMax
    const alike = rows.filter((row) => row.isLastResort === isLastResort)
    for (const [i, row] of alike.entries()) {
      // Rows of earlier versions say that last resorts end with their time.
      const untilMs = isLastResort ? usedUntilMs(row.package, isLastResort) : row.untilMs
      if (untilMs < nowMs || i >= most) transaction.remove('packages', row.key)
    }
  }
}
