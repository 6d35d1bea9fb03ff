/**
 * Messages of a group that this device does not know. Its Welcome may have expired while it was away, and another device of our
 * name has taken its own: then nobody outside sees that one is missing. So our other devices are asked to add this one again.
 */
import { equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { epochAuthenticatorBytes, messageIdBytes } from '../../../../proto/limits.js'
import { encodeRejoinRequest } from '../../content/rejoin-request.js'
import { knowsTextStates } from '../../mls/versions.js'
import type { MessengerParts } from '../../runtime/messenger-parts.js'
import { putLetters } from '../../send/letters.js'
import type { Transaction } from '../../store/transactions.js'
import { openGroup } from '../group-states.js'

/**
 * After so many attempts to read the oldest message of the group: some minutes after it came, then ever more rarely for days. A
 * device that was away as well does not answer before it knows that its own state is current.
 */
const askedAfterAttempts: readonly number[] = [1, 2, 4, 8, 16, 32]

/** Groups of both devices that are looked at to learn what the other one's program can do. */
const groupsAskedMax = 3

export async function askOwnDevices(
  parts: MessengerParts,
  transaction: Transaction,
  group: string,
): Promise<void> {
  const { engine, federationId, random, name, timeMs } = parts
  const waiting = transaction.list('waiting').filter((row) => row.group === group)
  const attempts = Math.max(...waiting.map((row) => row.attempts))
  if (!askedAfterAttempts.includes(attempts)) return
  const devices: Uint8Array[] = []
  for (const deviceKey of transaction.find('contacts', name)?.devices ?? []) {
    if (equalBytes(deviceKey, engine.deviceKey)) continue
    if (await isAble(parts, transaction, deviceKey)) devices.push(deviceKey)
  }
  const message = encodeRejoinRequest(federationId, engine.signer, {
    id: random(messageIdBytes),
    groupId: hexToBytes(group),
    epoch: 0,
    // Of no state that anybody knows.
    epochAuthenticator: random(epochAuthenticatorBytes),
    name,
    deviceKey: engine.deviceKey,
    sentAtMs: timeMs(),
    turn: 0,
  })
  await putLetters(parts, transaction, {
    conversation: group,
    group,
    message,
    messageKind: 'rejoin',
    recipients: new Map([[name, devices]]),
    isExpendable: true,
  })
}

/** Whether the program of another device knows such requests, by what it says in groups that both are in. */
async function isAble(
  parts: MessengerParts,
  transaction: Transaction,
  deviceKey: Uint8Array,
): Promise<boolean> {
  const shared = transaction.list('groups').flatMap(({ key, members }) => {
    const leaf = members.find((one) => equalBytes(one.deviceKey, deviceKey))
    return leaf ? [{ key, leafIndex: leaf.leafIndex }] : []
  })
  for (const { key, leafIndex } of shared.slice(-groupsAskedMax)) {
    if (knowsTextStates(await openGroup(parts, transaction, key), leafIndex)) return true
  }
  return false
}
