/**
 * Invites: `rookery:<federation id>@<mixnet address>[,<mixnet address>...][-<invitation code>]`. Programs of before read
 * them as far as the code, which says who may register a name where names are by invitation.
 * docs/protocol/requests.md, "Invites": Hello without a known epoch returns the genesis, which must hash to the id.
 */
import { quoted } from '../basics/brief.js'
import { bytesToHex, hexToBytes } from '../basics/bytes.js'
import { pastedText } from '../basics/pasted-text.js'
import { RefusedError } from '../errors.js'
import { hashBytes, inviteAddressesMax, mixnetAddressLengthMax } from '../limits.js'
import { invitationCodeLength, parseInvitationCode, plainCode } from './invitation-code.js'
import { mixnetKeysOf } from './mixnet-address.js'
import { parseShortInvite } from './short-invite.js'

/** Identifies a federation, and gives the mixnet addresses of some of its nodes. */
export interface Invite {
  readonly federationId: Uint8Array
  /** At least one. */
  readonly addresses: readonly string[]
  /** As it is printed: invitation-code.ts. `formatInvite` leaves it out, for it is good once. */
  readonly code?: string | undefined
}

const scheme = 'rookery:'

/** Where a community's web site has its invite, so that the site's name is enough (RFC 8615). */
export const inviteFilePath = '/.well-known/rookery-invite'

/** Returns the text form of an invite, `rookery:…`, without its invitation code. */
export function formatInvite({ federationId, addresses }: Invite): string {
  return `${scheme}${bytesToHex(federationId)}@${addresses.join(',')}`
}

/** @param invite in its long or its short form */
export function withInvitationCode(invite: string, code: string): string {
  return `${invite}-${code}`
}

/**
 * Finds the invite in what somebody has pasted or typed: long or short, with line breaks in it, in quotes, or with
 * words around it.
 * @throws RefusedError `malformed`, saying which part is wrong
 */
export function parseInvite(text: string): Invite {
  const plain = pastedText(text)
  // Somebody may write of Rookery before the invite begins.
  const begins = [...plain.matchAll(/rookery:/gi)].slice(0, beginningsMax)
  if (begins.length === 0) {
    const isDevice = /rookery-device:/i.test(plain)
    throw malformed(
      `An invite begins with '${scheme}'.${isDevice ? ' This is a device code. Use: rookery devices add CODE' : ''}`,
    )
  }
  const tails = begins.map(({ index }) => plain.slice(index + scheme.length))
  for (const tail of tails) {
    const invite = wholeInvite(tail)
    if (invite !== undefined) return withCodeIn(tail, invite)
  }
  return exactInvite(tails.at(-1) ?? '')
}

/** @throws RefusedError when the code is not whole: without it its reader could join, and get no name */
function withCodeIn(tail: string, invite: Invite): Invite {
  const [, gap = '', rest] =
    /^[\s/]*[0-9A-Za-z.@,\s]*?[0-9A-Za-z](\s*)-([0-9A-Za-z\s]*)/.exec(tail) ?? []
  if (rest === undefined) return invite
  const code = plainCode(rest).slice(0, invitationCodeLength)
  if (parseInvitationCode(code) !== undefined) return { ...invite, code }
  // Somebody goes on writing.
  if (gap !== '' || (rest !== '' && /^\s/.test(rest))) return invite
  throw malformed('The code at the end of this invite is cut off or has a typo. Copy all of it.')
}

const beginningsMax = 20
/** The most addresses that there may be, each of the greatest length, with commas between. */
const charactersMax = 2 * hashBytes + 1 + inviteAddressesMax * (mixnetAddressLengthMax + 1)

/**
 * Puts pieces together until they are an invite of Nym's addresses, whose ends are known. Beyond that a line break or
 * a comma leads on, and a space or an empty line does not: there somebody goes on writing.
 */
function wholeInvite(tail: string): Invite | undefined {
  const [, run = ''] = /^[\s/]*([0-9A-Za-z.@,\s]*)/.exec(tail) ?? []
  let joined = ''
  let whole: Invite | undefined
  for (const [, gap = '', piece = ''] of run.trimEnd().matchAll(/(\s*)(\S+)/g)) {
    const leadsOn = /^[^\n]*\n[^\n]*$/.test(gap) || joined.endsWith(',') || piece.startsWith(',')
    if (whole !== undefined && !leadsOn) break
    joined += piece
    if (joined.length > charactersMax) break
    const ended = withoutStops(joined)
    whole = longInvite(ended) ?? parseShortInvite(ended) ?? whole
  }
  return whole
}

/** A sentence may end behind an invite. */
function withoutStops(text: string): string {
  let end = text.length
  while ('.,@'.includes(text.charAt(end - 1)) && end > 0) end--
  return text.slice(0, end)
}

function longInvite(text: string): Invite | undefined {
  const [, id, rest] = /^([0-9a-fA-F]{64})@(.*)$/.exec(text) ?? []
  const addresses = rest?.split(',') ?? []
  if (id === undefined || addresses.length > inviteAddressesMax) return undefined
  if (!addresses.every((address) => mixnetKeysOf(address) !== undefined)) return undefined
  return { federationId: hexToBytes(id.toLowerCase()), addresses }
}

/** With addresses of any network, exactly as it is written. @throws RefusedError */
function exactInvite(whole: string): Invite {
  const code = whole.trim().slice(-invitationCodeLength)
  const hasCode =
    parseInvitationCode(code) !== undefined && whole.trim().at(-code.length - 1) === '-'
  const tail = hasCode ? whole.trim().slice(0, -code.length - 1) : whole
  const text = tail.trim().replace(/^\/+/, '')
  const at = text.indexOf('@')
  const id = text.slice(0, at === -1 ? undefined : at).toLowerCase()
  if (text.includes('...')) {
    throw malformed(
      'This invite is shortened: dots replace a part of it. Ask for the whole invite.',
    )
  }
  if (!/^[0-9a-f]+$/.test(id) || id.length !== 2 * hashBytes) throw malformed(idFault(text))
  const addresses = at === -1 ? [] : text.slice(at + 1).split(',')
  if (addresses.length < 1 || addresses.length > inviteAddressesMax) {
    const sentence = `An invite must have 1 to ${inviteAddressesMax} addresses after '@'.`
    throw malformed(at === -1 ? `${sentence} ${cutOff}` : sentence)
  }
  for (const address of addresses) {
    if (isCutOff(address)) throw malformed(`${cutOff} Its last address is not complete.`)
    if (address.length > mixnetAddressLengthMax || !/^[\x21-\x2b\x2d-\x7e]+$/.test(address)) {
      throw malformed(`Not a mixnet address: ${quoted(address)}.`)
    }
  }
  return { federationId: hexToBytes(id), addresses, ...(hasCode && { code: plainCode(code) }) }
}

const cutOff = 'This one seems to be cut off. Copy all of it.'

function idFault(text: string): string {
  const sentence = `The federation id of an invite must have ${2 * hashBytes} hex digits.`
  if (text.includes('@')) return sentence
  // A short one has more letters than that, and no '@'.
  return /^[A-Z2-7\s]{65,}$/i.test(text)
    ? 'This invite is cut off or has a typo. Copy all of it.'
    : `${sentence} ${cutOff}`
}

/** Whether it begins with a whole key, as Nym's addresses do, and is none. */
function isCutOff(address: string): boolean {
  return /^[1-9A-HJ-NP-Za-km-z]{32,44}([.@]|$)/.test(address) && mixnetKeysOf(address) === undefined
}

function malformed(sentence: string): RefusedError {
  return new RefusedError('malformed', sentence)
}
