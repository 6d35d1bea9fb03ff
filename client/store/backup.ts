/** Collects the content of a backup from a home. */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { encodePresence } from '../../proto/members/presence.js'
import { encodeCertificate } from '../../proto/names/certificate.js'
import { encodeSignedRegistration } from '../../proto/names/registration.js'
import { deviceKeysOrOwnerKey } from '../core/names/own-keys.js'
import { wasDeleted } from '../messaging/conversations/deleted-for-me.js'
import { hasExpired } from '../messaging/conversations/message-expiry.js'
import { storedMarksOf } from '../messaging/conversations/stored-marks.js'
import { membershipSeenByOwnDevices } from '../messaging/membership/awaited-groups.js'
import type { MessageStore } from '../messaging/store/message-store.js'
import { iteratePartitionDescending } from '../messaging/store/row-pages.js'
import type { SeenRow } from '../messaging/store/rows/history-rows.js'
import { deletionsIn } from '../messaging/store/seen-records.js'
import {
  collectUnacknowledged,
  type InheritedStream,
} from '../messaging/streams/inherited-streams.js'
import type {
  AccountBackup,
  BackupHeader,
  BackupPart,
  MessageBackup,
  OwnerKey,
  ProfileBackup,
} from './backup-content.js'
import { paperKeysSettingOf } from './paper-keys.js'
import type { PortableHome } from './portable-home.js'

/** The settings that a backup includes, because they remain valid in another home. */
const portableSettings = ['invite', 'mixnet'] as const

/**
 * Yields the parts of a backup. Messages are read lazily, as the caller consumes them.
 * @throws HomeError `passphrase`, `damaged`
 */
export async function* streamBackupPartsOf(
  home: PortableHome,
  nowMs: number,
): AsyncGenerator<BackupPart, void, undefined> {
  const facts = await buildBackupHeader(home, nowMs)
  yield { facts }
  for (const account of facts.accounts) {
    for await (const said of streamUnexpiredMessages(home, account)) yield { said }
  }
  for (const { server, name } of facts.nymchat) {
    for await (const text of home.nymchatArchive.texts({ server, name })) {
      yield { nymchatSaid: { server, name, text } }
    }
  }
}

async function buildBackupHeader(home: PortableHome, nowMs: number): Promise<BackupHeader> {
  const { keys, memory } = home
  const entries = await keys.list()
  const ownerKeys: OwnerKey[] = []
  for (const { name, publicKey } of entries.filter(({ purpose }) => purpose === 'owner')) {
    const privateKey = await keys.privateKey(publicKey)
    if (privateKey !== undefined) ownerKeys.push({ name, publicKey, privateKey })
  }
  const names = [...new Set(entries.map(({ name }) => name))]
  const accounts = await Promise.all(names.map((name) => buildAccountBackup(home, name)))
  const known = new Set([...names, ...accounts.flatMap(({ contacts }) => contacts.map(rowKeyOf))])
  const certificates = await Promise.all([...known].map((name) => memory.loadCertificate(name)))
  const drafts = await Promise.all(names.map((name) => memory.loadDraft(name)))
  return {
    madeAtMs: nowMs,
    settings: Object.fromEntries(
      [...portableSettings, ...names.map(paperKeysSettingOf)].flatMap((key) => {
        const value = home.setting(key)
        return value === undefined ? [] : [[key, value]]
      }),
    ),
    ownerKeys,
    formerDevices: names.flatMap((name) => {
      return deviceKeysOrOwnerKey(entries, name).map(({ publicKey }) => ({ name, publicKey }))
    }),
    manifests: (await memory.loadManifests()).map(encodeCertifiedManifest),
    nodes: (await memory.loadNodes()).map(encodePresence),
    certificates: certificates.flatMap((one) => (one ? [encodeCertificate(one)] : [])),
    drafts: drafts.flatMap((one) => (one ? [encodeSignedRegistration(one)] : [])),
    accounts,
    nymchat: await home.nymchatArchive.accounts(),
  }
}

function rowKeyOf({ key }: { readonly key: string }): string {
  return key
}

/** Returns the message store of each key that this home has had for a name, oldest first. */
async function openMessageStores(
  { keys, messages }: PortableHome,
  name: string,
): Promise<MessageStore[]> {
  const devices = (await keys.list()).filter((entry) => entry.name === name)
  return Promise.all(devices.map(({ publicKey }) => messages(name, publicKey)))
}

/**
 * Collects the contacts, conversations, profiles, deletions and streams of a name. Rows of later devices override those of earlier ones.
 */
async function buildAccountBackup(home: PortableHome, name: string): Promise<AccountBackup> {
  const contacts = new Map<string, AccountBackup['contacts'][number]>()
  const conversations = new Map<string, AccountBackup['conversations'][number]>()
  const profiles = new Map<string, ProfileBackup>()
  const seen: (readonly SeenRow[])[] = []
  const streams = new Map<string, InheritedStream>()
  for (const rows of await openMessageStores(home, name)) {
    for (const one of await collectUnacknowledged(rows, name))
      streams.set(`${one.conversation}/${bytesToHex(one.device)}`, one)
    seen.push(await rows.all('seen'))
    for (const row of await rows.all('contacts')) {
      const { key, pinnedKey, ownerKey, sequence, devices, firstSeenMs, isBlocked, blockedAtMs } =
        row
      contacts.set(key, {
        key,
        pinnedKey,
        ownerKey,
        sequence,
        devices,
        firstSeenMs,
        ...(isBlocked && { isBlocked }),
        ...(blockedAtMs && { blockedAtMs }),
      })
    }
    for (const row of await rows.all('conversations')) {
      const { key, kind, title, creator, successor } = row
      const { isDeleted, deletedUntilMs, lifetime } = row
      conversations.set(key, {
        key,
        kind,
        title,
        creator,
        standing: membershipSeenByOwnDevices(row),
        ...(successor && { successor }),
        ...storedMarksOf(row),
        ...(isDeleted && { isDeleted }),
        ...(deletedUntilMs !== undefined && { deletedUntilMs }),
        ...(lifetime && { lifetime }),
      })
    }
    for (const { key, said } of await rows.all('profiles')) {
      // If a later device has removed the profile, drop the earlier device's copy.
      profiles.delete(key)
      if (said === undefined) continue
      const { hasPicture, ...facts } = said
      const row = hasPicture ? await rows.get('pictures', key) : undefined
      profiles.set(key, { name: key, ...facts, ...(row && { picture: row.picture }) })
    }
  }
  return {
    name,
    contacts: [...contacts.values()],
    conversations: [...conversations.values()],
    profiles: [...profiles.values()],
    deletions: deletionsIn(seen.flat()),
    streams: [...streams.values()].filter(({ conversation }) => conversations.has(conversation)),
  }
}

/** Yields each message once, in the version of the latest device that has it. Expired and deleted ones are skipped. */
async function* streamUnexpiredMessages(
  home: PortableHome,
  { name, conversations }: AccountBackup,
): AsyncGenerator<MessageBackup, void, undefined> {
  const stores = await openMessageStores(home, name)
  for (const [i, memory] of stores.entries()) {
    const later = stores.slice(i + 1)
    for (const { key: conversation } of conversations) {
      for await (const row of iteratePartitionDescending(memory, 'history', conversation)) {
        const known = await Promise.all(later.map((one) => one.get('history', row.key)))
        if (known.some((one) => one !== undefined)) continue
        if ((await Promise.all(later.map((one) => wasDeleted(one, row)))).includes(true)) continue
        if (hasExpired(row, Date.now())) continue
        const isNew = (await memory.get('news', row.key)) !== undefined
        const { arrivals: _, ...portable } = row
        yield { name, row: portable, isNew }
      }
    }
  }
}
