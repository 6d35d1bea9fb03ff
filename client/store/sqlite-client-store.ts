/**
 * Stores the client's manifests, nodes and registrations in the home's database. Every save is durable when it
 * resolves.
 */

import { base64urlnopad as base64url } from '@scure/base'
import { RefusedError } from '../../proto/errors.js'
import { decodeCertifiedManifest, encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { decodePresence, encodePresence } from '../../proto/members/presence.js'
import { decodeCertificate, encodeCertificate } from '../../proto/names/certificate.js'
import {
  decodeSignedRegistration,
  encodeSignedRegistration,
} from '../../proto/names/registration.js'
import type { CheckpointMemory, CheckpointRecord } from '../core/names/checkpoint-memory.js'
import type { KeptInvitation, Memory } from '../core/ports.js'
import type { HomeDatabase } from './database.js'
import { damagedHomeError } from './errors.js'

interface Row {
  readonly content: Uint8Array
}

const silencesKey = 'silences'
const nameOrdersKey = 'name orders'
const checkpointsKey = 'checkpoints'
const invitationKey = 'invitation'

export function createSqliteClientStore(database: HomeDatabase): Memory & CheckpointMemory {
  const contents = (sql: string, ...parameters: readonly string[]) =>
    database
      .prepare<string[], Row>(sql)
      .all(...parameters)
      .map(({ content }) => new Uint8Array(content))
  const setting = (key: string) =>
    database
      .prepare<[string], { value: string }>('SELECT value FROM settings WHERE key = ?')
      .get(key)?.value
  const saveSetting = (key: string, value: string) => {
    database.prepare('INSERT OR REPLACE INTO settings VALUES (?, ?)').run(key, value)
  }
  return {
    async loadManifests() {
      const rows = contents('SELECT content FROM manifests ORDER BY epoch')
      return rows.map((bytes) =>
        decodeOrThrowDamaged(database, 'manifest', () => decodeCertifiedManifest(bytes)),
      )
    },
    async saveManifests(chain) {
      const insert = database.prepare('INSERT OR REPLACE INTO manifests VALUES (?, ?)')
      database.transaction(() => {
        database.prepare('DELETE FROM manifests WHERE epoch >= ?').run(chain.length)
        for (const one of chain) insert.run(one.manifest.epoch, encodeCertifiedManifest(one))
      })()
    },
    async loadNodes() {
      const rows = contents('SELECT content FROM nodes ORDER BY position')
      return rows.map((bytes) =>
        decodeOrThrowDamaged(database, 'presence', () => decodePresence(bytes)),
      )
    },
    async saveNodes(nodes) {
      const insert = database.prepare('INSERT INTO nodes (content) VALUES (?)')
      database.transaction(() => {
        database.exec('DELETE FROM nodes')
        for (const one of nodes) insert.run(encodePresence(one))
      })()
    },
    loadSilences: async () => parseNodeNoAnswerTimes(setting(silencesKey)),
    async saveSilences(silences) {
      saveSetting(silencesKey, JSON.stringify(silences))
    },
    async loadInvitation() {
      const text = setting(invitationKey)
      return text === undefined
        ? undefined
        : decodeOrThrowDamaged(database, 'invitation', () => parseStoredInvitation(text))
    },
    async saveInvitation(kept) {
      if (kept === undefined) {
        database.prepare('DELETE FROM settings WHERE key = ?').run(invitationKey)
        return
      }
      const shown = kept.shown.map((one) => base64url.encode(encodeSignedRegistration(one)))
      saveSetting(invitationKey, JSON.stringify({ code: kept.code, shown }))
    },
    async loadCertificate(name) {
      const [bytes] = contents('SELECT content FROM certificates WHERE name = ?', name)
      return bytes && decodeOrThrowDamaged(database, 'certificate', () => decodeCertificate(bytes))
    },
    async saveCertificate(certificate) {
      const { name, sequence } = certificate.registration
      database
        .prepare(
          `INSERT INTO certificates VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE
           SET sequence = excluded.sequence, content = excluded.content
           WHERE excluded.sequence > certificates.sequence`,
        )
        .run(name, sequence, encodeCertificate(certificate))
    },
    async replaceCertificate(pinned, next) {
      const { name } = pinned.registration
      database.transaction(() => {
        const { changes } = database
          .prepare('DELETE FROM certificates WHERE name = ? AND content = ?')
          .run(name, encodeCertificate(pinned))
        if (changes === 0 || next === undefined) return
        database
          .prepare('INSERT INTO certificates VALUES (?, ?, ?)')
          .run(name, next.registration.sequence, encodeCertificate(next))
      })()
    },
    loadNameOrders: async () =>
      decodeOrThrowDamaged(database, 'suspension', () =>
        JSON.parse(setting(nameOrdersKey) ?? '[]'),
      ),
    async saveNameOrders(orders) {
      saveSetting(nameOrdersKey, JSON.stringify(orders))
    },
    loadCheckpointRecord: async () => parseCheckpointRecord(setting(checkpointsKey)),
    async saveCheckpointRecord(record) {
      saveSetting(checkpointsKey, JSON.stringify(record))
    },
    async loadDraft(name) {
      const [bytes] = contents('SELECT content FROM drafts WHERE name = ?', name)
      return bytes && decodeOrThrowDamaged(database, 'draft', () => decodeSignedRegistration(bytes))
    },
    async saveDraft(draft) {
      database
        .prepare('INSERT OR REPLACE INTO drafts VALUES (?, ?)')
        .run(draft.name, encodeSignedRegistration(draft))
    },
    async dropDraft(name) {
      database.prepare('DELETE FROM drafts WHERE name = ?').run(name)
    },
  }
}

/**
 * Parses the stored times at which nodes failed to answer, by address. They are only hints, so malformed data counts as
 * empty.
 */
function parseNodeNoAnswerTimes(text = '{}'): Record<string, number> {
  try {
    const entries = Object.entries<unknown>(JSON.parse(text))
    return Object.fromEntries(
      entries.flatMap(([address, atMs]) => (typeof atMs === 'number' ? [[address, atMs]] : [])),
    )
  } catch {
    return {}
  }
}

/** Parses what the client knows about checkpoints. It can learn that again, so malformed data counts as empty. */
function parseCheckpointRecord(text = '{}'): CheckpointRecord {
  try {
    const { hasSeenCheckpoint, searchedAtMs, confirmedAtMs } = JSON.parse(text)
    return {
      ...(hasSeenCheckpoint === true && { hasSeenCheckpoint }),
      ...(typeof searchedAtMs === 'number' && { searchedAtMs }),
      ...(typeof confirmedAtMs === 'number' && { confirmedAtMs }),
    }
  } catch {
    return {}
  }
}

/**
 * Parses the stored invitation.
 * @throws RefusedError, SyntaxError
 */
function parseStoredInvitation(text: string): KeptInvitation {
  const { code, shown } = JSON.parse(text) as { code: string; shown: readonly string[] }
  return {
    code,
    shown: shown.map((one) => decodeSignedRegistration(base64url.decode(one))),
  }
}

function decodeOrThrowDamaged<T>(database: HomeDatabase, what: string, decode: () => T): T {
  try {
    return decode()
  } catch (error) {
    if (!(error instanceof RefusedError || error instanceof SyntaxError)) throw error
    throw damagedHomeError(database.name, `A remembered ${what}`, { cause: error })
  }
}
