/** Shortens invites for QR codes. */
import { type FederationInvite, parseInvite } from '../../proto/invites/invite.js'

/** With two addresses, the QR code of a short invite has 31 lines, and still works if one node is gone. */
const qrAddressesMax = 2

/** Parses an invite, and keeps only as many of its addresses as suit a QR code. */
export function inviteForQrCode(text: string): FederationInvite {
  const invite = parseInvite(text)
  return { ...invite, addresses: invite.addresses.slice(0, qrAddressesMax) }
}
