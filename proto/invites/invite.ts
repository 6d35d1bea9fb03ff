/**
 * Invites to a federation: `rookery:<federation id>@<mixnet address>[,<mixnet address>...][-<invitation code>][,<manifest pin>]`. The
 * code allows registering a name where names are by invitation. Older clients read an invite only up to the code. After a
 * recovery, a dot and the id of its record follow the federation id. After a change of epoch, a comma and a manifest pin
 * (manifest-pin.ts) end the invite.
 *
 * A client's first Hello, which names no known epoch, returns the genesis, and that must hash to the federation id. See
 * docs/protocol/requests.md, "Invites".
 */

import { bytesToHex, hexToBytes } from '../basics/bytes.js'
import { normalizePastedText } from '../basics/pasted-text.js'
import { quoteTruncated } from '../basics/truncate.js'
import { RefusedError } from '../errors.js'
import { hashBytes, inviteAddressesMax, mixnetAddressLengthMax } from '../limits.js'
import {
  invitationCodeLength,
  normalizeInvitationCode,
  parseInvitationCode,
} from './invitation-code.js'
import {
  findManifestPin,
  formatManifestPin,
  type ManifestPin,
  trailingManifestPin,
} from './manifest-pin.js'
import { tryParseMixnetAddress } from './mixnet-address.js'
import { parseShortInvite } from './short-invite.js'

/** Identifies a federation, and gives the mixnet addresses of some of its nodes. */
export interface FederationInvite {
  readonly federationId: Uint8Array
  /** The id of a recovery record that the giver of the invite follows (docs/protocol/recovery.md). */
  readonly recoveryId?: Uint8Array | undefined
  /** The newest manifest that the giver of the invite knows. A client uses only nodes that have it. */
  readonly manifest?: ManifestPin | undefined
  /** The mixnet addresses of nodes, at least one. */
  readonly addresses: readonly string[]
  /**
   * The invitation code in its printed form (see invitation-code.ts). `formatInvite` omits it, because it can be used
   * only once.
   */
  readonly code?: string | undefined
}

const scheme = 'rookery:'

/**
 * The well-known path (RFC 8615) at which a community's website serves its invite, so that users need only the site's
 * name.
 */
export const inviteFilePath = '/.well-known/rookery-invite'

/** Returns the text form of an invite, `rookery:…`, without its invitation code. */
export function formatInvite({
  federationId,
  recoveryId,
  manifest,
  addresses,
}: FederationInvite): string {
  // Version 0.1.0 reads the pin as a further address, which does no harm while the list is not too long.
  const parts = manifest
    ? [...addresses.slice(0, inviteAddressesMax - 1), formatManifestPin(manifest)]
    : addresses
  const recovery = recoveryId ? `.${bytesToHex(recoveryId)}` : ''
  return `${scheme}${bytesToHex(federationId)}${recovery}@${parts.join(',')}`
}

/**
 * Adds an invitation code to an invite. It goes before the manifest pin, where older clients find it.
 * @param invite An invite in its long or short form.
 */
export function withInvitationCode(invite: string, code: string): string {
  const [pin = ''] = trailingManifestPin.exec(invite) ?? []
  return `${invite.slice(0, invite.length - pin.length)}-${code}${pin}`
}

/** Whether `parseInvite` finds the start of an invite in the text. The invite may still be damaged. */
export function containsInvite(text: string): boolean {
  return normalizePastedText(text).toLowerCase().includes(scheme)
}

/**
 * Finds and parses a long or short invite in pasted or typed text. The invite may contain line breaks, and be
 * surrounded by quotes or other text.
 * @throws RefusedError `malformed`, with a message that says which part is wrong.
 */
export function parseInvite(text: string): FederationInvite {
  const plain = normalizePastedText(text)
  // The text may mention "Rookery:" before the actual invite, so try each occurrence.
  const schemeMatches = [...plain.matchAll(/rookery:/gi)].slice(0, schemeMatchesMax)
  if (schemeMatches.length === 0) {
    const isDevice = /rookery-device:/i.test(plain)
    throw malformedError(
      `An invite begins with '${scheme}'.${isDevice ? ' This is a device code. Use: rookery devices add CODE' : ''}`,
    )
  }
  const tails = schemeMatches.map(({ index }) => plain.slice(index + scheme.length))
  for (const tail of tails) {
    const invite = parseInviteSplitByWhitespace(tail)
    if (invite !== undefined) return attachManifestPin(tail, attachTrailingCode(tail, invite))
  }
  const last = tails.at(-1) ?? ''
  return attachManifestPin(last, parseExactInvite(last.trimEnd().replace(trailingManifestPin, '')))
}

function attachManifestPin(tail: string, invite: FederationInvite): FederationInvite {
  const manifest = findManifestPin(tail)
  return manifest ? { ...invite, manifest } : invite
}

/**
 * Adds the invitation code that follows an invite, if there is one.
 * @throws RefusedError if the code is incomplete. The user could otherwise join the federation but not register a name.
 */
function attachTrailingCode(tail: string, invite: FederationInvite): FederationInvite {
  const [, gap = '', rest] =
    /^[\s/]*[0-9A-Za-z.@,\s]*?[0-9A-Za-z](\s*)-([0-9A-Za-z\s]*)/.exec(tail) ?? []
  if (rest === undefined) return invite
  const code = normalizeInvitationCode(rest).slice(0, invitationCodeLength)
  if (parseInvitationCode(code) !== undefined) return { ...invite, code }
  // Whitespace next to the hyphen means that ordinary text follows, not a code.
  if (gap !== '' || (rest !== '' && /^\s/.test(rest))) return invite
  throw malformedError(
    'The code at the end of this invite is cut off or has a typo. Copy all of it.',
  )
}

const schemeMatchesMax = 20
/**
 * The length of the longest invite after its scheme: both ids and the most addresses of the greatest length,
 * with separators.
 */
const charactersMax = 4 * hashBytes + 2 + inviteAddressesMax * (mixnetAddressLengthMax + 1)

/**
 * Joins fragments separated by whitespace until they form an invite with Nym addresses, whose ends can be recognised.
 * After that, only a single line break or a comma continues the invite. A space or an empty line means that ordinary
 * text follows.
 */
function parseInviteSplitByWhitespace(tail: string): FederationInvite | undefined {
  const [, run = ''] = /^[\s/]*([0-9A-Za-z.@,\s]*)/.exec(tail) ?? []
  let joined = ''
  let whole: FederationInvite | undefined
  for (const [, gap = '', fragment = ''] of run.trimEnd().matchAll(/(\s*)(\S+)/g)) {
    const continues =
      /^[^\n]*\n[^\n]*$/.test(gap) || joined.endsWith(',') || fragment.startsWith(',')
    if (whole !== undefined && !continues) break
    joined += fragment
    if (joined.length > charactersMax) break
    const ended = trimTrailingPunctuation(joined)
    whole = parseLongInvite(ended) ?? parseShortInvite(ended) ?? whole
  }
  return whole
}

/** Removes trailing punctuation, since an invite may end a sentence. */
function trimTrailingPunctuation(text: string): string {
  let end = text.length
  while ('.,@'.includes(text.charAt(end - 1)) && end > 0) end--
  return text.slice(0, end)
}

function parseLongInvite(text: string): FederationInvite | undefined {
  const [, idText = '', rest] = /^([^@]*)@(.*)$/.exec(text) ?? []
  const ids = parseIds(idText)
  const addresses = rest?.split(',') ?? []
  if (ids === undefined || addresses.length > inviteAddressesMax) return undefined
  if (!addresses.every((address) => tryParseMixnetAddress(address) !== undefined)) return undefined
  return { ...ids, addresses }
}

/** Parses the text before the '@': the federation id, and optionally the id of a recovery record. */
function parseIds(text: string): Omit<FederationInvite, 'addresses'> | undefined {
  const [, id, recovery] = /^([0-9a-f]{64})(?:\.([0-9a-f]{64}))?$/.exec(text.toLowerCase()) ?? []
  if (id === undefined) return undefined
  return { federationId: hexToBytes(id), ...(recovery && { recoveryId: hexToBytes(recovery) }) }
}

/**
 * Parses an invite exactly as written, accepting the addresses of any transport.
 * @throws RefusedError `malformed`
 */
function parseExactInvite(whole: string): FederationInvite {
  const code = whole.trim().slice(-invitationCodeLength)
  const hasCode =
    parseInvitationCode(code) !== undefined && whole.trim().at(-code.length - 1) === '-'
  const tail = hasCode ? whole.trim().slice(0, -code.length - 1) : whole
  const text = tail.trim().replace(/^\/+/, '')
  const at = text.indexOf('@')
  const ids = parseIds(text.slice(0, at === -1 ? undefined : at))
  if (text.includes('...')) {
    throw malformedError(
      'This invite is shortened: dots replace a part of it. Ask for the whole invite.',
    )
  }
  if (ids === undefined) throw malformedError(describeInvalidId(text))
  const addresses = at === -1 ? [] : text.slice(at + 1).split(',')
  if (addresses.length < 1 || addresses.length > inviteAddressesMax) {
    const message = `An invite must have 1 to ${inviteAddressesMax} addresses after '@'.`
    throw malformedError(at === -1 ? `${message} ${truncatedHint}` : message)
  }
  for (const address of addresses) {
    if (isTruncatedAddress(address))
      throw malformedError(`${truncatedHint} Its last address is not complete.`)
    if (address.length > mixnetAddressLengthMax || !/^[\x21-\x2b\x2d-\x7e]+$/.test(address)) {
      throw malformedError(`Not a mixnet address: ${quoteTruncated(address)}.`)
    }
  }
  return {
    ...ids,
    addresses,
    ...(hasCode && { code: normalizeInvitationCode(code) }),
  }
}

const truncatedHint = 'This one seems to be cut off. Copy all of it.'

function describeInvalidId(text: string): string {
  const message = `The federation id of an invite must have ${2 * hashBytes} hex digits.`
  if (text.includes('@')) return message
  // A short invite has no '@', and more letters than a federation id has digits.
  return /^[A-Z2-7\s]{65,}$/i.test(text)
    ? 'This invite is cut off or has a typo. Copy all of it.'
    : `${message} ${truncatedHint}`
}

/** Whether an address begins with a complete key, as Nym addresses do, but is not a complete Nym address. */
function isTruncatedAddress(address: string): boolean {
  return (
    /^[1-9A-HJ-NP-Za-km-z]{32,44}([.@]|$)/.test(address) &&
    tryParseMixnetAddress(address) === undefined
  )
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
