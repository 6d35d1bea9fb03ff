/**
 * Registers names for nymCHAT's clients, which can sign only a nonce. This node builds the registration, and the nonce
 * commits to it. See docs/protocol/nymchat.md, "A node as server".
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { expectLiveEpoch, expectValidRegistration } from '../../cluster/rules/validity.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { nonceBytes } from '../../proto/limits.js'
import { manifestAtEpoch } from '../../proto/members/manifest.js'
import { describeNameFault } from '../../proto/names/names.js'
import {
  encodeRegistration,
  nymchatNonceOfRegistration,
  type Registration,
  type RegistrationContent,
  readRegistration,
  registrationId,
} from '../../proto/names/registration.js'
import { markAsVerified, type Verified } from '../../proto/signatures/signatures.js'
import type { NymchatDeps } from './ports.js'

/** A registration that its owner has not signed yet, or whose result the owner has not received yet. */
export interface RegistrationDraft {
  readonly content: RegistrationContent
  readonly bytes: Uint8Array
  readonly id: Uint8Array
  /** The nonce that the owner signs: 32 lower-case hex digits. */
  readonly nonce: string
  /** The complete registration. It is set once the draft is signed and its proof of work is found. */
  claim?: Verified<Registration>
  /** The pending result, while the proof of work is computed and the members decide. */
  deciding?: Promise<RegistrationResult> | undefined
}

/**
 * The result of a registration. `failed` includes a timeout. `busy` means that this node cannot do the proof of work at
 * the moment.
 */
export type RegistrationResult = 'certified' | 'failed' | 'busy'

export interface Registrar {
  /** Returns whether a name is valid under both the federation's rules and nymCHAT's own. */
  isName(name: string): boolean
  draft(name: string, ownerKey: Uint8Array): RegistrationDraft
  /**
   * Submits a draft for consensus. Repeated calls share one attempt.
   * @param signature The owner's signature over the nonce, as r || s. The caller has verified it.
   * @param senderTag The sender against whose limit the proof of work counts.
   * @returns `certified` if the name is certified for this draft.
   * @throws StoreFault
   */
  decide(
    draftClaim: RegistrationDraft,
    signature: Uint8Array,
    senderTag: SenderTag,
  ): Promise<RegistrationResult>
}

type Parts = Pick<
  NymchatDeps,
  'federation' | 'signatures' | 'names' | 'driver' | 'timers' | 'work' | 'random' | 'settings'
>

/** nymCHAT's rule for names, without upper case, which Rookery's names do not have. */
const nymchatName = /^[a-z0-9_-]+$/

export function createRegistrar(deps: Parts): Registrar {
  const { federation, names, timers } = deps

  function draftClaim(name: string, ownerKey: Uint8Array): RegistrationDraft {
    const content: RegistrationContent = {
      federationId: federation.id,
      epoch: federation.current.epoch,
      name,
      sequence: 0,
      action: 'claim',
      scheme: 'nymchat',
      ownerKey,
      devices: [],
      homeNodes: [federation.nodeKey.publicKey],
      issuedAtMs: timers.now(),
      nonce: deps.random(nonceBytes),
    }
    const bytes = encodeRegistration(content)
    return { content, bytes, id: registrationId(bytes), nonce: nymchatNonceOfRegistration(bytes) }
  }

  /**
   * Computes a draft's proof of work, and returns the complete, validated registration.
   * @throws RefusedError
   */
  async function addProofOfWorkAndValidate(
    pending: RegistrationDraft,
    signature: Uint8Array,
    senderTag: SenderTag,
  ): Promise<Verified<Registration>> {
    const { content, bytes } = pending
    expectLiveEpoch(content, federation.current.epoch)
    const manifest = manifestAtEpoch(federation.chain, content.epoch)
    const { admissionBits } = manifest.policy
    const admissionCounter = await deps.work.find(content, admissionBits, senderTag)
    const signed = { registration: bytes, signature, admissionCounter }
    return expectValidRegistration(readRegistration(signed), manifest, undefined, deps.signatures)
  }

  /**
   * Submits a registration to the consensus driver, and returns whether it was certified.
   * @throws RefusedError, StoreFault
   */
  function submitAndAwaitCertification(registration: Verified<Registration>): Promise<boolean> {
    const claim = markAsVerified({ kind: 'registration', registration } as const)
    return new Promise((resolve, reject) => {
      deps.driver.submit(claim, (answer) => {
        if (answer.outcome === 'refused') reject(answer.refusal)
        else if (answer.outcome === 'faulted') reject(answer.fault)
        else resolve(answer.outcome === 'certified')
      })
    })
  }

  async function completeAndSubmitClaim(
    pending: RegistrationDraft,
    signature: Uint8Array,
    senderTag: SenderTag,
  ): Promise<RegistrationResult> {
    try {
      pending.claim ??= await addProofOfWorkAndValidate(pending, signature, senderTag)
      return (await submitAndAwaitCertification(pending.claim)) ? 'certified' : 'failed'
    } catch (error) {
      if (error instanceof RefusedError) return error.code === 'busy' ? 'busy' : 'failed'
      throw error
    } finally {
      pending.deciding = undefined
    }
  }

  return {
    isName: (name) =>
      nymchatName.test(name) &&
      describeNameFault(name, federation.current.policy.names) === undefined,
    draft: draftClaim,
    async decide(pending, signature, senderTag) {
      const newest = names.newest(pending.content.name)?.certificate.registration
      if (newest !== undefined) return equalBytes(newest.id, pending.id) ? 'certified' : 'failed'
      pending.deciding ??= completeAndSubmitClaim(pending, signature, senderTag)
      return resultOrFailedOnTimeout(pending.deciding, deps)
    },
  }
}

/** Resolves with `failed` after `decideMs`. The work continues, and a repeated request gets its result. */
function resultOrFailedOnTimeout(
  work: Promise<RegistrationResult>,
  { timers, settings }: Parts,
): Promise<RegistrationResult> {
  return new Promise((resolve, reject) => {
    const cancel = timers.after(settings.decideMs, () => resolve('failed'))
    work.then(resolve, reject).finally(cancel)
  })
}
