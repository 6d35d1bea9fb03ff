/**
 * Fills up a name's home nodes, and replaces those that have left the federation. Only the verified manifests and the
 * name's certificate can cause a change, so a single node cannot. Every change adds a member or drops a former member,
 * so the changes end, also if several devices have the owner key.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import { homeNodesMax } from '../../../proto/limits.js'
import type { Registration } from '../../../proto/names/registration.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { UpdateOptions } from '../../core/names/change-name.js'
import { homeNodeModeOf } from '../../core/names/home-node-mode.js'
import { hasPrivateKey } from '../../core/names/own-keys.js'
import { pickHomeNodes } from '../../core/names/pick-home-nodes.js'
import type { Messenger } from '../../messaging/messenger.js'
import { involvesPaper, ownerKeyLocationOf } from '../../store/paper-keys.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { homeNodeRepairDelays } from '../limits.js'
import { fetchAllWaiting } from '../messenger/fetch-all.js'
import { changeHomeNodes, includesNodeKey } from './change-home-nodes.js'
import { indexInNewestManifest, keyPrefixHex } from './node-info.js'

export interface RepairDeps {
  readonly client: Client
  readonly storage: Pick<HomeStorage, 'keys' | 'memory' | 'setting' | 'saveSettings'>
  readonly messenger: Messenger
  readonly name: string
  readonly call: Required<CallOptions>
  /** Tells the user something that this device cannot put right. */
  readonly warn: (code: 'home-nodes' | 'home-node-replaced', sentence: string) => void
}

/**
 * Repairs the list of home nodes if this device may, and otherwise tells the user what to do.
 * @throws ClientError if the change fails. A later call tries again, after a pause.
 */
export async function repairHomeNodes(deps: RepairDeps): Promise<void> {
  const { client, storage, name, warn } = deps
  // No change can succeed before the user has decided about a recovery by a quorum, which has its own warning.
  const { continuation, conflicts } = contextOf(client).federation.recovery
  if (continuation || conflicts.has(name)) return
  const registration = await storedRegistration(deps)
  if (registration === undefined) return
  const isOnPaper = involvesPaper(await ownerKeyLocationOf(storage, name))
  const how = isOnPaper ? 'with your 24 words' : 'on the device with the owner key'
  try {
    if (!isRepairWanted(client, registration)) return
    if (await hasPrivateKey(storage.keys, registration.ownerKey)) {
      if (await isOtherChangePending(deps, registration)) return
      if (await recordAttemptIfDue(deps, registration)) await replaceAndFill(deps, registration)
    } else if (registration.homeNodes.length === 1 && !hasFormerMember(client, registration)) {
      warn('home-nodes', `'${name}' has only one home node. Add more ${how}: rookery home add`)
    }
  } finally {
    for (const node of formerMembersOf(client, (await storedRegistration(deps)) ?? registration)) {
      warn(
        'home-nodes',
        `A home node of '${name}' has left the federation. Replace it ${how}: rookery home move ${bytesToHex(node).slice(0, 16)}`,
      )
    }
  }
}

async function storedRegistration({
  storage,
  name,
}: RepairDeps): Promise<Registration | undefined> {
  return (await storage.memory.loadCertificate(name))?.registration
}

function formerMembersOf({ manifests }: Client, { homeNodes }: Registration): Uint8Array[] {
  return homeNodes.filter((node) => indexInNewestManifest(node, manifests) === undefined)
}

function hasFormerMember(client: Client, registration: Registration): boolean {
  return formerMembersOf(client, registration).length > 0
}

function isRepairWanted(client: Client, registration: Registration): boolean {
  const { action, epoch, homeNodes, issuedAtMs } = registration
  if (action === 'retire' || homeNodeModeOf(registration, client.manifests) === 'manual')
    return false
  if (hasFormerMember(client, registration)) return true
  const { newest, timeMs } = contextOf(client).federation
  // The members that a recent registration lacks did not respond when it was made.
  const isRecent = epoch === newest.epoch && timeMs - issuedAtMs < homeNodeRepairDelays.firstMs
  return !isRecent && homeNodes.length < Math.min(homeNodesMax, newest.members.length)
}

/** Whether the user has begun a change of the name that is not decided yet. A repair would complete it unasked. */
async function isOtherChangePending(
  { client, storage, name }: RepairDeps,
  { sequence, devices }: Registration,
): Promise<boolean> {
  const draft = await storage.memory.loadDraft(name)
  if (draft === undefined || draft.sequence <= sequence) return false
  const isRepair =
    draft.action === 'update' &&
    homeNodeModeOf(draft, client.manifests) === 'automatic' &&
    draft.devices.map(bytesToHex).join() === devices.map(bytesToHex).join()
  return !isRepair
}

/**
 * Saves the time of an attempt, unless the last one is too recent. The pause doubles with each attempt, so that a member
 * that stays down does not slow every command. It starts again when the name or the federation changes.
 * @returns Whether an attempt is due.
 */
async function recordAttemptIfDue(
  { client, storage, name }: RepairDeps,
  { sequence }: Registration,
): Promise<boolean> {
  const { federation, clock } = contextOf(client)
  const key = `home-node-repair ${name}`
  const situation = `${federation.newest.epoch}/${sequence}`
  const [savedSituation, savedAttempts, savedAtMs] = storage.setting(key)?.split(' ') ?? []
  const attempts = savedSituation === situation ? Number(savedAttempts) : 0
  const sinceMs = clock.nowMs() - Number(savedAtMs)
  // A time in the future comes from a wrong clock, and must not postpone the repair.
  if (attempts > 0 && sinceMs >= 0 && sinceMs < retryDelayMs(attempts - 1, homeNodeRepairDelays))
    return false
  await storage.saveSettings({ [key]: `${situation} ${attempts + 1} ${clock.nowMs()}` })
  return true
}

async function replaceAndFill(deps: RepairDeps, registration: Registration): Promise<void> {
  const { client, messenger, name, call, warn } = deps
  const context = contextOf(client)
  const { homeNodes: before, sequence } = registration
  const former = formerMembersOf(client, registration)
  const kept = before.filter((node) => !includesNodeKey(former, node))
  const deadline = deadlineIn(context.clock, call.timeoutMs, call.signal)
  const added = await pickHomeNodes(context, kept, deadline)
  // New nodes go last, so that senders keep preferring the nodes at which all devices are logged in.
  const after = [...kept, ...added]
  if (after.length === 0 || (added.length === 0 && former.length === 0)) return
  const update: UpdateOptions = {
    homeNodes: after,
    homeNodeMode: 'automatic',
    ifSequence: sequence,
  }
  let silentNode: Uint8Array | undefined
  const isChanged = await changeHomeNodes({
    before,
    after,
    update: async () => (await client.update(name, { ...call, ...update })).changed,
    withMessenger: (work) => work(messenger),
    fetchAll: () => fetchAllWaiting(messenger, { signal: call.signal, onProgress: () => {} }),
    // A node forwards the mailbox of a name that has left it, so waiting for a silent node would save no message.
    async confirmRemoval({ node }) {
      silentNode = node
    },
  }).catch(ignoreSuperseded)
  if (isChanged && silentNode !== undefined) {
    warn(
      'home-node-replaced',
      `The home node ${keyPrefixHex(silentNode)} has left the federation, and '${name}' no longer uses it. It does not answer: messages that wait there arrive only if it is started again.`,
    )
  }
  await messenger.syncHomes()
}

/** Another device has changed the name at the same time. Its registration stands. */
function ignoreSuperseded(error: unknown): false {
  if (error instanceof ClientError && error.code === 'superseded') return false
  throw error
}
