/** The schema of the database of messages, as numbered migrations (store/migrations.ts). */
import type Database from 'better-sqlite3'
import { hasTable, migrateToLatestSchema } from '../store/migrations.js'
import {
  commitSlotKeysOf,
  messageTraceKey,
  monthMs,
  randomPositionShift,
  roundDownToDay,
  roundUpToDay,
  roundUpToHour,
  sealWinningCommit,
} from './message-traces.js'
import { defaultMailboxSettings } from './settings.js'

/** "Rmsg" in ASCII. It keeps a database of names from being mistaken for one of messages. */
const applicationId = 0x526d7367

/**
 * Released migrations are never edited; new ones are appended. The resulting tables:
 *
 * - `messages`: one row for each recipient and message id that a device waits for. The envelope is stored apart, so
 *   that the table stays small. Times are steady time (steady-clock.ts), and `lead_ms` is how far calendar time was
 *   ahead at `stored_at_ms`. `order_key` identifies the commit slot that the message has won, and `order_secret`
 *   encrypts the commit once it is finished. `by_stranger` is 1 if the message matched none of the name's contact
 *   tokens.
 * - `envelopes`: the envelopes of these messages.
 * - `at_rest`: traces of finished messages, kept for a while so that repeats are recognised and senders can ask for the
 *   state. message-traces.ts describes what replaces names, groups and times. `owner` is a number that maps to a name
 *   only until the node restarts.
 * - `places`: the commit slots that are taken, and the month after which each is forgotten.
 * - `kept_commits`: the encrypted commits that won these slots, oldest first. `bytes` includes the overhead of the row.
 *   commit-slots.ts adds the column `sealed_time`.
 * - `queues`, `waiting`: which device still waits for which message. `place` is the position in a queue, and rises by
 *   one. The first position is random, so that the last does not reveal how many messages there were. A queue without a
 *   device was dropped, and is emptied gradually. `seen_at_ms` is the end of the day on which the device was last
 *   active.
 * - `mailboxes`: the totals of each name's messages, and of those from strangers among them.
 * - `contact_words`: the last two contact tokens of a name, and the device that last uploaded them.
 * - `key_packages`: by device, oldest first. Position 0 holds the last-resort package. The first position of the others
 *   is random, so that the last does not reveal how many were handed out. `expires_at_ms` is a whole day.
 * - `outbox`: messages to be relayed to another home node, with `place` rising in the order of acceptance. The envelope
 *   is deleted once a home node has stored it or the relay gives up. The recipient then becomes '' and the id a hash as
 *   in `at_rest`, for repeats and status requests until `forget_at_ms`. `was` is the state that a message had in a
 *   local mailbox before its name moved away.
 * - `clock_mark`: a single row with the last saved steady time, and how far calendar time was ahead of it.
 */
const migrations: readonly string[] = [
  `CREATE TABLE messages (
     message INTEGER PRIMARY KEY,
     recipient TEXT NOT NULL,
     message_id BLOB NOT NULL,
     receipt_hash BLOB NOT NULL,
     bytes INTEGER NOT NULL,
     stored_at_ms INTEGER NOT NULL,
     expires_at_ms INTEGER NOT NULL,
     due_at_ms INTEGER NOT NULL,
     waiting INTEGER NOT NULL,
     state TEXT NOT NULL CHECK (state IN ('stored', 'fetched', 'expired')),
     is_kept INTEGER NOT NULL DEFAULT 0,
     order_group BLOB,
     order_epoch INTEGER,
     UNIQUE (recipient, message_id)
   ) STRICT;
   CREATE INDEX messages_by_due ON messages (due_at_ms);
   CREATE INDEX messages_at_rest ON messages (recipient, message) WHERE waiting = 0;
   CREATE INDEX messages_at_rest_by_due ON messages (due_at_ms) WHERE waiting = 0;
   CREATE INDEX messages_kept ON messages (recipient, message) WHERE is_kept = 1;
   CREATE UNIQUE INDEX messages_by_order ON messages (recipient, order_group, order_epoch)
     WHERE order_group IS NOT NULL;
   CREATE TABLE envelopes (
     message INTEGER PRIMARY KEY REFERENCES messages,
     envelope BLOB NOT NULL
   ) STRICT;
   CREATE TABLE queues (
     queue INTEGER PRIMARY KEY,
     name TEXT NOT NULL,
     device BLOB,
     last_place INTEGER NOT NULL,
     waiting INTEGER NOT NULL,
     seen_at_ms INTEGER NOT NULL,
     UNIQUE (name, device)
   ) STRICT;
   CREATE INDEX queues_dropped ON queues (queue) WHERE device IS NULL;
   CREATE TABLE waiting (
     queue INTEGER NOT NULL REFERENCES queues,
     place INTEGER NOT NULL,
     message INTEGER NOT NULL REFERENCES messages,
     PRIMARY KEY (queue, place)
   ) STRICT, WITHOUT ROWID;
   CREATE UNIQUE INDEX waiting_by_message ON waiting (message, queue);
   CREATE TABLE mailboxes (
     name TEXT PRIMARY KEY,
     messages INTEGER NOT NULL,
     bytes INTEGER NOT NULL,
     kept_bytes INTEGER NOT NULL,
     at_rest INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE key_packages (
     name TEXT NOT NULL,
     device BLOB NOT NULL,
     position INTEGER NOT NULL,
     package BLOB NOT NULL,
     expires_at_ms INTEGER,
     PRIMARY KEY (name, device, position)
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX key_packages_by_expiry ON key_packages (expires_at_ms)
     WHERE expires_at_ms IS NOT NULL;
   CREATE TABLE outbox (
     place INTEGER PRIMARY KEY AUTOINCREMENT,
     recipient TEXT NOT NULL,
     message_id BLOB NOT NULL,
     receipt_hash BLOB NOT NULL,
     envelope BLOB,
     bytes INTEGER NOT NULL,
     sent_at_ms INTEGER NOT NULL,
     expires_at_ms INTEGER NOT NULL,
     forget_at_ms INTEGER,
     state TEXT NOT NULL CHECK (state IN ('queued', 'stored', 'expired')),
     UNIQUE (recipient, message_id)
   ) STRICT;
   CREATE INDEX outbox_by_recipient ON outbox (recipient, place) WHERE state = 'queued';
   CREATE INDEX outbox_by_expiry ON outbox (expires_at_ms) WHERE state = 'queued';
   CREATE INDEX outbox_by_forgetting ON outbox (forget_at_ms) WHERE state <> 'queued';`,
  `CREATE TABLE clock_mark (
     one INTEGER PRIMARY KEY CHECK (one = 1),
     at_ms INTEGER NOT NULL,
     doubted_ms INTEGER NOT NULL
   ) STRICT;`,
  `CREATE TABLE at_rest (
     number INTEGER PRIMARY KEY,
     message_key BLOB NOT NULL,
     receipt_hash BLOB NOT NULL,
     state TEXT NOT NULL CHECK (state IN ('fetched', 'expired')),
     until_ms INTEGER NOT NULL,
     forget_at_ms INTEGER NOT NULL,
     owner INTEGER NOT NULL,
     order_key BLOB,
     winner BLOB
   ) STRICT;
   INSERT INTO at_rest (message_key, receipt_hash, state, until_ms, forget_at_ms, owner, order_key, winner)
     SELECT message_key(recipient, message_id), receipt_hash,
       CASE state WHEN 'fetched' THEN state ELSE 'expired' END, whole_hours(expires_at_ms),
       whole_hours(due_at_ms), -1, order_key(recipient, order_group, order_epoch),
       CASE WHEN is_kept = 1 THEN
         sealed_winner(order_secret(recipient, order_group, order_epoch), message_id, envelope) END
     FROM messages LEFT JOIN envelopes USING (message) WHERE waiting = 0 ORDER BY message;
   CREATE UNIQUE INDEX at_rest_by_key ON at_rest (message_key);
   CREATE UNIQUE INDEX at_rest_by_order_key ON at_rest (order_key) WHERE order_key IS NOT NULL;
   CREATE INDEX at_rest_by_time ON at_rest (forget_at_ms);
   CREATE INDEX at_rest_by_owner ON at_rest (owner, number);
   CREATE INDEX at_rest_winners ON at_rest (owner, number) WHERE winner IS NOT NULL;
   DROP INDEX messages_by_due;
   DROP INDEX messages_at_rest;
   DROP INDEX messages_at_rest_by_due;
   DROP INDEX messages_kept;
   DROP INDEX messages_by_order;
   DELETE FROM envelopes WHERE message IN (SELECT message FROM messages WHERE waiting = 0);
   DELETE FROM messages WHERE waiting = 0;
   ALTER TABLE messages ADD COLUMN order_key BLOB;
   ALTER TABLE messages ADD COLUMN order_secret BLOB;
   UPDATE messages SET order_key = order_key(recipient, order_group, order_epoch),
     order_secret = order_secret(recipient, order_group, order_epoch) WHERE order_group IS NOT NULL;
   ALTER TABLE messages DROP COLUMN order_group;
   ALTER TABLE messages DROP COLUMN order_epoch;
   ALTER TABLE messages DROP COLUMN is_kept;
   ALTER TABLE messages DROP COLUMN due_at_ms;
   CREATE INDEX messages_by_expiry ON messages (expires_at_ms);
   CREATE UNIQUE INDEX messages_by_order_key ON messages (order_key) WHERE order_key IS NOT NULL;
   DELETE FROM mailboxes WHERE messages = 0;
   ALTER TABLE mailboxes DROP COLUMN kept_bytes;
   ALTER TABLE mailboxes DROP COLUMN at_rest;
   UPDATE outbox SET recipient = '', message_id = message_key(recipient, message_id), bytes = 0,
     sent_at_ms = 0, expires_at_ms = whole_hours(expires_at_ms), forget_at_ms = whole_hours(forget_at_ms)
     WHERE state <> 'queued';`,
  `CREATE TABLE places (
     order_key BLOB PRIMARY KEY,
     month INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX places_by_month ON places (month);
   CREATE TABLE kept_commits (
     number INTEGER PRIMARY KEY,
     order_key BLOB NOT NULL UNIQUE,
     owner INTEGER NOT NULL,
     bytes INTEGER NOT NULL,
     sealed BLOB NOT NULL
   ) STRICT;
   CREATE INDEX kept_commits_by_owner ON kept_commits (owner, number, bytes);
   INSERT INTO places SELECT order_key, month_to_forget(until_ms) FROM at_rest WHERE order_key IS NOT NULL;
   INSERT INTO kept_commits (order_key, owner, bytes, sealed)
     SELECT order_key, -1, length(winner) + 512, winner FROM at_rest WHERE winner IS NOT NULL ORDER BY number;
   DROP INDEX at_rest_by_order_key;
   DROP INDEX at_rest_winners;
   ALTER TABLE at_rest DROP COLUMN order_key;
   ALTER TABLE at_rest DROP COLUMN winner;`,
  `ALTER TABLE messages ADD COLUMN lead_ms INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE clock_mark ADD COLUMN lead_ms INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE clock_mark ADD COLUMN highest_lead_ms INTEGER NOT NULL DEFAULT 0;`,
  `UPDATE waiting SET place = place + shift_of(queue);
   UPDATE queues SET last_place = last_place + shift_of(queue), seen_at_ms = whole_days(seen_at_ms);`,
  `UPDATE key_packages SET position = position + shift_of(name || ' ' || hex(device)),
     expires_at_ms = begun_day(expires_at_ms) WHERE position > 0;`,
  `ALTER TABLE outbox ADD COLUMN was TEXT CHECK (was IN ('stored', 'fetched'));`,
  `CREATE TABLE contact_words (
     name TEXT PRIMARY KEY,
     device BLOB NOT NULL,
     number INTEGER NOT NULL,
     word BLOB NOT NULL,
     number_before INTEGER,
     word_before BLOB
   ) STRICT, WITHOUT ROWID;
   ALTER TABLE messages ADD COLUMN by_stranger INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE mailboxes ADD COLUMN stranger_messages INTEGER NOT NULL DEFAULT 0;
   ALTER TABLE mailboxes ADD COLUMN stranger_bytes INTEGER NOT NULL DEFAULT 0;`,
  'CREATE INDEX messages_by_strangers ON messages (recipient) WHERE by_stranger = 1;',
]

/** Returns a function that gives a fixed random shift for each queue number, and for each device's key packages. */
function createStableRandomOffsets(): (of: number | string) => number {
  const shifts = new Map<number | string, number>()
  return (of) => {
    const shift = shifts.get(of) ?? randomPositionShift()
    shifts.set(of, shift)
    return shift
  }
}

/**
 * Migrates the database of messages to the current schema.
 * @param onMigrate Called with the number of messages before the database of an older version is migrated.
 * @throws StoreFault if the database belongs to another program, or a newer version has written it
 */
export function migrateMailboxes(
  database: Database.Database,
  onMigrate: (messages: number) => void,
): void {
  const functions: Readonly<Record<string, (...values: never[]) => unknown>> = {
    message_key: (recipient: string, messageId: Uint8Array) =>
      Buffer.from(messageTraceKey(recipient, messageId)),
    order_key: (recipient: string, group: Uint8Array | null, epoch: number) =>
      group && Buffer.from(commitSlotKeysOf(recipient, { group, epoch }).key),
    order_secret: (recipient: string, group: Uint8Array, epoch: number) =>
      Buffer.from(commitSlotKeysOf(recipient, { group, epoch }).secret),
    sealed_winner: (secret: Uint8Array, messageId: Uint8Array, envelope: Uint8Array) =>
      sealWinningCommit(secret, { messageId, envelope }).sealed,
    whole_hours: roundUpToHour,
    shift_of: createStableRandomOffsets(),
    whole_days: roundUpToDay,
    begun_day: roundDownToDay,
    month_to_forget: (untilMs: number) =>
      Math.ceil((untilMs + defaultMailboxSettings.placesKnownMs) / monthMs),
  }
  for (const [name, run] of Object.entries(functions)) database.function(name, run)
  migrateToLatestSchema(database, migrations, applicationId, () => {
    const tables = ['messages', 'at_rest'].filter((table) => hasTable(database, table))
    const counts = tables.map((table) =>
      Number(database.prepare(`SELECT count(*) FROM ${table}`).pluck().get()),
    )
    onMigrate(counts.reduce((sum, count) => sum + count, 0))
  })
}
