/**
 * Requests about invitation codes, in federations where names are by invitation. See docs/protocol/names.md, "Codes".
 */
import { expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { hashBytes, invitationSecretBytes, invitationsPerMonthMax } from '../limits.js'
import { decodeVoucher, encodeVoucher, type Voucher } from '../members/voucher.js'
import { type Registration, readRegistration, registrationToWire } from '../names/registration.js'
import type * as wire from '../wire.js'

/** Presents an invitation code to the member that issued it, in exchange for a voucher. */
export interface VouchBody {
  readonly kind: 'vouch'
  /** The code's secret, 16 bytes. */
  readonly code: Uint8Array
  /** The id of the registration that the voucher is requested for. */
  readonly registrationId: Uint8Array
  /** An earlier registration for which the code was presented, and which was not certified. */
  readonly replaced?: Registration | undefined
}

/** Deposits the hashes of new invitation codes at a name's home node. It requires a session. */
export interface DepositInvitationsBody {
  readonly kind: 'leave-invitations'
  /** The hashes of the codes, 32 bytes each. An empty list only asks how many the name may still deposit. */
  readonly hashes: readonly Uint8Array[]
}

export type InvitationRequestBody = VouchBody | DepositInvitationsBody

export type InvitationResponseBody =
  | { readonly kind: 'vouch'; readonly voucher: Voucher }
  /** `left` is the number of codes that the name may still deposit this month. */
  | { readonly kind: 'leave-invitations'; readonly left: number }

export function invitationRequestToWire(
  body: InvitationRequestBody,
): Omit<wire.Request.$Properties, 'id'> {
  if (body.kind === 'leave-invitations') {
    return { leaveInvitations: { hashes: [...body.hashes] } }
  }
  const { code, registrationId, replaced } = body
  return {
    vouch: { code, registrationId, ...(replaced && { replaced: registrationToWire(replaced) }) },
  }
}

/**
 * Converts an invitation request from its wire form. Returns undefined for any other kind of request.
 * @throws RefusedError `malformed`, and the errors of `readRegistration`
 */
export function readInvitationRequest(one: wire.Request): InvitationRequestBody | undefined {
  if (one.vouch) {
    const { code, registrationId, replaced } = one.vouch
    return {
      kind: 'vouch',
      code: expectLength(code ?? new Uint8Array(), invitationSecretBytes, 'Invitation code'),
      registrationId: expectHashLength(registrationId, 'Registration id'),
      replaced: replaced ? readRegistration(replaced) : undefined,
    }
  }
  if (!one.leaveInvitations) return undefined
  const hashes = one.leaveInvitations.hashes ?? []
  if (hashes.length > invitationsPerMonthMax) {
    throw new RefusedError(
      'malformed',
      `A name leaves up to ${invitationsPerMonthMax} invitations.`,
    )
  }
  return {
    kind: 'leave-invitations',
    hashes: hashes.map((one) => expectHashLength(one, 'Hash of a code')),
  }
}

export function invitationResponseToWire(
  body: InvitationResponseBody,
): Omit<wire.Response.$Properties, 'requestId'> {
  if (body.kind === 'vouch') return { vouch: { voucher: encodeVoucher(body.voucher) } }
  return { leaveInvitations: { left: body.left } }
}

/**
 * Converts the response to an invitation request from its wire form. Returns undefined for any other kind of response.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readInvitationResponse(one: wire.Response): InvitationResponseBody | undefined {
  if (one.vouch) {
    return { kind: 'vouch', voucher: decodeVoucher(one.vouch.voucher ?? new Uint8Array()) }
  }
  if (one.leaveInvitations)
    return { kind: 'leave-invitations', left: one.leaveInvitations.left ?? 0 }
  return undefined
}

function expectHashLength(bytes: Uint8Array | null | undefined, what: string): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), hashBytes, what)
}
