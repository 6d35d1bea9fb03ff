/** The schema of the mailboxes, as numbered steps (store/migrations.ts). */
import type Database from 'better-sqlite3'
import { hasTable, migrate } from '../store/migrations.js'
import {
  messageKey,
  monthMs,
  orderKeysOf,
  randomShift,
  sealWinner,
  toBegunDay,
  toWholeDays,
  toWholeHours,
} from './message-traces.js'
import { defaultMailboxSettings } from './settings.js'

/** "Rmsg": no database of names is taken for one of messages. */
const applicationId = 0x526d7367

/**
 * Steps are never edited once released, only added to.
 * - messages: one for each recipient and id that some device waits for, without its bytes, so that it stays small.
 *   Its times are by a clock that never jumps (steady-clock.ts); lead_ms: how far the date was ahead of that at stored_at_ms.
 *   order_key: which place it has taken among a group's commits; order_secret seals it when it comes to rest.
 * - envelopes: of these messages.
 * - at_rest: messages that nobody waits for any more, so that a repeat is known and its sender can ask, until they are
 *   forgotten. What stands there for names, groups and times is in message-traces.ts; an owner is a number that means a name
 *   only while the node runs.
 * - places: which are taken in the order of some group's changes, and after which month that is forgotten.
 * - kept_commits: the messages that have them, sealed, oldest first, and their bytes with the row.
 * - queues, waiting: which device still waits for which message, by places that rise by one within a queue.
 *   The first is random, so that the last does not tell how many there were. A queue without a device was dropped, and is
 *   emptied little by little. seen_at_ms: the end of the day on which its device was last here.
 *   by_stranger: 1 if it fits no word that the name had left here for its contacts.
 * - mailboxes: what the messages of a name add up to, and those by strangers among them.
 * - contact_words: the last two of a name, and the device that left them last.
 * - key_packages: by device, oldest first; position 0 is no package but the last resort. The first position of the others is
 *   random, so that the last does not tell how many were given out. expires_at_ms: a whole day.
 * - outbox: messages on their way to a home node elsewhere, by places that rise as they were taken. The
 *   envelope goes when one has it or nobody will; then the recipient is '' and the id as in at_rest, for repeats
 *   and questions until forget_at_ms. was: its state in a mailbox here, which its name has left.
 * - clock_mark: how late it was when this was last noted, and how far the date was ahead, in its one row.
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

/** One for each queue, by its number, and for the key packages of each device. */
function randomShifts(): (of: number | string) => number {
  const shifts = new Map<number | string, number>()
  return (of) => {
    const shift = shifts.get(of) ?? randomShift()
    shifts.set(of, shift)
    return shift
  }
}

/**
 * @param onTakeover called with how many messages there are, before those of an earlier version are taken over
 * @throws StoreFault for a foreign database, or one that a newer program has written
 */
export function migrateMailboxes(
  database: Database.Database,
  onTakeover: (messages: number) => void,
): void {
  const functions: Readonly<Record<string, (...values: never[]) => unknown>> = {
    message_key: (recipient: string, messageId: Uint8Array) =>
      Buffer.from(messageKey(recipient, messageId)),
    order_key: (recipient: string, group: Uint8Array | null, epoch: number) =>
      group && Buffer.from(orderKeysOf(recipient, { group, epoch }).key),
    order_secret: (recipient: string, group: Uint8Array, epoch: number) =>
      Buffer.from(orderKeysOf(recipient, { group, epoch }).secret),
    sealed_winner: (secret: Uint8Array, messageId: Uint8Array, envelope: Uint8Array) =>
      sealWinner(secret, { messageId, envelope }),
    whole_hours: toWholeHours,
    shift_of: randomShifts(),
    whole_days: toWholeDays,
    begun_day: toBegunDay,
    month_to_forget: (untilMs: number) =>
      Math.ceil((untilMs + defaultMailboxSettings.placesKnownMs) / monthMs),
  }
  for (const [name, run] of Object.entries(functions)) database.function(name, run)
  migrate(database, migrations, applicationId, () => {
    const tables = ['messages', 'at_rest'].filter((table) => hasTable(database, table))
    const counts = tables.map((table) =>
      Number(database.prepare(`SELECT count(*) FROM ${table}`).pluck().get()),
    )
    onTakeover(counts.reduce((sum, count) => sum + count, 0))
  })
}
