/**
 * The content of a backup: everything that belongs to a home, except what two homes must never both use. Private device
 * keys and MLS group states are left out, because a second device with the same ones would reuse encryption keys.
 *
 * The content is one line of JSON for everything but the messages, followed by one line per message. Format 1 has
 * everything in a single line.
 */

import { markNames } from '../messaging/content/own-device-content.js'
import type { ContactRow, StoredProfile } from '../messaging/store/rows/contact-rows.js'
import type { ConversationRow } from '../messaging/store/rows/conversation-rows.js'
import type { HistoryRow } from '../messaging/store/rows/history-rows.js'
import { type Deletions, isDeletionId } from '../messaging/store/seen-records.js'
import type { InheritedStream } from '../messaging/streams/inherited-streams.js'
import type { SealedBackup } from './backup-format.js'
import { joinBytes } from './byte-source.js'
import { decodeBytesJson, encodeBytesJson } from './bytes-json.js'
import { HomeError } from './errors.js'
import { JsonReader } from './json-reader.js'
import type { NymchatContact, NymchatText } from './nymchat-store.js'
import { parseHistoryRow, parseMessageLifetime } from './parse-history-row.js'
import { parseInheritedStreams } from './parse-inherited-streams.js'

export interface OwnerKey {
  readonly name: string
  readonly publicKey: Uint8Array
  readonly privateKey: Uint8Array
}

export interface FormerDevice {
  readonly name: string
  readonly publicKey: Uint8Array
}

/** The identity of a contact, including its pinned key, but without the addresses at which it is reached. */
export type ContactPin = Pick<
  ContactRow,
  | ('key' | 'pinnedKey' | 'ownerKey' | 'sequence' | 'devices' | 'firstSeenMs')
  | ('isBlocked' | 'blockedAtMs')
>
export type ConversationInfo = Pick<
  ConversationRow,
  | ('key' | 'kind' | 'title' | 'creator' | 'standing' | 'successor')
  | ('archived' | 'isDeleted' | 'deletedUntilMs' | 'lifetime')
  | ('isPinned' | 'isMuted' | 'markedAtMs')
>

/** A display name and profile picture. */
export interface ProfileBackup extends Omit<StoredProfile, 'hasPicture'> {
  /** The name that the profile belongs to: the user's own, or a contact's. */
  readonly name: string
  readonly picture?: Uint8Array
}

/** The contacts, conversations and profiles of one of the home's names. */
export interface AccountBackup {
  readonly name: string
  /** Missing in backups of older versions. */
  readonly profiles?: readonly ProfileBackup[]
  readonly contacts: readonly ContactPin[]
  readonly conversations: readonly ConversationInfo[]
  /** The messages that an edit or a resend must not bring back. Backups of older versions list none. */
  readonly deletions: Deletions
  /** What the name has written and some reader has not acknowledged. Backups of older versions list none. */
  readonly streams: readonly InheritedStream[]
}

/**
 * An account at a nymCHAT server. Two homes may share its key, because nymCHAT's encryption keeps no state between
 * messages.
 */
export interface NymchatBackup {
  /** The server's mixnet address. */
  readonly server: string
  readonly name: string
  readonly privateKey: Uint8Array
  readonly isRegistered: boolean
  readonly serverKeys?: readonly Uint8Array[]
  readonly contacts: readonly NymchatContact[]
}

/** The first part of a backup, with everything but the messages. */
export interface BackupHeader {
  readonly madeAtMs: number
  readonly settings: Readonly<Record<string, string>>
  readonly ownerKeys: readonly OwnerKey[]
  /** The public device keys of the home that was backed up. */
  readonly formerDevices: readonly FormerDevice[]
  /**
   * The manifests, ordered by epoch. They and the presences, certificates and pending registrations below are encoded
   * as the home stores them.
   */
  readonly manifests: readonly Uint8Array[]
  readonly nodes: readonly Uint8Array[]
  readonly certificates: readonly Uint8Array[]
  readonly drafts: readonly Uint8Array[]
  readonly accounts: readonly AccountBackup[]
  /** The accounts at nymCHAT servers. Empty for backups of older versions. */
  readonly nymchat: readonly NymchatBackup[]
}

/** A message in the history of one of the home's names. */
export interface MessageBackup {
  readonly name: string
  readonly row: HistoryRow
  /** Whether the message is unread. Undefined in format 1, which does not record this. */
  readonly isNew?: boolean
}

/** A message of an account at a nymCHAT server. */
export interface NymchatTextBackup {
  readonly server: string
  readonly name: string
  readonly text: NymchatText
}

/**
 * One line of a backup. The header, stored as `facts`, comes first and only once. `said` and `nymchatSaid` are the
 * stored names for messages.
 */
export type BackupPart =
  | { readonly facts: BackupHeader }
  | { readonly said: MessageBackup }
  | { readonly nymchatSaid: NymchatTextBackup }

/** The maximum length of one line. */
const lineBytesMax = 268_435_456
const lineEnd = 0x0a

export async function* encodeBackup(
  parts: AsyncIterable<BackupPart>,
): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const part of parts) {
    yield encodeBytesJson(part)
    yield Uint8Array.of(lineEnd)
  }
}

/**
 * Encodes like `encodeBackup`, and reads each line as a restore would.
 * @throws HomeError `backup` if a restore would refuse one
 */
export async function* encodeVerifiedBackup(
  parts: AsyncIterable<BackupPart>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const label = 'The new backup'
  let number = 0
  for await (const line of splitLines(encodeBackup(parts), label)) {
    parseJsonPart(line, `line ${++number}`, label, parseBackupPart)
    yield line
    yield Uint8Array.of(lineEnd)
  }
}

/**
 * Parses and validates the decrypted content of a backup.
 * @param label The name of the file in error messages.
 * @throws HomeError `backup`, with a message that says which part is wrong
 */
export async function* decodeBackup(
  format: SealedBackup['format'],
  content: AsyncIterable<Uint8Array>,
  label: string,
): AsyncGenerator<BackupPart, void, undefined> {
  if (format === '1') {
    for await (const whole of content)
      yield* partsOfFormat1(parseJsonPart(whole, 'content', label, readFormat1Content))
    return
  }
  let number = 0
  for await (const line of splitLines(content, label)) {
    number += 1
    const part = parseJsonPart(line, `line ${number}`, label, parseBackupPart)
    if ('facts' in part !== (number === 1))
      throw unsupportedContentError(label, `line ${number} is misplaced.`)
    yield part
  }
  if (number === 0) throw unsupportedContentError(label, 'it is empty.')
}

async function* splitLines(content: AsyncIterable<Uint8Array>, label: string) {
  let parts: Uint8Array[] = []
  let length = 0
  for await (const chunk of content) {
    let from = 0
    for (let at = chunk.indexOf(lineEnd); at !== -1; at = chunk.indexOf(lineEnd, from)) {
      yield joinBytes([...parts, chunk.subarray(from, at)])
      parts = []
      length = 0
      from = at + 1
    }
    parts.push(chunk.subarray(from))
    length += chunk.length - from
    if (length > lineBytesMax) throw unsupportedContentError(label, 'a line of it is too long.')
  }
  if (length > 0) throw unsupportedContentError(label, 'its last line has no end.')
}

function parseJsonPart<Value>(
  bytes: Uint8Array,
  where: string,
  label: string,
  readValue: (reader: JsonReader) => Value,
): Value {
  let value: unknown
  try {
    value = decodeBytesJson(bytes)
  } catch (cause) {
    throw new HomeError('backup', `${label} has no readable content.`, { cause })
  }
  try {
    return readValue(new JsonReader(value, where))
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    throw unsupportedContentError(label, cause.message, cause)
  }
}

function unsupportedContentError(label: string, reason: string, cause?: unknown): HomeError {
  const errorMessage = `${label} has content that this version of Rookery does not understand: ${reason}`
  return new HomeError('backup', errorMessage, { cause })
}

function parseBackupPart(part: JsonReader): BackupPart {
  if (part.has('facts')) return { facts: parseBackupHeader(part.nestedReader('facts')) }
  if (part.has('said')) {
    const said = part.nestedReader('said')
    const isNew = said.readIfPresent('isNew', (one) => one.requireBoolean('isNew'))
    const row = parseHistoryRow(said.nestedReader('row'))
    return { said: { name: said.text('name'), row, ...(isNew !== undefined && { isNew }) } }
  }
  const said = part.nestedReader('nymchatSaid')
  const [server, name] = [said.text('server'), said.text('name')]
  return { nymchatSaid: { server, name, text: readNymchatText(said.nestedReader('text')) } }
}

/** The content of a backup in format 1, which is a single JSON value. */
interface Format1Content {
  readonly facts: BackupHeader
  readonly said: readonly MessageBackup[]
  readonly nymchatSaid: readonly NymchatTextBackup[]
}

function readFormat1Content(content: JsonReader): Format1Content {
  const said = content.list('accounts', (account) => {
    const name = account.text('name')
    return account.list('history', parseHistoryRow).map((row) => ({ name, row }))
  })
  const nymchat = content.readIfPresent('nymchat', (one) =>
    one.list('nymchat', (account) => {
      const [server, name] = [account.text('server'), account.text('name')]
      return account.list('texts', readNymchatText).map((text) => ({ server, name, text }))
    }),
  )
  return {
    facts: parseBackupHeader(content),
    said: said.flat(),
    nymchatSaid: (nymchat ?? []).flat(),
  }
}

function* partsOfFormat1({ facts, said, nymchatSaid }: Format1Content): Generator<BackupPart> {
  yield { facts }
  for (const one of said) yield { said: one }
  for (const one of nymchatSaid) yield { nymchatSaid: one }
}

function parseBackupHeader(content: JsonReader): BackupHeader {
  const settings = content.nestedReader('settings')
  return {
    madeAtMs: content.requireInteger('madeAtMs'),
    settings: Object.fromEntries(settings.memberNames().map((name) => [name, settings.text(name)])),
    ownerKeys: content.list('ownerKeys', (key) => ({
      name: key.text('name'),
      publicKey: key.bytes('publicKey'),
      privateKey: key.bytes('privateKey'),
    })),
    formerDevices: content.list('formerDevices', (key) => ({
      name: key.text('name'),
      publicKey: key.bytes('publicKey'),
    })),
    manifests: content.requireBytesList('manifests'),
    nodes: content.requireBytesList('nodes'),
    certificates: content.requireBytesList('certificates'),
    drafts: content.requireBytesList('drafts'),
    accounts: content.list('accounts', (account) => ({
      name: account.text('name'),
      contacts: account.list('contacts', parseContactPin),
      conversations: account.list('conversations', parseConversationInfo),
      profiles:
        account.readIfPresent('profiles', (one) => one.list('profiles', parseProfileBackup)) ?? [],
      deletions: account.has('deletions')
        ? parseDeletions(account.nestedReader('deletions'))
        : { forMe: [], other: [] },
      streams: parseInheritedStreams(account),
    })),
    nymchat:
      content.readIfPresent('nymchat', (one) => one.list('nymchat', parseNymchatAccount)) ?? [],
  }
}

function parseNymchatAccount(account: JsonReader): NymchatBackup {
  const serverKeys = account.readIfPresent('serverKeys', (one) =>
    one.requireBytesList('serverKeys'),
  )
  return {
    server: account.text('server'),
    name: account.text('name'),
    privateKey: account.bytes('privateKey'),
    isRegistered: account.requireBoolean('isRegistered'),
    ...(serverKeys !== undefined && { serverKeys }),
    contacts: account.list('contacts', readNymchatContact),
  }
}

function readNymchatContact(contact: JsonReader): NymchatContact {
  return {
    name: contact.text('name'),
    key: contact.readIfPresent('key', (one) => one.bytes('key')),
    hasHistory: contact.requireBoolean('hasHistory'),
  }
}

function readNymchatText(text: JsonReader): NymchatText {
  const outcome = text.readIfPresent('outcome', (one) =>
    one.requireOneOf('outcome', ['accepted', 'refused'] as const),
  )
  return {
    place: text.requireInteger('place'),
    peer: text.text('peer'),
    direction: text.requireOneOf('direction', ['in', 'out']),
    text: text.text('text'),
    atMs: text.requireInteger('atMs'),
    isDirect: text.requireBoolean('isDirect'),
    isVerified: text.requireBoolean('isVerified'),
    isShown: text.requireBoolean('isShown'),
    ...(outcome !== undefined && { outcome }),
  }
}

function parseContactPin(contact: JsonReader): ContactPin {
  // These fields are missing in backups of older versions.
  const isBlocked = contact.readIfPresent('isBlocked', (one) => one.requireBoolean('isBlocked'))
  const blockedAtMs = contact.readIfPresent('blockedAtMs', (one) =>
    one.requireInteger('blockedAtMs'),
  )
  return {
    key: contact.text('key'),
    pinnedKey: contact.bytes('pinnedKey'),
    ownerKey: contact.bytes('ownerKey'),
    sequence: contact.requireInteger('sequence'),
    devices: contact.requireBytesList('devices'),
    firstSeenMs: contact.requireInteger('firstSeenMs'),
    ...(isBlocked !== undefined && { isBlocked }),
    ...(blockedAtMs !== undefined && { blockedAtMs }),
  }
}

function parseDeletions(deletions: JsonReader): Deletions {
  const forMe = deletions.requireStringList('forMe')
  const other = deletions.requireStringList('other')
  if (![...forMe, ...other].every(isDeletionId))
    throw new RangeError('the key of a deleted message is malformed.')
  return { forMe, other }
}

function parseProfileBackup(profile: JsonReader): ProfileBackup {
  const picture = profile.readIfPresent('picture', (one) => one.bytes('picture'))
  return {
    name: profile.text('name'),
    id: profile.bytes('id'),
    displayName: profile.text('displayName'),
    setAtMs: profile.requireInteger('setAtMs'),
    sinceMs: profile.requireInteger('sinceMs'),
    ...(picture !== undefined && { picture }),
  }
}

export function parseConversationInfo(conversation: JsonReader): ConversationInfo {
  const successor = conversation.readIfPresent('successor', (one) => one.text('successor'))
  const archived = conversation.readIfPresent('archived', (one) =>
    one.requireOneOf('archived', ['until-text', 'always'] as const),
  )
  const isDeleted = conversation.readIfPresent('isDeleted', (one) =>
    one.requireBoolean('isDeleted'),
  )
  const deletedUntilMs = conversation.readIfPresent('deletedUntilMs', (one) =>
    one.requireInteger('deletedUntilMs'),
  )
  const lifetime = conversation.readIfPresent('lifetime', (one) =>
    parseMessageLifetime(one.nestedReader('lifetime')),
  )
  const [isPinned, isMuted] = ['isPinned', 'isMuted'].map((name) =>
    conversation.readIfPresent(name, (one) => one.requireBoolean(name)),
  )
  const markedAtMs = conversation.readIfPresent('markedAtMs', (one) => {
    const times = one.nestedReader('markedAtMs')
    const names = markNames.filter((name) => times.has(name))
    return Object.fromEntries(names.map((name) => [name, times.requireInteger(name)]))
  })
  return {
    key: conversation.text('key'),
    kind: conversation.requireOneOf('kind', ['pair', 'group']),
    title: conversation.text('title'),
    creator: conversation.text('creator'),
    standing: conversation.requireOneOf('standing', ['open', 'request', 'left', 'removed']),
    ...(successor !== undefined && { successor }),
    ...(archived !== undefined && { archived }),
    ...(isPinned && { isPinned }),
    ...(isMuted && { isMuted }),
    ...(markedAtMs && { markedAtMs }),
    ...(isDeleted !== undefined && { isDeleted }),
    ...(deletedUntilMs !== undefined && { deletedUntilMs }),
    ...(lifetime !== undefined && { lifetime }),
  }
}
