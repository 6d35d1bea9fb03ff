/**
 * Converts the rows that devices save into short strings, called traces. The ledger uses them to recognise forged
 * content that has taken effect. This module does no I/O.
 */

import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { ConversationRow } from '../../client/messaging/store/rows/conversation-rows.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  contactSubject,
  type DeviceMoment,
  deviceSubject,
  markedPrefix,
  type RightsLedger,
} from './rights.js'

/** Returns the first line of a message's text, which identifies the message in the simulation. */
export const firstLineOf = (text: string): string => text.split('\n', 1)[0] ?? ''

/** The prefix of every message and title that an attacker writes. */
export const forgedPrefix = 'forged '

export const trace = {
  text: (author: string, text: string) => `text ${author} ${firstLineOf(text)}`,
  deletion: (author: string, id: string) => `deletion ${author} ${id}`,
  reaction: (name: string, id: string, atMs: number) => `reaction ${name} ${id} ${atMs}`,
  /** Returns the trace of a title, the text of a system message, or a mixnet address. */
  label: (text: string) => `label ${text}`,
  timer: (seconds: number, setAtMs: number) => `timer ${seconds} ${setAtMs}`,
  /** Returns the trace for the id of a join link, a successor group, a profile, a history transfer or a deleted message. */
  id: (hex: string) => `id ${hex}`,
  removal: (group: string, by: string, name: string) => `removal ${by} ${name} ${group}`,
  roles: (group: string, admins: readonly string[], rights: readonly string[]) =>
    `roles ${admins.toSorted().join()} ${rights.toSorted().join()} ${group}`,
  decision: (atMs: number) => `decision ${atMs}`,
  pin: (atMs: number) => `pin ${atMs}`,
  joinRequest: (owner: string, name: string) => `join-request ${owner} ${name}`,
  joined: (owner: string, group: string) => `joined ${owner} ${group}`,
} as const

/**
 * Returns the traces of a saved row.
 * @param owner The name whose device saved the row.
 */
export function forgeryTracesOfRowChange(change: RowChange, owner: string): string[] {
  if (!('put' in change)) return []
  switch (change.table) {
    case 'history':
      return forgeryTracesOfHistoryRow(change.put)
    case 'conversations':
      return forgeryTracesOfConversation(change.put, owner)
    case 'groups': {
      const { key, roles, removals = [] } = change.put
      const announced = removals.map(({ by, name }) => trace.removal(key, by, name))
      return roles ? [...announced, trace.roles(key, roles.admins, roles.rights)] : announced
    }
    case 'contacts': {
      const { addresses, blockedAtMs = 0 } = change.put
      const labels = Object.values(addresses).map(({ address }) => trace.label(address))
      return [...labels, trace.decision(blockedAtMs)]
    }
    case 'profiles':
      return change.put.said ? [trace.id(bytesToHex(change.put.said.id))] : []
    case 'seen': {
      const { key, isDeleted } = change.put
      return isDeleted ? [trace.id(key.slice(key.lastIndexOf('/') + 1))] : []
    }
    case 'transfers':
      return [trace.id(bytesToHex(change.put.transfer))]
    default:
      return []
  }
}

function forgeryTracesOfHistoryRow(row: HistoryRow): string[] {
  const { sender, text, names = [], reactions = {}, versions = [] } = row
  if (row.amends !== undefined) return []
  if (row.note === 'removed')
    return names.map((name) => trace.removal(row.conversation, sender, name))
  if (row.kind === 'note') return [trace.label(text)]
  const id = bytesToHex(row.id)
  if (row.isDeleted) return [trace.deletion(sender, id)]
  const mark = row.isAfterRemoval ? markedPrefix : ''
  return [
    ...[{ text }, ...versions].map((version) => mark + trace.text(sender, version.text)),
    ...Object.entries(reactions).map(([name, { atMs }]) => trace.reaction(name, id, atMs)),
  ]
}

function forgeryTracesOfConversation(row: ConversationRow, owner: string): string[] {
  const { key, title, lifetime, door, successor, successorOffers = [], standing } = row
  const ids = [successor, door && bytesToHex(door.id), ...successorOffers.map((one) => one.key)]
  const requests = door?.knocks.filter(({ state }) => state === 'waiting') ?? []
  return [
    trace.label(title),
    trace.decision(row.deletedUntilMs ?? 0),
    ...(row.markedAtMs?.pinned ? [trace.pin(row.markedAtMs.pinned)] : []),
    ...ids.filter((id) => id !== undefined).map(trace.id),
    ...requests.map(({ name }) => trace.joinRequest(owner, name)),
    ...(lifetime ? [trace.timer(lifetime.seconds, lifetime.setAtMs)] : []),
    ...(standing === 'open' || standing === 'request' ? [trace.joined(owner, key)] : []),
  ]
}

/**
 * Reports one transaction of a device to the ledger: first the revocations that the device has learned of, and then the
 * content that it has stored.
 */
export function checkRowChangesAgainstRights(
  rights: RightsLedger,
  changes: readonly RowChange[],
  owner: string,
  witness: DeviceMoment,
): void {
  for (const change of changes) recordRevocationNotices(rights, change, owner, witness)
  for (const change of changes) {
    const epoch = 'put' in change && change.table === 'groups' ? change.put.epoch : undefined
    for (const seen of forgeryTracesOfRowChange(change, owner))
      rights.observe(seen, witness, seen.startsWith('roles ') ? epoch : undefined)
  }
}

function recordRevocationNotices(
  rights: RightsLedger,
  change: RowChange,
  owner: string,
  { device, nowMs }: DeviceMoment,
): void {
  if (!('put' in change)) return
  if (change.table === 'conversations' && change.put.continuedIn !== undefined) {
    rights.recordSuccessor(change.put.key, change.put.continuedIn)
  } else if (change.table === 'contacts') {
    const { key, isBlocked, sequence, unlistedAtMs = {} } = change.put
    rights.recordRegistrationSeen(key, sequence, nowMs)
    if (isBlocked) rights.notice(contactSubject(owner, key), device)
    for (const deviceKey of Object.keys(unlistedAtMs))
      rights.notice(deviceSubject(deviceKey), device)
  } else if (change.table === 'history') {
    const { note, names = [], conversation, arrivedAtMs } = change.put
    for (const name of names) {
      const subject = rights.membershipRightOf(conversation, name)
      if (note === 'removed' || note === 'left') rights.notice(subject, device, arrivedAtMs)
      else if (note === 'added' || note === 'joined') rights.noticeReturn(subject, device)
    }
  }
}
