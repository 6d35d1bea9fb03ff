/** Lets a test act as a member whose client ignores the rules. */

import { backgroundDeadline } from '../../../client/core/deadlines.js'
import { type Content, encodeContent } from '../../../client/messaging/content/content.js'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import { nextSlot } from '../../../client/messaging/groups/commits/commit-slots.js'
import {
  createPendingMlsCommit,
  type MembershipChange,
} from '../../../client/messaging/mls/committing.js'
import {
  createDeviceMlsEngine,
  type DeviceMlsEngine,
} from '../../../client/messaging/mls/engine.js'
import { deriveEpochKeyPair } from '../../../client/messaging/mls/epoch-key.js'
import {
  createGroup,
  decodeGroup,
  describeGroup,
  encodeGroup,
  type MlsGroupHandle,
  type NewGroup,
} from '../../../client/messaging/mls/group.js'
import { makeKeyPackage } from '../../../client/messaging/mls/key-packages.js'
import { encryptApplicationMessage } from '../../../client/messaging/mls/messages.js'
import { nextCommitOrder } from '../../../client/messaging/mls/order.js'
import type { RoleClaim } from '../../../client/messaging/mls/roles.js'
import { outgoingEnvelopeOf } from '../../../client/messaging/send/outgoing-envelopes.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { Device, federationId } from './people.js'

/** Sends any content, and resolves when the victim has processed it. `storedAtMs` is its arrival in the victim's mailbox. */
export type Forger = (victim: Device, content: Content, storedAtMs?: number) => Promise<void>

/**
 * Stops the device's own client, and takes over the keys that it has for a conversation. The forger never follows a
 * commit, like an old copy of a data directory. With `corrupts`, its messages cannot be decrypted. With `isPosted`, they
 * wait in the mailbox.
 */
export async function takeOver(
  device: Device,
  conversation: string,
  { corrupts = false, isPosted = false } = {},
): Promise<Forger> {
  if (device.isAlive) await device.messenger.close()
  const key = (await device.memory.get('conversations', conversation))?.groups[0] ?? ''
  const row = await device.memory.get('states', key)
  if (row === undefined) throw new Error(`${device.name} has no keys for ${conversation}.`)
  const engine = await engineOf(device)
  return forgerOf(engine, decodeGroup(engine, row.state), { corrupts, isPosted })
}

function forgerOf(
  engine: DeviceMlsEngine,
  state: MlsGroupHandle,
  { corrupts = false, isPosted = false } = {},
): Forger {
  let group = state
  return async (victim, content, storedAtMs = victim.world.clock.nowMs()) => {
    const encrypted = await encryptApplicationMessage(engine, group, encodeContent(content))
    group = encrypted.group
    if (corrupts) encrypted.message.fill(0, -16)
    await deliver(victim, encrypted.message, storedAtMs, { isPosted })
    await victim.world.clock.pass(1_000)
  }
}

async function deliver(
  victim: Device,
  message: Uint8Array,
  storedAtMs: number,
  { isPosted = false } = {},
): Promise<void> {
  const { random, office } = victim.world
  const deviceKeys = [victim.signer.publicKey]
  const envelope = await sealEnvelope({
    federationId,
    name: victim.name,
    deviceKeys,
    inner: encodeInner(message),
    random,
  })
  if (isPosted) {
    const outgoing = outgoingEnvelopeOf(victim.name, {
      messageId: random(16),
      receiptKey: random(32),
      envelope,
    })
    const deadline = backgroundDeadline(victim.world.clock, 60_000, new AbortController().signal)
    await office.mail('forger', () => true).post(outgoing, deadline)
    return
  }
  const take = office.direct.get(victim.address)
  if (take === undefined) throw new Error(`${victim.name} is not online.`)
  await take({ messageId: random(16), envelope, storedAtMs })
}

/**
 * Restarts a device as a client that ignores roles: its stored state says that it is an admin. Its commits are signed, and reach
 * the sequencer, like any others.
 */
export async function pretendAdmin(device: Device, key: string): Promise<void> {
  await device.messenger.close()
  const engine = await engineOf(device)
  const [row, stored] = [
    await device.memory.get('groups', key),
    await device.memory.get('states', key),
  ]
  if (row?.roles === undefined || stored === undefined) throw new Error('The group has no admins.')
  const roles = { ...row.roles, admins: [...row.roles.admins, device.name].sort() }
  const state = encodeGroup({ mls: { ...decodeGroup(engine, stored.state).mls, roles } })
  await device.memory.commit([
    { table: 'groups', put: { ...row, roles } },
    { table: 'states', put: { key, state } },
  ])
  await device.open()
}

/** Creates a group with any id and any claim in the sender's name, and sends the victim its Welcome. Returns the group's forger. */
export async function forgeGroup(
  sender: Device,
  victim: Device,
  { claim, ...facts }: Omit<NewGroup, 'sequencerNodeKey' | 'title'> & { readonly claim: RoleClaim },
  change: MembershipChange = {},
): Promise<Forger> {
  const engine = await engineOf(sender)
  const sequencerNodeKey = new Uint8Array(32)
  let group = await createGroup(
    engine,
    { ...facts, sequencerNodeKey, title: '' },
    sender.world.clock.nowMs(),
  )
  for (let epoch = 0; epoch < 30; epoch++)
    group = (await createPendingMlsCommit(engine, group, change)).next
  const packages = await victim.memory.all('packages')
  const add = packages
    .filter(({ isLastResort }) => isLastResort)
    .slice(0, 1)
    .map((row) => row.package)
  const { next, welcome = new Uint8Array() } = await createPendingMlsCommit(engine, group, {
    add,
    claim,
  })
  // The first Welcome makes a member ask whether its state is current. The second one is meant to replace that state.
  for (let times = 0; times < 2; times++) await deliver(victim, welcome, sender.world.clock.nowMs())
  return forgerOf(engine, next)
}

/**
 * Stops the device's own client, and makes a commit that removes a device or a name and adds an unlisted device under the
 * name `plant`. The victims get the commit, and no Welcome is sent. With `isPosted`, the commit takes its slot and goes to
 * all mailboxes. With `isInNextSlot`, it passes over the first slot of its epoch. `copyAt` is a standby node that gets it too.
 */
export async function forgeCommit(
  device: Device,
  key: string,
  victims: readonly Device[],
  {
    remove,
    plant,
    isPosted,
    isInNextSlot,
    copyAt,
    ...change
  }: Omit<MembershipChange, 'remove'> & {
    readonly remove?: string | Device
    readonly plant?: string
    readonly isPosted?: boolean
    readonly isInNextSlot?: boolean
    readonly copyAt?: Uint8Array
  },
): Promise<void> {
  if (device.isAlive) await device.messenger.close()
  const { world } = device
  const nowMs = world.clock.nowMs()
  const engine = await engineOf(device)
  const group = decodeGroup(
    engine,
    (await device.memory.get('states', key))?.state ?? new Uint8Array(),
  )
  const { members, roles, creatorName, sequencerNodeKey } = describeGroup(group)
  const first = await nextCommitOrder(engine, group)
  const order = isInNextSlot ? nextSlot(first) : first
  const { publicKey } = await deriveEpochKeyPair(engine, group)
  const options = { nowMs, lifetimeMs: 30 * 86_400_000, isLastResort: false }
  const planted = plant && (await makeKeyPackage(await engineOf(new Device(world, plant)), options))
  const { commit, next } = await createPendingMlsCommit(engine, group, {
    add: planted ? [planted.package] : [],
    remove: members
      .filter(({ name, deviceKey }) =>
        remove instanceof Device ? equalBytes(deviceKey, remove.signer.publicKey) : name === remove,
      )
      .map(({ leafIndex }) => leafIndex),
    claim: roles && { admins: roles.admins, rights: roles.rights, isFirst: false, requests: [] },
    ...change,
  })
  await device.memory.commit([{ table: 'states', put: { key, state: encodeGroup(next) } }])
  for (const victim of victims) await deliver(victim, commit, nowMs)
  if (!isPosted) return
  const { random, office, clock } = world
  const mail = office.mail(device.address, () => true)
  const deadline = backgroundDeadline(clock, 60_000, new AbortController().signal)
  for (const { name, deviceKey } of members) {
    const envelope = await sealEnvelope({
      federationId,
      name,
      deviceKeys: [publicKey, deviceKey],
      inner: encodeInner(commit),
      random,
    })
    const outgoing = outgoingEnvelopeOf(name, {
      messageId: random(16),
      receiptKey: random(32),
      envelope,
    })
    if (name !== creatorName) await mail.post(outgoing, deadline).catch(ignoreRetiredName)
    else
      for (const node of copyAt ? [sequencerNodeKey, copyAt] : [sequencerNodeKey])
        await mail.postInOrder(outgoing, order, node, deadline)
  }
}

function ignoreRetiredName(error: unknown): void {
  if ((error as { code?: string }).code !== 'unknown-name') throw error
}

function engineOf({ name, signer, world }: Device) {
  const { random } = world
  return createDeviceMlsEngine({
    name,
    signer,
    signatures: portableSignatures,
    random,
    isCertified: () => true,
  })
}

export function closeAtEnd(t: { teardown(run: () => unknown): void }, ...devices: Device[]): void {
  t.teardown(() =>
    Promise.all(devices.filter(({ isAlive }) => isAlive).map(({ messenger }) => messenger.close())),
  )
}

/** Returns everything that the user sees of a conversation. */
export async function visibleState({ messenger }: Device, key: string) {
  const history = await messenger.history(key, { limit: 200 })
  const messages = history.map(({ state: _, deliveries: __, ...message }) => message)
  return { conversation: messenger.conversation(key), messages, profiles: messenger.profiles() }
}
