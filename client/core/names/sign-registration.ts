/** Builds and signs the registrations of a name's owner. See docs/protocol/names.md, "Registrations". */

import type { Certificate } from '../../../proto/names/certificate.js'
import {
  type Action,
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../../proto/names/registration.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { signingTimeMs } from '../nodes/clock-skew.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { createNonce, type HomeNodeMode, homeNodeModeOf } from './home-node-mode.js'
import { holderOf } from './lookup-result.js'
import type { Holder } from './quorum-view.js'
import { solveProofOfWork } from './solve-proof-of-work.js'

/** The content of a registration, before its epoch, time, nonce and proof of work are added. */
export interface RegistrationIntent {
  readonly action: Action
  readonly name: string
  /** The certified registration that this one follows. */
  readonly previous: Certificate | undefined
  readonly owner: Signer
  /** The signer of the owner key that is being replaced. A rotation needs its signature too. */
  readonly previousOwner?: Signer
  readonly devices: readonly Uint8Array[]
  readonly homeNodes: readonly Uint8Array[]
  /** Defaults to the mode of the previous registration. */
  readonly homeNodeMode?: HomeNodeMode | undefined
}

/** Solves the proof of work, signs the registration, and stores it as the name's draft before it can be sent. */
export async function signAndStoreDraft(
  context: Context,
  intent: RegistrationIntent,
  node: IntroducedNode,
  deadline: Deadline,
): Promise<Registration> {
  const { federation, memory, clock, random, tell } = context
  const { epoch, policy } = federation.newest
  const previousMode =
    intent.previous && homeNodeModeOf(intent.previous.registration, federation.chain)
  const untagged: RegistrationContent = {
    federationId: federation.id,
    epoch,
    name: intent.name,
    sequence: intent.previous === undefined ? 0 : intent.previous.registration.sequence + 1,
    previous: intent.previous?.registration.id,
    action: intent.action,
    scheme: 'native',
    ownerKey: intent.owner.publicKey,
    devices: intent.devices,
    homeNodes: intent.homeNodes,
    issuedAtMs: signingTimeMs(clock, node),
    nonce: createNonce(intent.homeNodeMode ?? previousMode ?? 'automatic', random),
  }
  const previous = intent.previous?.registration
  // A first claim has no tags, so the chat page fetches their code only for a change.
  const content = previous
    ? await (await import('./device-tags.js')).withDeviceTags(context.keys, previous, untagged)
    : untagged
  tell({ kind: 'stage', stage: 'working' })
  const counter = await solveProofOfWork(content, policy.admissionBits, context, deadline.signal)
  const draft = signRegistration(content, intent.owner, counter, intent.previousOwner)
  await memory.saveDraft(draft)
  return draft
}

/** Reconstructs the intent of an earlier draft, so that it can be signed again with the same key. */
export async function intentFromDraft(
  { keys, federation }: Context,
  draft: Registration,
  previous: Certificate | undefined,
): Promise<RegistrationIntent> {
  const owner = await requireSigner(keys, draft.ownerKey, draft.name, undefined)
  const previousOwner =
    draft.action === 'rotate' && previous !== undefined
      ? await requireSigner(keys, previous.registration.ownerKey, draft.name, holderOf(previous))
      : undefined
  return {
    action: draft.action,
    name: draft.name,
    previous,
    owner,
    ...(previousOwner === undefined ? {} : { previousOwner }),
    devices: draft.devices,
    homeNodes: draft.homeNodes,
    homeNodeMode: homeNodeModeOf(draft, federation.chain),
  }
}

/**
 * Returns the signer for a public key of the name.
 * @throws ClientError `not-owner` if this device does not have the private key
 */
export async function requireSigner(
  keys: Context['keys'],
  publicKey: Uint8Array,
  name: string,
  holder: Holder | undefined,
): Promise<Signer> {
  const signer = await keys.signer(publicKey)
  if (signer !== undefined) return signer
  const keyHint = holder === undefined ? '' : ` (${holder.fingerprint})`
  const message = `This device does not have the private key of '${name}'${keyHint}.`
  throw new ClientError('not-owner', message, holder === undefined ? {} : { holder })
}
