/** Restores the content of a backup into a new home. */

import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { decodeCertifiedManifest } from '../../proto/members/manifest.js'
import { decodePresence } from '../../proto/members/presence.js'
import { decodeCertificate } from '../../proto/names/certificate.js'
import { decodeSignedRegistration } from '../../proto/names/registration.js'
import { explain } from '../../proto/reasons.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import { expiryRowOf } from '../messaging/conversations/message-expiry.js'
import {
  unreadIndexCompleteMarker,
  unreadRowOf,
} from '../messaging/conversations/unread-messages.js'
import { awaitedGroup } from '../messaging/membership/awaited-groups.js'
import type { RowChange } from '../messaging/store/message-store.js'
import type { ConversationRow } from '../messaging/store/rows/conversation-rows.js'
import type { Delivery, HistoryRow } from '../messaging/store/rows/history-rows.js'
import { rowsOfDeletions } from '../messaging/store/seen-records.js'
import { type InheritedStream, inheritStream } from '../messaging/streams/inherited-streams.js'
import { emptyStreamsRow } from '../messaging/streams/streams.js'
import type {
  AccountBackup,
  BackupHeader,
  BackupPart,
  MessageBackup,
  NymchatTextBackup,
  ProfileBackup,
} from './backup-content.js'
import { HomeError } from './errors.js'
import { saveFormerDevices } from './former-devices.js'
import { ownerKeyLocationOf } from './paper-keys.js'
import type { NymchatName, PortableHome } from './portable-home.js'

/** The number of messages that are written at a time. */
const batchSize = 200

/**
 * The device that restoring a backup created for one name. A restored home is always a new device: the former devices
 * are either lost or still in use elsewhere.
 */
export interface NewDevice {
  readonly name: string
  readonly publicKey: Uint8Array
  /** The public keys of the devices that the backed-up home had for this name. */
  readonly former: readonly Uint8Array[]
  /**
   * Whether the backup contained the name's owner key. If so, this device can change the registration, for example to
   * add itself.
   */
  readonly isOwned: boolean
  /** True if the owner key is on paper. This device can then add itself with the `words`. */
  readonly isOnPaper?: boolean
}

/** The result of restoring a backup. */
export interface RestoreResult {
  readonly facts: BackupHeader
  readonly devices: readonly NewDevice[]
  /** The number of restored messages, not counting those of nymCHAT accounts. */
  readonly messages: number
}

/**
 * Fills a new home from a backup: its keys, its verified data about the federation, and for each name a new device with
 * the message history.
 * @throws HomeError `backup` if the content is inconsistent, or `passphrase`; any error from reading the parts
 */
export async function restoreHomeFromBackup(
  home: PortableHome,
  parts: AsyncIterable<BackupPart>,
): Promise<RestoreResult> {
  let restored: { facts: BackupHeader; devices: readonly NewDevice[] } | undefined
  let messages = 0
  for await (const batch of batchesOf(parts)) {
    const [first] = batch
    if (first !== undefined && 'facts' in first)
      restored = await restoreAllButMessages(home, first.facts)
    if (restored === undefined) break
    const rows = batch.flatMap((part) => ('said' in part ? [part.said] : []))
    messages += rows.length
    for (const device of restored.devices) await restoreMessages(home, device, rows)
    const nymchatSaid = batch.flatMap((part) => ('nymchatSaid' in part ? [part.nymchatSaid] : []))
    for (const one of restored.facts.nymchat) await restoreNymchatMessages(home, one, nymchatSaid)
  }
  if (restored === undefined) throw new HomeError('backup', 'The backup is empty.')
  return { ...restored, messages }
}

async function* batchesOf(parts: AsyncIterable<BackupPart>) {
  let batch: BackupPart[] = []
  for await (const part of parts) {
    batch.push(part)
    if (batch.length < batchSize) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}

async function restoreAllButMessages(home: PortableHome, facts: BackupHeader) {
  const { keys, memory } = home
  await home.saveSettings(facts.settings)
  await memory.saveManifests(
    decodeAllOrThrowDamaged('manifest', facts.manifests, decodeCertifiedManifest),
  )
  await memory.saveNodes(decodeAllOrThrowDamaged('presence', facts.nodes, decodePresence))
  for (const one of decodeAllOrThrowDamaged('certificate', facts.certificates, decodeCertificate)) {
    await memory.saveCertificate(one)
  }
  for (const one of decodeAllOrThrowDamaged('draft', facts.drafts, decodeSignedRegistration)) {
    await memory.saveDraft(one)
  }
  for (const { name, publicKey, privateKey } of facts.ownerKeys) {
    assertKeyPair(publicKey, privateKey, name)
    await keys.keep({ name, purpose: 'owner' }, privateKey)
  }
  for (const one of facts.nymchat) {
    if (tryDerivePublicKey(one.privateKey) === undefined) {
      throw new HomeError('backup', `The key of '${one.name}' at a nymCHAT server is damaged.`)
    }
    await home.nymchatArchive.putAccount(one)
  }
  const { ownerKeys, formerDevices, accounts } = facts
  const names = [...ownerKeys, ...formerDevices, ...accounts].map(({ name }) => name)
  const devices: NewDevice[] = []
  for (const name of new Set(names)) {
    const { publicKey } = await keys.create({ name, purpose: 'device' })
    const account = accounts.find((one) => one.name === name)
    if (account !== undefined) await restoreAccount(home, account, publicKey)
    const former = formerDevices.filter((one) => one.name === name).map((one) => one.publicKey)
    if (former.length > 0) await saveFormerDevices(home, name, former)
    const isOnPaper = (await ownerKeyLocationOf(home, name)) === 'paper'
    devices.push({
      name,
      publicKey,
      former,
      isOwned: !isOnPaper && ownerKeys.some((one) => one.name === name),
      ...(isOnPaper && { isOnPaper }),
    })
  }
  return { facts, devices }
}

function decodeAllOrThrowDamaged<Value>(
  what: string,
  encoded: readonly Uint8Array[],
  decode: (bytes: Uint8Array) => Value,
): Value[] {
  try {
    return encoded.map(decode)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new HomeError('backup', `A ${what} in the backup is damaged: ${cause.message}`, { cause })
  }
}

function assertKeyPair(publicKey: Uint8Array, privateKey: Uint8Array, name: string): void {
  const made = tryDerivePublicKey(privateKey)
  if (made && equalBytes(made, publicKey)) return
  throw new HomeError('backup', `The owner key of '${name}' in the backup is damaged.`)
}

/** Returns the public key of a private key, or undefined if the private key is invalid. */
function tryDerivePublicKey(privateKey: Uint8Array): Uint8Array | undefined {
  try {
    return p256Signer(privateKey).publicKey
  } catch {
    return undefined
  }
}

async function restoreNymchatMessages(
  home: PortableHome,
  { server, name }: NymchatName,
  all: readonly NymchatTextBackup[],
): Promise<void> {
  const texts = all.filter((one) => one.server === server && one.name === name)
  if (texts.length === 0) return
  const rows = texts.map(({ text }) => text)
  await home.nymchatArchive.addTexts({ server, name }, rows)
}

const lostWithDevice: Delivery = {
  state: 'failed',
  ...explain({ code: 'sending-device-lost' }),
}

async function restoreAccount(
  home: PortableHome,
  { name, contacts, conversations, profiles = [], deletions, streams }: AccountBackup,
  device: Uint8Array,
): Promise<void> {
  const rows = await home.messages(name, device)
  const changes: RowChange[] = [
    ...contacts.map((pin): RowChange => {
      return { table: 'contacts', put: { ...pin, addresses: {}, toldUntilMs: 0 } }
    }),
    ...conversations.map((facts): RowChange => {
      return {
        table: 'conversations',
        put: {
          ...facts,
          ...membershipAfterRestore(facts),
          groups: [],
          requestTexts: 0,
          // This triggers a check for expired messages when the conversation is loaded.
          ...(facts.lifetime && { nextEndMs: 0 }),
        },
      }
    }),
    ...profiles.flatMap(profileRowChangesOf),
    ...rowsOfDeletions(deletions).map((put): RowChange => ({ table: 'seen', put })),
    ...streamRowChangesOf(name, streams),
  ]
  await rows.commit(changes)
}

function streamRowChangesOf(name: string, all: readonly InheritedStream[]): RowChange[] {
  return [...new Set(all.map(({ conversation }) => conversation))].flatMap((key) => {
    const ends = all.filter(({ conversation }) => conversation === key)
    const inherited = ends.map((end) => inheritStream(name, end))
    const streams = inherited.map(({ stream }) => stream)
    return [
      { table: 'streams', put: { ...emptyStreamsRow, key, streams } },
      ...inherited.flatMap(({ rows }) => rows.map((put): RowChange => ({ table: 'journal', put }))),
    ]
  })
}

function profileRowChangesOf({ name: key, picture, ...facts }: ProfileBackup): RowChange[] {
  const said = { ...facts, hasPicture: picture !== undefined }
  const row: RowChange = { table: 'profiles', put: { key, said } }
  return picture === undefined ? [row] : [row, { table: 'pictures', put: { key, picture } }]
}

async function restoreMessages(
  home: PortableHome,
  { name, publicKey }: NewDevice,
  all: readonly MessageBackup[],
): Promise<void> {
  const ofName = all.filter((one) => one.name === name)
  if (ofName.length === 0) return
  const rows = await home.messages(name, publicKey)
  const changes = ofName.flatMap(({ row, isNew }): RowChange[] => [
    { table: 'history', put: failWaitingDeliveries(row) },
    ...(isNew ? [{ table: 'news', put: unreadRowOf(row) } as const] : []),
    ...(row.endsAtMs === undefined
      ? []
      : [{ table: 'endings', put: expiryRowOf(row, row.endsAtMs) } as const]),
  ])
  // Format 1 does not record which messages were read. Without this marker, all of them count as unread.
  const hasReadState = ofName.some(({ isNew }) => isNew !== undefined)
  await rows.commit(hasReadState ? [...changes, unreadIndexCompleteMarker] : changes)
}

/**
 * Returns the membership of a restored conversation. The new device is in no MLS group yet: the next message recreates
 * a direct conversation, and a member must add the device to a group.
 */
function membershipAfterRestore({ kind, standing }: Pick<ConversationRow, 'kind' | 'standing'>) {
  return kind === 'group' && standing === 'open' ? awaitedGroup : { standing }
}

/** Marks the deliveries that were still waiting as failed, because the new device will not send them. */
function failWaitingDeliveries(row: HistoryRow): HistoryRow {
  if (row.deliveries === undefined) return row
  const entries = Object.entries(row.deliveries).map(([name, delivery]) => {
    return [name, delivery.state === 'waiting' ? lostWithDevice : delivery] as const
  })
  return { ...row, deliveries: Object.fromEntries(entries) }
}
