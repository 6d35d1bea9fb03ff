/**
 * Stores MLS key packages, which let others add an offline device to a group. Each package is handed out once. When
 * none is left, the device's last-resort package is handed out repeatedly. That one never expires, so a device stays
 * reachable however long it is offline.
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array, bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { DeviceKeyPackage, PublishKeyPackagesBody } from '../../proto/requests/messages.js'
import { randomFirstPosition, roundDownToDay, roundUpToDay } from './message-traces.js'

export type PublishedPackages = Omit<PublishKeyPackagesBody, 'kind'>

interface PackageRow {
  readonly position: number
  readonly package: Uint8Array
}

const lastResortPosition = 0

export interface KeyPackageLimits {
  readonly keyPackagesPerDevice: number
  /** Returns whether the node's quota has space for this many more bytes. */
  readonly hasSpaceFor: (name: string, bytes: number) => boolean
}

/** The key packages of all devices. Methods that write must run inside a transaction. */
export class KeyPackages {
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #limits: KeyPackageLimits
  #bytes: number

  constructor(sql: Database.Database, limits: KeyPackageLimits) {
    this.#statements = prepareStatements(sql)
    this.#limits = limits
    this.#bytes = this.#statements.sum.get()?.bytes ?? 0
  }

  /** The total size of all stored key packages. */
  get bytes(): number {
    return this.#bytes
  }

  /**
   * Adds the packages that are not stored yet. If the device then exceeds its limit, the oldest are deleted.
   * @returns The number of one-time packages that are available for this device.
   * @throws RefusedError `mailbox-full`
   */
  storePublishedPackages(
    name: string,
    device: Uint8Array,
    body: PublishedPackages,
    nowMs: number,
  ): number {
    this.#assertSpace(name, body)
    const { ofDevice, available } = this.#statements
    const before = ofDevice.all(name, device)
    const oneTime = before.filter(({ position }) => position !== lastResortPosition)
    if (body.lastResort !== undefined) {
      this.#remove(name, device, lastResortPosition)
      this.#add(name, device, { position: lastResortPosition, package: body.lastResort }, null)
    }
    const known = new Set(body.replace ? [] : oneTime.map((row) => bytesToHex(row.package)))
    const positions = body.replace ? [] : oneTime.map(({ position }) => position)
    if (body.replace) for (const { position } of oneTime) this.#remove(name, device, position)
    // The first position is random, so that positions do not reveal how many packages were handed out.
    let position = oneTime.at(-1)?.position ?? randomFirstPosition()
    const expiresAtMs = packageExpiryMs(nowMs, body.lifetimeSeconds)
    for (const one of body.packages) {
      if (known.has(bytesToHex(one))) continue
      known.add(bytesToHex(one))
      position += 1
      positions.push(position)
      this.#add(name, device, { position, package: one }, expiresAtMs)
    }
    const excess = Math.max(0, positions.length - this.#limits.keyPackagesPerDevice)
    for (const old of positions.slice(0, excess)) this.#remove(name, device, old)
    return available.get(name, device, nowMs)?.count ?? 0
  }

  /**
   * Hands out one key package for each of the devices that has any. A one-time package is deleted as it is handed out.
   * @param isLastResortOnly Whether to hand out only last-resort packages.
   */
  consumeOnePackagePerDevice(
    name: string,
    devices: readonly Uint8Array[],
    nowMs: number,
    isLastResortOnly: boolean,
  ): readonly DeviceKeyPackage[] {
    const { oldest, at } = this.#statements
    return devices.flatMap((device): DeviceKeyPackage[] => {
      const row = isLastResortOnly ? undefined : oldest.get(name, device, nowMs)
      if (row !== undefined) {
        this.#remove(name, device, row.position)
        return [{ device, package: asPlainUint8Array(row.package), isLastResort: false }]
      }
      const last = at.get(name, device, lastResortPosition)
      if (last === undefined) return []
      return [{ device, package: asPlainUint8Array(last.package), isLastResort: true }]
    })
  }

  devicesOf(name: string): readonly Uint8Array[] {
    return this.#statements.devices.all(name).map(({ device }) => asPlainUint8Array(device))
  }

  dropDevice(name: string, device: Uint8Array): void {
    for (const one of this.#statements.removeAll.all(name, device)) this.#bytes -= one.bytes
  }

  hasOneTimePackages(name: string): boolean {
    return this.#statements.anyOneTime.get(name) !== undefined
  }

  dropOneTimePackages(name: string): void {
    for (const one of this.#statements.removeOneTime.all(name)) this.#bytes -= one.bytes
  }

  /** Deletes up to `rowsMax` expired packages, and returns how many it deleted. */
  removeExpired(nowMs: number, rowsMax: number): number {
    const rows = this.#statements.expired.all(nowMs, rowsMax)
    for (const { name, device, position } of rows) this.#remove(name, device, position)
    return rows.length
  }

  #assertSpace(name: string, { packages, lastResort }: PublishedPackages): void {
    const more = packages.reduce((all, one) => all + one.length, lastResort?.length ?? 0)
    if (this.#limits.hasSpaceFor(name, more)) return
    throw new RefusedError('mailbox-full', 'This node has no space for more key packages.', 60_000)
  }

  #add(name: string, device: Uint8Array, row: PackageRow, expiresAtMs: number | null): void {
    this.#statements.insert.run(name, device, row.position, row.package, expiresAtMs)
    this.#bytes += row.package.length
  }

  #remove(name: string, device: Uint8Array, position: number): void {
    this.#bytes -= this.#statements.remove.get(name, device, position)?.bytes ?? 0
  }
}

/**
 * Returns the expiry time of packages published at `nowMs`, in whole days, because the exact time would reveal when the
 * device was online. It is rounded down, so no package is handed out after its lifetime, unless that is shorter than a
 * day. No client publishes such packages.
 */
function packageExpiryMs(nowMs: number, lifetimeSeconds: number): number {
  return Math.max(roundDownToDay(nowMs + lifetimeSeconds * 1_000), roundUpToDay(nowMs + 1))
}

/** Returns whether `devices` contains `device`. */
export function includesDevice(devices: readonly Uint8Array[], device: Uint8Array): boolean {
  return devices.some((one) => equalBytes(one, device))
}

function prepareStatements(sql: Database.Database) {
  return {
    ofDevice: sql.prepare<[string, Uint8Array], PackageRow>(
      'SELECT position, package FROM key_packages WHERE name = ? AND device = ? ORDER BY position',
    ),
    insert: sql.prepare(
      `INSERT INTO key_packages (name, device, position, package, expires_at_ms)
       VALUES (?, ?, ?, ?, ?)`,
    ),
    oldest: sql.prepare<[string, Uint8Array, number], PackageRow>(
      `SELECT position, package FROM key_packages
       WHERE name = ? AND device = ? AND position > 0 AND expires_at_ms > ?
       ORDER BY position LIMIT 1`,
    ),
    at: sql.prepare<[string, Uint8Array, number], PackageRow>(
      'SELECT position, package FROM key_packages WHERE name = ? AND device = ? AND position = ?',
    ),
    remove: sql.prepare<[string, Uint8Array, number], { bytes: number }>(
      `DELETE FROM key_packages WHERE name = ? AND device = ? AND position = ?
       RETURNING length(package) AS bytes`,
    ),
    removeAll: sql.prepare<[string, Uint8Array], { bytes: number }>(
      'DELETE FROM key_packages WHERE name = ? AND device = ? RETURNING length(package) AS bytes',
    ),
    anyOneTime: sql.prepare<[string]>('SELECT 1 FROM key_packages WHERE name = ? AND position > 0'),
    removeOneTime: sql.prepare<[string], { bytes: number }>(
      'DELETE FROM key_packages WHERE name = ? AND position > 0 RETURNING length(package) AS bytes',
    ),
    expired: sql.prepare<[number, number], { name: string; device: Buffer; position: number }>(
      `SELECT name, device, position FROM key_packages
       WHERE expires_at_ms IS NOT NULL AND expires_at_ms <= ? ORDER BY expires_at_ms LIMIT ?`,
    ),
    available: sql.prepare<[string, Uint8Array, number], { count: number }>(
      `SELECT count(*) AS count FROM key_packages
       WHERE name = ? AND device = ? AND position > 0 AND expires_at_ms > ?`,
    ),
    devices: sql.prepare<[string], { device: Buffer }>(
      'SELECT DISTINCT device FROM key_packages WHERE name = ?',
    ),
    sum: sql.prepare<[], { bytes: number }>(
      'SELECT coalesce(sum(length(package)), 0) AS bytes FROM key_packages',
    ),
  }
}
