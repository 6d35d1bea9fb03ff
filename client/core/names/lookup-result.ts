import type { SignedNameAbsence } from '../../../proto/names/absence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { markAsVerified, type Verified } from '../../../proto/signatures/signatures.js'
import type { PinReason } from '../federation-recovery/types.js'
import { fingerprintOf } from '../fingerprint.js'
import type { Evidence } from './lookup-proofs.js'
import type { Holder, QuorumView } from './quorum-view.js'
import type { Suspension } from './suspension.js'

interface LookupResultBase extends Evidence {
  readonly name: string
  /** The mixnet address of a node that gave this result. */
  readonly node: string
  /** The response of each member, if the lookup has asked a quorum. */
  readonly quorum: QuorumView | undefined
}

/** The result of a lookup for a name that is registered or was retired. */
export interface FoundName extends LookupResultBase {
  /** `held` if the name is registered, or `retired` if its last owner gave it up. */
  readonly status: 'held' | 'retired'
  readonly certificate: Verified<Certificate>
  readonly holder: Holder
  /**
   * The owner that this client saw before, if the owner key has changed and the new key is not this client's. The first
   * call that sees a change also emits the event `key-changed`.
   */
  readonly formerHolder: Holder | undefined
  /** False if the client found no node that has caught up with its epoch, so the registration may be outdated. */
  readonly settled: boolean
  /** Set if this is the registration that the client had stored, because of a federation recovery. `settled` is then false. */
  readonly pinned?: PinReason
  /** Set if the operators have suspended the name. It then keeps its owner, but can neither send nor receive messages. */
  readonly suspension?: Suspension
}

/** The result of a lookup for a name that is not registered. The node that was asked has signed this as `absence`. */
export interface AbsentName extends LookupResultBase {
  readonly status: 'absent'
  readonly absence: Verified<SignedNameAbsence>
}

/** The result of a lookup for a name whose registration is still being decided. */
export interface PendingName extends LookupResultBase {
  readonly status: 'pending'
  readonly id: Uint8Array
}

/**
 * The result of a lookup. The statuses `held` (registered) and `retired` come with a certificate; `absent` and
 * `pending` do not.
 */
export type LookupResult = FoundName | AbsentName | PendingName

/** Whether asking further nodes cannot improve a result. */
export function isFinal(found: LookupResult): boolean {
  const isPinned = 'pinned' in found && found.pinned !== 'unconfirmed'
  return isPinned || found.freshness.state === 'confirmed'
}

/** Returns a stored certificate as the result of a lookup. It was verified before it was stored. */
export function pinnedResult(certificate: Certificate, node: string, pinned: PinReason): FoundName {
  const { name } = certificate.registration
  const fields = lookupFieldsOf(markAsVerified(certificate))
  return {
    name,
    node,
    ...fields,
    quorum: undefined,
    formerHolder: undefined,
    settled: false,
    freshness: { state: 'unconfirmed', cause: 'outdated', sinceMs: undefined },
    pinned,
  }
}

/** Returns the fields of a lookup result that follow from the certificate alone. */
export function lookupFieldsOf(certificate: Verified<Certificate>) {
  const status = certificate.registration.action === 'retire' ? 'retired' : 'held'
  return { status, certificate, holder: holderOf(certificate) } as const
}

/** Returns the owner that a certificate names. */
export function holderOf({ registration }: Certificate): Holder {
  const { ownerKey, sequence, issuedAtMs } = registration
  return { ownerKey, fingerprint: fingerprintOf(ownerKey), sequence, sinceMs: issuedAtMs }
}
