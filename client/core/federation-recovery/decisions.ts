/** Carries out the user's decisions about a federation recovery, and about the names that it has set back. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { FederationInvite } from '../../../proto/invites/invite.js'
import { newestRecoveryOf } from '../../../proto/members/recovery.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { signAndSubmitRegistration, submitDraftResigningIfOld } from '../names/change-name.js'
import { homeNodeModeOf } from '../names/home-node-mode.js'
import { type RegistrationIntent, requireSigner } from '../names/sign-registration.js'
import { discoverMemberAddresses } from '../nodes/discover-members.js'
import { rethrowUnlessNextNodeHelps } from '../requests/failures.js'
import { predatesRecovery } from './earlier-pins.js'
import { describeRecovery, standingOffers } from './offers.js'
import { canRepeatWith, lookupWithQuorumKeepingPins, withScratchPin } from './pins.js'
import type { ConfirmedConflict } from './state.js'
import type { FederationRecoveryStatus } from './types.js'

/** Returns what the client knows so far. It sends no request. */
export function recoveryStatusOf({ federation }: Context): FederationRecoveryStatus {
  const { chain, recovery: state } = federation
  const accepted = newestRecoveryOf(chain)
  return {
    pending: standingOffers(state, chain).map(({ recovery }) => recovery),
    accepted: accepted && describeRecovery(accepted, chain),
    nodesNeedingInvite: [...state.divergent.values()].filter((one) => one === 'needs-invite')
      .length,
    conflicts: [...state.conflicts.values()].map(({ summary }) => summary),
  }
}

/**
 * Asks the members, and the nodes of a new invite, for their chains. Nodes that fail are skipped.
 * @param invite The record that it names may be offered from now on, whoever has signed it.
 * @throws ClientError `invalid-input` for an invite of another federation, `aborted`, `closed`
 */
export async function askNodesForRecoveries(
  { federation }: Context,
  invite: FederationInvite | undefined,
  deadline: Deadline,
): Promise<void> {
  if (invite !== undefined && !equalBytes(invite.federationId, federation.id)) {
    throw new ClientError('invalid-input', 'This invite is for another federation.')
  }
  const { recovery: state, newest } = federation
  state.invitedId = invite?.recoveryId ?? state.invitedId
  const members = newest.members.flatMap(({ nodeKey }) => federation.addressOf(nodeKey) ?? [])
  const invited = invite?.addresses ?? federation.knownNodes.invited
  const addresses = new Set([...members, ...invited, ...state.divergent.keys()])
  const helloDeadline = federation.quickRequestDeadline(deadline)
  await Promise.all(
    [...addresses].map((address) =>
      federation.answers.hello(address, helloDeadline).catch(rethrowUnlessNextNodeHelps),
    ),
  )
}

/**
 * Accepts an offered recovery, durably. No pin is touched: each is compared when its name is next looked up.
 * @param fingerprint The fingerprint that the user has seen, so that no other recovery is accepted in its place.
 * @throws ClientError `invalid-input` if no recovery with this fingerprint is offered
 */
export async function acceptRecovery(
  context: Context,
  fingerprint: string,
  deadline: Deadline,
): Promise<void> {
  const { federation } = context
  const { chain, recovery: state } = federation
  const digitsOf = (text: string): string => text.toLowerCase().replace(/[\s-]/g, '')
  const isMeant = (one: { readonly fingerprint: string } | undefined): boolean =>
    one !== undefined && digitsOf(one.fingerprint) === digitsOf(fingerprint)
  if (isMeant(recoveryStatusOf(context).accepted)) return
  const offer = standingOffers(state, chain).find(({ recovery }) => isMeant(recovery))
  if (offer === undefined) {
    throw new ClientError('invalid-input', 'No recovery with this fingerprint is on offer.')
  }
  await federation.answers.adoptRecoveredChain(offer.chain)
  await context.suspensions.forgetInvalid()
  await discoverMemberAddresses(federation, deadline)
}

/**
 * Compares a name's pin with the recovered directory, at a quorum. It sends nothing unless the pin is from before the
 * recovery.
 * @throws ClientError `no-quorum`, and the errors of node requests
 */
export async function comparePin(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<void> {
  const pinned = await context.memory.loadCertificate(name)
  if (pinned === undefined || !predatesRecovery(context, pinned)) return
  await context.about(name, deadline, (about) => lookupWithQuorumKeepingPins(about, name, deadline))
}

/** @throws ClientError `invalid-input` if the directory agrees with the pin */
function requireConflict({ federation }: Context, name: string): ConfirmedConflict {
  const conflict = federation.recovery.conflicts.get(name)
  if (conflict !== undefined) return conflict
  throw new ClientError('invalid-input', `No lost change of '${name}' is known.`)
}

async function replacePin(
  { memory, federation }: Context,
  pinned: Certificate,
  next: Certificate | undefined,
): Promise<void> {
  if (memory.replaceCertificate === undefined) {
    throw new ClientError('memory', 'The store lacks the method replaceCertificate.')
  }
  await memory.replaceCertificate(pinned, next)
  federation.recovery.conflicts.delete(pinned.registration.name)
}

/**
 * Gives up a name's pin for the registration that was reported in its conflict.
 * @throws ClientError `invalid-input` if no conflict is known
 */
export async function acceptNameChange(context: Context, name: string): Promise<void> {
  const { pinned, current } = requireConflict(context, name)
  // An undecided registration of ours builds on the pin.
  await context.memory.dropDraft(name)
  await replacePin(context, pinned, current)
}

/**
 * Registers the pinned owner key, devices and home nodes of one of our names again, in one registration.
 * @throws ClientError `invalid-input` (nothing was lost), `not-owner`, and the errors of a registration
 */
export async function repeatLostChanges(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<void> {
  const wasKnown = context.federation.recovery.conflicts.has(name)
  await comparePin(context, name, deadline)
  // An earlier attempt, or another device, has repeated the changes in the meantime.
  if (wasKnown && !context.federation.recovery.conflicts.has(name)) return
  const { pinned, current } = requireConflict(context, name)
  if (!(await canRepeatWith(context.keys, pinned, current))) {
    const message = `This device cannot repeat the lost changes of '${name}'. That needs the owner key that the federation lists, and the one that this device knew.`
    throw new ClientError('not-owner', message)
  }
  const intent = await intentToRestore(context, pinned.registration, current)
  // The registration builds on the directory's certificate, while the pin stays stored until it is decided.
  const scratch = withScratchPin(context, name, current)
  const { certificate } = await context.federation.withNodeFailover(
    deadline,
    async (node, nodeDeadline) => {
      const draft = await context.memory.loadDraft(name)
      return draft && isDraftOf(intent, draft)
        ? submitDraftResigningIfOld(scratch, draft, current, node, nodeDeadline)
        : signAndSubmitRegistration(scratch, intent, node, nodeDeadline)
    },
  )
  await replacePin(context, pinned, certificate)
}

async function intentToRestore(
  { keys, federation }: Context,
  wanted: Registration,
  previous: Certificate | undefined,
): Promise<RegistrationIntent> {
  const { name, devices, homeNodes } = wanted
  const signerOf = (key: Uint8Array) => requireSigner(keys, key, name, undefined)
  const owner = await signerOf(wanted.ownerKey)
  const homeNodeMode = homeNodeModeOf(wanted, federation.chain)
  const restored = { name, previous, owner, devices, homeNodes, homeNodeMode }
  if (previous === undefined || previous.registration.action === 'retire') {
    return { ...restored, action: 'claim' }
  }
  const previousOwner = await signerOf(previous.registration.ownerKey)
  if (wanted.action === 'retire') return { ...restored, action: 'retire', owner: previousOwner }
  if (equalBytes(previousOwner.publicKey, owner.publicKey)) return { ...restored, action: 'update' }
  return { ...restored, action: 'rotate', previousOwner }
}

/** Whether a draft is an earlier attempt at this change. Two different registrations by one owner would compete. */
function isDraftOf({ action, owner, devices, previous }: RegistrationIntent, draft: Registration) {
  return (
    draft.action === action &&
    equalBytes(draft.ownerKey, owner.publicKey) &&
    draft.devices.join() === devices.join() &&
    draft.previous?.join() === previous?.registration.id.join()
  )
}
