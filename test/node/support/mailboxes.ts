/** Helpers that open mailboxes on a temporary database and build test messages. */
import { createHash, randomBytes } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { openMailboxDatabase } from '../../../node/mailboxes/database.js'
import { openMailboxes } from '../../../node/mailboxes/mailboxes.js'
import { defaultMailboxSettings, type MailboxSettings } from '../../../node/mailboxes/settings.js'
import type { StoreOptions } from '../../../node/mailboxes/store-message.js'
import { type RefusalCode, RefusedError } from '../../../proto/errors.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { RelayedMessage } from '../../../proto/requests/relay.js'
import { type CleanUp, temporaryDirectory } from './directory.js'

export const startMs = 1_795_228_800_000
export const retentionMs = 14 * 86_400_000

/** Returns a fake device key. Mailboxes only require that it has 33 bytes. */
export function deviceKey(number: number): Uint8Array {
  const key = new Uint8Array(33).fill(number)
  key[0] = 2
  return key
}

export interface TestMessage extends RelayedMessage {
  readonly receiptKey: Uint8Array
}

export function messageTo(recipient: string, changes: Partial<TestMessage> = {}): TestMessage {
  const { receiptKey = new Uint8Array(randomBytes(32)) } = changes
  return {
    recipient,
    messageId: new Uint8Array(randomBytes(16)),
    // The first byte is an envelope version that has no fixed sizes.
    envelope: Uint8Array.of(2, ...randomBytes(99)),
    receiptHash: new Uint8Array(createHash('sha256').update(receiptKey).digest()),
    sentAtMs: startMs,
    receiptKey,
    ...changes,
  }
}

export interface TestMailboxesOptions {
  readonly settings?: Partial<MailboxSettings>
  readonly path?: string
  readonly devicesOf?: (name: string) => readonly Uint8Array[] | undefined
}

export type TestMailboxes = ReturnType<typeof openTestMailboxes>

export function openTestMailboxes(t: CleanUp, options: TestMailboxesOptions = {}) {
  const path = options.path ?? join(temporaryDirectory(t), 'messages.sqlite')
  const settings = { ...defaultMailboxSettings, ...options.settings }
  const devicesOf = options.devicesOf ?? (() => undefined)
  let database = openMailboxDatabase(path)
  let mailboxes = openMailboxes({ database, settings, devicesOf })
  t.teardown(() => database.close())
  return {
    path,
    get mailboxes() {
      return mailboxes
    },
    get database() {
      return database
    },
    /** Reopens the database, as a restart would. */
    reopen() {
      database.close()
      database = openMailboxDatabase(path)
      mailboxes = openMailboxes({ database, settings, devicesOf })
    },
    store(message: RelayedMessage, more: Partial<StoreOptions> & { order?: CommitOrder } = {}) {
      const devices = [deviceKey(1)]
      return mailboxes.store(message, { devices, nowMs: startMs, retentionMs, ...more })
    },
    fetch: (name: string, device = deviceKey(1), after = 0) =>
      mailboxes.fetch(name, device, after, 1_000_000),
    /**
     * Sweeps until nothing is left to do.
     * @returns The number of steps.
     */
    async sweepAll(nowMs = startMs): Promise<number> {
      for (let steps = 1; ; steps++) if (!(await mailboxes.sweepOneStep(nowMs))) return steps
    },
    fileBytes: () => statSync(path).size,
    /** Checks whether the database file or its write-ahead log contains these bytes. */
    holds: (bytes: Uint8Array | string) =>
      [path, `${path}-wal`].some((file) => readFileSync(file).includes(Buffer.from(bytes))),
    /** Returns the number of rows in a table. */
    count: (table: string) =>
      (database.sql.prepare(`SELECT count(*) AS count FROM ${table}`).get() as { count: number })
        .count,
  }
}

export const [phone, laptop, tablet] = [deviceKey(1), deviceKey(2), deviceKey(3)]

export async function refusedWith(work: Promise<unknown>): Promise<RefusedError> {
  try {
    await work
  } catch (error) {
    if (error instanceof RefusedError) return error
    throw error
  }
  throw new Error('it was not refused')
}

export async function codeOf(work: Promise<unknown>): Promise<RefusalCode> {
  return (await refusedWith(work)).code
}

export function idsOf({ messages }: { messages: readonly { messageId: Uint8Array }[] }): string[] {
  return messages.map(({ messageId }) => Buffer.from(messageId).toString('hex'))
}

export const ids = (...messages: readonly TestMessage[]) => idsOf({ messages })
