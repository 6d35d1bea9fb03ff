/** Stores the push token of each device whose name has this home node, and the node that acts as its push relay. */
import type Database from 'better-sqlite3'
import type { RingPlace } from '../../proto/requests/push.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { includesDevice } from '../mailboxes/key-packages.js'
import { roundUpToDay } from '../mailboxes/message-traces.js'
import { withStoreFault } from '../store/fault.js'

/** A device of a name that can be sent push notifications. */
export interface PushDevice {
  readonly name: string
  readonly device: Uint8Array
}

/** The stored push tokens. Every method may throw or reject with a StoreFault. */
export class PushTokens {
  readonly #database: MailboxDatabase
  readonly #keepMs: number
  readonly #statements: ReturnType<typeof prepareStatements>

  constructor(database: MailboxDatabase, keepMs: number) {
    this.#database = database
    this.#keepMs = keepMs
    this.#statements = prepareStatements(database.sql)
  }

  get count(): number {
    return this.#readOrFault(({ count }) => count.get() ?? 0)
  }

  /**
   * Sets a device's push relay and token.
   * @param target Undefined to stop push notifications for the device.
   * @throws RefusedError `busy`
   */
  async setOrClearPushTarget(
    { name, device }: PushDevice,
    target: RingPlace | undefined,
    nowMs: number,
  ): Promise<void> {
    this.#database.assertQueueHasSpace()
    const untilMs = roundUpToDay(nowMs + this.#keepMs)
    await this.#database.write(() => {
      if (target === undefined) this.#statements.remove.run(name, device)
      else this.#statements.put.run(name, device, target.node, target.number, untilMs)
    })
  }

  pushTargetOf({ name, device }: PushDevice): RingPlace | undefined {
    return this.#readOrFault(({ find }) => find.get(name, device))
  }

  /** Returns whether any device of a name has a push token. */
  hasTokenForName(name: string): boolean {
    return this.#readOrFault(({ devicesOf }) => devicesOf.get(name) !== undefined)
  }

  async setNotificationDue(
    { name, device }: PushDevice,
    { isDue }: { readonly isDue: boolean },
  ): Promise<void> {
    await this.#database.write(() => this.#statements.setDue.run(Number(isDue), name, device))
  }

  /** Returns the devices for which a notification is due, such as those left over when the node stopped. */
  devicesDueForNotification(): readonly PushDevice[] {
    return this.#readOrFault(({ due }) => due.all())
  }

  /** Deletes the push tokens of all of a name's devices except `devices`. */
  async deleteTokensOfOtherDevices(name: string, devices: readonly Uint8Array[]): Promise<void> {
    const known = this.#readOrFault(({ devicesOf }) => devicesOf.all(name))
    const unlisted = known.filter((device) => !includesDevice(devices, device))
    if (unlisted.length === 0) return
    await this.#database.write(() => {
      for (const device of unlisted) this.#statements.remove.run(name, device)
    })
  }

  /** Deletes all push tokens of a name, including those that are still queued for writing. */
  async deleteTokensOf(name: string): Promise<void> {
    if (!this.#database.isBusy && !this.hasTokenForName(name)) return
    await this.#database.write(() => this.#statements.removeOfName.run(name))
  }

  hasExpired(nowMs: number): boolean {
    return this.#readOrFault(({ expired }) => expired.get(nowMs) !== undefined)
  }

  /** Deletes up to `rowsMax` expired tokens. Must run inside a transaction. */
  removeExpired(nowMs: number, rowsMax: number): void {
    this.#statements.removeExpired.run(nowMs, rowsMax)
  }

  #readOrFault<Result>(read: (statements: ReturnType<typeof prepareStatements>) => Result): Result {
    return withStoreFault('Numbers of devices cannot be read', () => read(this.#statements))
  }
}

function prepareStatements(sql: Database.Database) {
  const ofOne = 'WHERE name = ? AND device = ?'
  return {
    count: sql.prepare<[], number>('SELECT count(*) FROM ring_numbers').pluck(),
    find: sql.prepare<[string, Uint8Array], RingPlace>(
      `SELECT node, number FROM ring_numbers ${ofOne}`,
    ),
    devicesOf: sql
      .prepare<[string], Uint8Array>('SELECT device FROM ring_numbers WHERE name = ?')
      .pluck(),
    due: sql.prepare<[], PushDevice>('SELECT name, device FROM ring_numbers WHERE is_due = 1'),
    put: sql.prepare<[string, Uint8Array, Uint8Array, Uint8Array, number]>(
      `INSERT INTO ring_numbers VALUES (?, ?, ?, ?, 0, ?)
       ON CONFLICT (name, device) DO UPDATE
         SET node = excluded.node, number = excluded.number, expires_at_ms = excluded.expires_at_ms`,
    ),
    setDue: sql.prepare<[number, string, Uint8Array]>(
      `UPDATE ring_numbers SET is_due = ? ${ofOne}`,
    ),
    remove: sql.prepare<[string, Uint8Array]>(`DELETE FROM ring_numbers ${ofOne}`),
    removeOfName: sql.prepare<[string]>('DELETE FROM ring_numbers WHERE name = ?'),
    expired: sql.prepare<[number], unknown>(
      'SELECT 1 FROM ring_numbers WHERE expires_at_ms <= ? LIMIT 1',
    ),
    removeExpired: sql.prepare<[number, number]>(
      `DELETE FROM ring_numbers WHERE (name, device) IN
         (SELECT name, device FROM ring_numbers WHERE expires_at_ms <= ? LIMIT ?)`,
    ),
  }
}
