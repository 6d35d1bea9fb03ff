/**
 * Lets every member pass on a title, picture or lifetime that only admins may set, so that no device waits for an admin to learn it.
 * Admins sign these settings, and members keep the signatures.
 */

import { equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { encode } from '../../../proto/codec.js'
import { domainSeparatedBytes } from '../../../proto/signatures/domains.js'
import * as wire from '../../../proto/wire.js'
import type { Content } from '../content/content.js'
import { pictureDigestOf } from '../content/group-picture.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { firstSettingsMs } from '../runtime/timings.js'
import {
  believedInviters,
  groupPictures,
  signedSettings,
  type UnvouchedJoin,
  unvouchedJoins,
} from '../store/group-records.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { isAdmin } from './permissions.js'
import { removedAtMs } from './removed-senders.js'

interface Statement {
  readonly setting: 'rename' | 'picture' | 'timer'
  readonly value: string
  readonly setAtMs: number
  /** Whether the sender only passes the setting on. */
  readonly isReported: boolean
  readonly isUnverified?: true
}

/** The version of a setting that a device has only from its inviter. The stated time is dropped, so that any other replaces it. */
const unverified = { setAtMs: 1, isUnverified: true } as const

export function statementOf(content: Content): Statement | undefined {
  if (content.kind === 'lifetime') {
    const { seconds, ...version } = content.lifetime
    return { setting: 'timer', value: `${seconds}`, ...version, isReported: content.isKnown }
  }
  if (content.kind === 'group-picture') {
    const { picture, setAtMs, isReported } = content
    return { setting: 'picture', value: pictureDigestOf(picture), setAtMs, isReported }
  }
  if (content.kind !== 'group-note' || content.note !== 'renamed') return undefined
  return content.titleVersion && { setting: 'rename', value: content.text, ...content.titleVersion }
}

function withVersion(
  content: Content,
  version: Pick<Statement, 'setAtMs' | 'isUnverified'>,
): Content {
  if (content.kind === 'group-picture') return { ...content, setAtMs: version.setAtMs }
  return content.kind === 'lifetime'
    ? { ...content, lifetime: { seconds: content.lifetime.seconds, ...version } }
    : { ...content, titleVersion: { ...version, isReported: true } }
}

function signedBytesOf(deps: MessengerDeps, { key }: GroupRow, statement: Statement): Uint8Array {
  const { setting, value, setAtMs } = statement
  const claim = encode(wire.SettingClaim, {
    groupId: hexToBytes(key),
    setAtMs,
    ...(setting === 'rename' && { title: value }),
    ...(setting === 'picture' && { pictureDigest: hexToBytes(value) }),
    ...(setting === 'timer' && { lifetimeSeconds: Number(value) }),
  })
  return domainSeparatedBytes('setting', deps.federationId, claim)
}

/** Adds our signature to a title, picture or lifetime if we are an admin. Other contents are returned unchanged. */
export function signIfAdminSetting(
  deps: MessengerDeps,
  group: GroupRow,
  content: Content,
): Content {
  const statement = statementOf(content)
  if (
    !statement ||
    statement.isUnverified ||
    content.settingSignature ||
    !isAdmin(group, deps.name)
  )
    return content
  const { signer, deviceKey: device } = deps.engine
  const signature = signer.sign(signedBytesOf(deps, group, statement))
  return { ...content, settingSignature: { device, signature } }
}

/** Returns a setting that we may not change, in the form in which an admin has signed it, if one has. */
export function withStoredSignature(
  reading: RowReader,
  { key }: GroupRow,
  content: Content,
): Content {
  const statement = statementOf(content)
  const stored = statement && signedSettings.find(reading, key, statement.setting)
  if (stored === undefined || stored.value !== statement?.value) return content
  return { ...withVersion(content, { setAtMs: stored.atMs }), settingSignature: stored.signature }
}

/** Returns the admin whose device in the group has signed a setting, if any. */
function signerOf(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  content: Content,
): LeafRow | undefined {
  const statement = statementOf(content)
  if (!statement || !content.settingSignature) return undefined
  const { device, signature } = content.settingSignature
  const leaf = group.members.find(({ deviceKey }) => equalBytes(deviceKey, device))
  if (!leaf || !isAdmin(group, leaf.name) || removedAtMs(reading, group, leaf) !== undefined)
    return undefined
  const bytes = signedBytesOf(deps, group, statement)
  return deps.engine.signatures.verifyP256(device, bytes, signature) ? leaf : undefined
}

/** Returns this device's version of a setting. A setting that was never changed has the time 0. */
export function settingInForce(
  reading: RowReader,
  { key, conversation }: GroupRow,
  setting: Statement['setting'],
): {
  readonly value: string | undefined
  readonly setAtMs: number
  readonly isUnverified: boolean | undefined
} {
  const row = reading.find('conversations', conversation)
  if (setting === 'rename') {
    const { title, titleSetAtMs = 0, isTitleUnverified } = row ?? {}
    return { value: title, setAtMs: titleSetAtMs, isUnverified: isTitleUnverified }
  }
  if (setting === 'timer') {
    const { seconds, setAtMs = 0, isUnverified } = row?.lifetime ?? {}
    return {
      value: `${seconds}`,
      setAtMs,
      isUnverified: row?.isLifetimeUnconfirmed || isUnverified,
    }
  }
  const { digest, atMs = 0 } = groupPictures.find(reading, key) ?? {}
  return { value: digest, setAtMs: atMs, isUnverified: atMs === unverified.setAtMs }
}

/** Returns the record of a device that still lacks a source for the settings. What it has after asking the members is final. */
export function unvouchedJoinOf(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
  { key }: GroupRow,
): UnvouchedJoin | undefined {
  const join = unvouchedJoins.find(reading, key)
  return timeMs() - (join?.believesMembersSinceMs ?? Infinity) < timings.waitingMs
    ? join
    : undefined
}

/** Whether we are an admin who lacks a source for the settings, while the device of another admin may still be one. */
export function isUnvouchedAdmin(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
): boolean {
  return (
    isAdmin(group, deps.name) &&
    unvouchedJoinOf(deps, reading, group) !== undefined &&
    group.members.filter(({ name }) => isAdmin(group, name)).length > 1
  )
}

/** Stores the signature of a setting that has just been handled, if its value is the one in force. */
export function storeSettingSignature(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
): void {
  const statement = statementOf(content)
  const { settingSignature: signature } = content
  if (!statement || !signature) return
  const { setting, value, setAtMs: atMs } = statement
  // Every snapshot of an admin repeats the signature, which needs neither another check nor another write.
  const stored = signedSettings.find(transaction, group.key, setting)
  if (
    stored?.value === value &&
    stored.atMs === atMs &&
    equalBytes(stored.signature.device, signature.device)
  )
    return
  const isInForce = value === settingInForce(transaction, group, setting).value
  if (isInForce && signerOf(deps, transaction, group, content))
    signedSettings.put(transaction, group.key, { atMs, value, signature }, setting)
}

/**
 * Returns the form in which a setting counts although its sender may not change it, or undefined if it does not count.
 *
 * The devices that signed may be gone. A new device then believes its inviter if that is an admin or its own name, or if its
 * own name is the only admin. Otherwise it believes the first admin who states the setting, or any member if no admin knows it.
 * @throws LookupNeeded
 */
export function verifyRelayedSetting(
  deps: MessengerDeps,
  reading: RowReader,
  {
    group,
    sender,
    arrivedAtMs,
  }: {
    readonly group: GroupRow
    readonly sender: { readonly name: string }
    readonly arrivedAtMs: number
  },
  content: Content,
): Content | undefined {
  const statement = statementOf(content)
  // A setting from a wrong clock could be replayed against all later ones.
  if (!statement?.isReported || statement.setAtMs > deps.timeMs()) return undefined
  const { title, isTitleUnverified } = reading.find('conversations', group.conversation) ?? {}
  const isTitle = statement.setting === 'rename'
  const knownMs = settingInForce(reading, group, statement.setting).setAtMs
  if (title === undefined || (statement.setAtMs <= knownMs && !(isTitle && isTitleUnverified)))
    return undefined
  const signer = signerOf(deps, reading, group, content)
  if (signer && !deps.nameCache.hasDroppedDevice(signer.name, signer.deviceKey))
    return withVersion(content, { setAtMs: statement.setAtMs })
  const believed = believedInviters.find(reading, group.key)
  const isInviter =
    believed?.inviter === sender.name && arrivedAtMs - believed.atMs < firstSettingsMs
  const join = unvouchedJoinOf(deps, reading, group)
  const isFirstSource =
    join && (isAdmin(group, sender.name) || join.believesMembersSinceMs !== undefined)
  return (isInviter || isFirstSource) && knownMs === 0
    ? withVersion(content, unverified)
    : undefined
}
