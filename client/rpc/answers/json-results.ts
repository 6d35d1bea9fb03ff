/**
 * Converts contacts, devices, home nodes and polls to JSON. The output of `--json` and the results of `rookery serve`
 * have the same fields.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import type {
  Contact,
  Device,
  HistoryProgress,
  HomeNode,
  HomeState,
  Messenger,
  OwnBallot,
  Poll,
} from '../../library/index.js'
import { suspensionField } from './name-data.js'

export function contactToJson(messenger: Pick<Messenger, 'conversation'>, contact: Contact) {
  const { name, state, trustedKey, ownerKey, firstSeenMs, isBlocked, keyChange } = contact
  return {
    name,
    state,
    isRequest: messenger.conversation(`@${name}`)?.standing === 'request',
    isBlocked,
    trustedKey: bytesToHex(trustedKey),
    ownerKey: bytesToHex(ownerKey),
    knownSince: showTime(firstSeenMs),
    keyChange,
    ...suspensionField(contact.suspension),
  }
}

export function deviceToJson({ key, fingerprint, isHere, isOwner }: Device) {
  return { key: bytesToHex(key), fingerprint, isHere, isOwner }
}

/** Converts the progress of a history transfer to JSON. */
export function historyTransferData({ kind: _, device, ...progress }: HistoryProgress) {
  return { device: bytesToHex(device), ...progress }
}

/** Converts an entry of the `homeNodes.list` result to JSON: a home node, and whether it answered a ping. */
export function homeNodeData({ node, ...answer }: HomeNode) {
  const { answers } = answer
  const answerFields = answer.answers
    ? { answers, ms: answer.ms }
    : { answers, reason: answer.reason }
  const left = answer.member === undefined && { hasLeft: true }
  return { node: bytesToHex(node), ...answerFields, ...left }
}

export function homeStateData({ node, state, reason, suspension }: HomeState) {
  return { node: bytesToHex(node), state, reason, ...suspensionField(suspension) }
}

/**
 * Converts the state of a home node after a login to JSON. `isSupplied` says whether the node has key packages of this
 * device.
 */
export function settledHomeData({ isSupplied = false, ...home }: HomeState) {
  return { ...homeStateData(home), isSupplied }
}

export function pollToJson({ endsAtMs, own, ...poll }: Poll) {
  return { ...poll, endsAt: showTime(endsAtMs), own: ownBallotData(own) }
}

function ownBallotData(own: OwnBallot) {
  if (own.state !== 'waiting') return own
  const { leavesAtMs, ...others } = own
  return { ...others, leavesAt: showTime(leavesAtMs) }
}
