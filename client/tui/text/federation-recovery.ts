/** Formats a federation recovery and its conflicts, for `rookery federation` and the terminal chat. */
import type {
  ConflictingRegistration,
  FederationRecovery,
  FederationRecoveryStatus,
  NameConflict,
} from '../../library/index.js'
import { formatLabelValueTable } from './table.js'

const keyPrefix = (nodeKey: string): string => nodeKey.slice(0, 16)

const signatureTexts = {
  'voting-key': 'signed',
  'node-key': 'signed with its node key only, as a backup can',
  no: 'did not sign',
} as const

const kindTexts = {
  continuation: 'The federation lost its quorum, and a quorum of its operators has recovered it.',
  successor:
    'This is a successor that you choose to trust, not a continuation: nothing proves that most of the operators agreed to it.',
} as const

/** Returns everything that a user must see before accepting a recovery. */
export function formatRecovery(recovery: FederationRecovery): string[] {
  const { kind, fingerprint, formerMembers, members } = recovery
  return [
    kindTexts[kind],
    ...formatLabelValueTable([
      ['fingerprint', fingerprint],
      [
        'former members',
        formerMembers.map((one) => `${keyPrefix(one.nodeKey)}  ${signatureTexts[one.signed]}`),
      ],
      ['members now', members.map((one) => `${keyPrefix(one.nodeKey)}${one.isNew ? '  new' : ''}`)],
    ]),
    'Recent changes may be lost: a new name may be free again, and a removed device may be back.',
  ]
}

const conflictTexts: Readonly<Record<NameConflict['kind'], string>> = {
  missing: 'does not have this name',
  'other-owner': 'lists another owner key',
  older: 'has an older registration',
  different: 'has a different registration',
}

function formatRegistration(
  { sequence, owner, devices, isRetired }: ConflictingRegistration,
  extraDevices: readonly string[],
): string[] {
  const noteOf = (device: string): string =>
    extraDevices.includes(device) ? '  may have been revoked' : ''
  return [
    `registration ${sequence}${isRetired ? ', retired' : ''}`,
    `owner   ${owner}`,
    ...devices.map((device) => `device  ${device}${noteOf(device)}`),
  ]
}

export function formatConflict(conflict: NameConflict): string[] {
  const { name, kind, pinned, current, extraDevices } = conflict
  return [
    `'${name}': the recovered federation ${conflictTexts[kind]}.`,
    ...formatLabelValueTable([
      ['in use here', formatRegistration(pinned, [])],
      ['federation', current ? formatRegistration(current, extraDevices) : 'not registered'],
    ]),
  ]
}

/**
 * Returns the state, and the commands for each decision that is due.
 * @param command How the user starts those commands: `rookery federation`, or `/federation` in the chat.
 */
export function formatRecoveryStatus(status: FederationRecoveryStatus, command: string): string[] {
  const { pending, accepted, conflicts, nodesNeedingInvite } = status
  const offers = pending.map((recovery) => [
    ...formatRecovery(recovery),
    'Ask your operators for the fingerprint, by a way that does not depend on this federation.',
    `If it matches: ${command} accept ${recovery.fingerprint}`,
  ])
  const decided = accepted
    ? ['This home follows a recovery of the federation.', ...formatRecovery(accepted)]
    : ['No recovery of this federation is known.']
  const names = conflicts.map((conflict) => [
    ...formatConflict(conflict),
    conflict.canRepeat
      ? `Register your lost changes again: ${command} repeat ${conflict.name}`
      : `The owner can repeat the lost changes, which ends this warning. With the 24 words: rookery federation repeat ${conflict.name}`,
    `Or use what the federation has: ${command} accept-name ${conflict.name}`,
  ])
  const unverified = [
    `Nodes that follow a successor which this device cannot verify: ${nodesNeedingInvite}. If your operators have published a new invite: ${command} show --invite INVITE`,
  ]
  const isUnverified = nodesNeedingInvite > 0 && offers.length === 0
  const blocks = [...(offers.length > 0 ? offers : [decided]), ...names]
  return [...blocks, ...(isUnverified ? [unverified] : [])].flatMap((lines, i) =>
    i === 0 ? lines : ['', ...lines],
  )
}
