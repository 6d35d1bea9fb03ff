/**
 * Creates MLS groups. It gathers key packages, and then creates the group and queues its Welcomes in one transaction.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax, groupIdBytes } from '../../../proto/limits.js'
import type { DeviceKeyPackage } from '../../../proto/requests/messages.js'
import { type Deadline, throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { pinOwnerKeyIfNewContact } from '../contacts/contacts.js'
import { adaptTextForOlderClients } from '../legacy/older-client-text.js'
import type { RecipientInfo } from '../mail/mail.js'
import { nextCreationTimeMs } from '../membership/direct-group-order.js'
import { hasKey, memberDevicesOf, saveMlsStateAndRow } from '../membership/group-states.js'
import { queueGroupChange } from '../membership/pending-changes.js'
import { createPendingMlsCommit } from '../mls/committing.js'
import { createGroup, wipeGroupSecrets } from '../mls/group.js'
import { type OpenedKeyPackage, openKeyPackage } from '../mls/key-packages.js'
import { packagesAcceptFullText } from '../mls/leaf-capabilities.js'
import type { RoleClaim } from '../mls/roles.js'
import { staleKeyPackagesMax } from '../runtime/limits.js'
import { errorMessageOf, type MessengerDeps } from '../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../send/outgoing-envelopes.js'
import { assertHasMailbox } from '../send/unreachable-names.js'
import { creationTimes } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** A device that can be added to a group, with its key package. */
export interface AddableDevice {
  readonly name: string
  readonly deviceKey: Uint8Array
  readonly package: Uint8Array
}

/**
 * Fetches one key package for each device of the names, and for our own other devices.
 * @throws ClientError `unknown-name`, `no-mailbox`, `no-device` if no device of a name has published any, or an error
 *   of the requests
 */
export async function gatherKeyPackages(
  deps: MessengerDeps,
  names: readonly string[],
  deadline: Deadline,
): Promise<AddableDevice[]> {
  const ofNames = names.map((name) => fetchKeyPackagesOf(deps, name, deadline))
  const gathered = (await Promise.all(ofNames)).flat()
  const own = await deps.nameCache.lookUpAndNotify(deps.name, deadline)
  if (own.devices.length > 1)
    gathered.push(...(await fetchValidPackages(deps, own, deadline)).addable)
  if (gathered.length < groupDevicesMax) return gathered
  throw new ClientError('invalid-input', {
    code: 'group-too-large',
    limit: String(groupDevicesMax),
  })
}

/**
 * Fetches a key package for every device of a name that has published one, or only for `deviceKey`.
 * @throws ClientError as `gatherKeyPackages`
 */
export async function fetchKeyPackagesOf(
  deps: MessengerDeps,
  name: string,
  deadline: Deadline,
  deviceKey?: Uint8Array,
): Promise<AddableDevice[]> {
  throwIfAborted(deps.signal)
  const isFresh = deviceKey !== undefined || !deps.nameCache.wasJustAsked(name)
  const addressee = await deps.nameCache.lookUpAndNotify(name, deadline, { isFresh })
  assertHasMailbox(addressee)
  const { addable, fault } = await fetchValidPackages(deps, addressee, deadline, deviceKey)
  if (addable.length > 0) return [...addable]
  throw new ClientError('no-device', noPackageMessage(name, fault, deviceKey !== undefined))
}

function noPackageMessage(name: string, fault: string | undefined, isOfDevice: boolean): string {
  if (isOfDevice) {
    if (fault === undefined) return `The new device of '${name}' has not logged in yet.`
    return `A device of '${name}' cannot be added. ${fault}`
  }
  if (fault !== undefined) return `'${name}' cannot receive messages. ${fault}`
  return `'${name}' cannot receive messages yet: no device of this name has logged in.`
}

interface FetchedKeyPackages {
  readonly addable: readonly AddableDevice[]
  /** The error message of a key package that cannot be used, if there was one. */
  readonly fault: string | undefined
}

/** Fetches the key packages of a name and returns the valid ones. Devices without a valid package are left out. */
async function fetchValidPackages(
  deps: MessengerDeps,
  addressee: RecipientInfo,
  deadline: Deadline,
  deviceKey?: Uint8Array,
): Promise<FetchedKeyPackages> {
  const { engine, mail } = deps
  const addable: AddableDevice[] = []
  let fault: string | undefined
  for (const given of await mail.takeKeyPackages(addressee.name, deadline, deviceKey)) {
    const opened = await openFreshPackage(deps, addressee.name, given, deadline).catch(
      (error: unknown) => {
        fault = errorMessageOf(error)
      },
    )
    if (opened?.name !== addressee.name || !hasKey(addressee.devices, opened.deviceKey)) continue
    const isDuplicate = hasKey(
      [engine.deviceKey, ...deviceKeysOfAddable(addable)],
      opened.deviceKey,
    )
    if (isDuplicate) continue
    addable.push({ name: opened.name, deviceKey: opened.deviceKey, package: opened.bytes })
  }
  return { addable, fault }
}

/**
 * Validates a key package, and fetches the device's next one while it is stale. A node whose clock was wrong gives out
 * expired packages before the valid ones.
 * @throws RefusedError as `openKeyPackage`, or an error of the requests
 */
async function openFreshPackage(
  { engine, timeMs, mail }: MessengerDeps,
  name: string,
  given: DeviceKeyPackage,
  deadline: Deadline,
): Promise<OpenedKeyPackage> {
  let one = given
  for (let left = staleKeyPackagesMax; ; left--) {
    try {
      return await openKeyPackage(engine, one.package, timeMs())
    } catch (error) {
      const isStale = error instanceof RefusedError && error.code === 'stale'
      if (!isStale || one.isLastResort || left === 0) throw error
      const [next] = await mail.takeKeyPackages(name, deadline, one.device)
      if (next === undefined) throw error
      one = next
    }
  }
}

function deviceKeysOfAddable(addable: readonly AddableDevice[]): Uint8Array[] {
  return addable.map(({ deviceKey }) => deviceKey)
}

/** Groups device keys by the name that they belong to. */
export function deviceKeysByName(
  devices: readonly { readonly name: string; readonly deviceKey: Uint8Array }[],
): Map<string, Uint8Array[]> {
  const names = new Map<string, Uint8Array[]>()
  for (const { name, deviceKey } of devices) {
    names.set(name, [...(names.get(name) ?? []), deviceKey])
  }
  return names
}

export interface NewGroupOptions {
  readonly kind: 'pair' | 'group'
  readonly title: string
  readonly members: readonly AddableDevice[]
  /** The key of the direct conversation that the group belongs to. Any other conversation has the key of its group. */
  readonly conversation?: string
  /** The initial roles, if the group has admins. */
  readonly claim?: RoleClaim | undefined
}

/**
 * Rethrows the refusal of a published key package as an error that is not retried.
 * @throws ClientError `invalid-input`
 */
function throwInvalidInput(cause: unknown): never {
  if (!(cause instanceof RefusedError)) throw cause
  throw new ClientError('invalid-input', cause.message, {}, { cause })
}

/**
 * Picks the sequencer of a new group: the first of our home nodes that is online, or else the first one listed.
 * @throws LookupNeeded
 */
export function pickSequencer({ nameCache, name, homes }: MessengerDeps): Uint8Array | undefined {
  const listed = nameCache.cachedRegistrationOf(name)?.homeNodes ?? []
  const live = homes().flatMap(({ node, state }) => (state === 'live' ? [node] : []))
  return listed.find((node) => hasKey(live, node)) ?? listed[0]
}

/**
 * Creates an MLS group and queues its Welcomes. The first commit needs no slot at the sequencer, because no other
 * device knows the group yet.
 * @throws ClientError `no-mailbox` if our own name has no home node to order later commits, `invalid-input` if a device
 *   cannot be added
 * @throws LookupNeeded
 */
export async function createMlsGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  { kind, title, members, conversation, claim }: NewGroupOptions,
): Promise<GroupRow> {
  const { engine, name, random, clock } = deps
  const sequencerNodeKey = pickSequencer(deps)
  if (sequencerNodeKey === undefined) {
    throw new ClientError('no-mailbox', `Your name '${name}' has no home node.`)
  }
  const add = members.map((member) => member.package)
  const facts = {
    kind,
    creatorName: name,
    sequencerNodeKey,
    title: packagesAcceptFullText(add) ? title : adaptTextForOlderClients(title),
  }
  const groupId = random(groupIdBytes)
  const empty = await createGroup(engine, { groupId, ...facts }, clock.nowMs())
  const createdAtMs = conversation ? nextCreationTimeMs(deps, transaction, conversation) : undefined
  const { welcome, current, next } = await createPendingMlsCommit(engine, empty, {
    add,
    claim,
    createdAtMs,
  }).catch(throwInvalidInput)
  wipeGroupSecrets(current)
  for (const member of members) pinOwnerKeyIfNewContact(deps, transaction, member.name)
  const key = bytesToHex(groupId)
  const row = saveMlsStateAndRow(transaction, next, {
    conversation: conversation ?? key,
    isConfirmed: false,
    isSuperseded: false,
    encrypted: 0,
  })
  if (createdAtMs) creationTimes.put(transaction, key, { atMs: createdAtMs })
  // An own device that was listed a moment ago may not have published key packages yet.
  for (const deviceKey of deps.nameCache.cachedRegistrationOf(name)?.devices ?? []) {
    if (!hasKey(memberDevicesOf(row, name), deviceKey))
      queueGroupChange(deps, transaction, key, { want: 'add', name, deviceKey })
  }
  if (welcome === undefined) return row
  const recipients = deviceKeysByName(members)
  const outgoing = { conversation: row.conversation, group: key, message: welcome, recipients }
  await sealAndQueueEnvelopes(deps, transaction, {
    ...outgoing,
    needsSpare: !row.conversation.startsWith('@'),
    isInvitation: true,
  })
  return row
}
