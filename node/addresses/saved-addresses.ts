/**
 * Reads and writes the node's list of mixnet addresses in its data directory. A node that has never moved has a single
 * identity and no list. The list is replaced atomically, so after a crash a move is either complete or not begun.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CarrierError } from '../../client/mixnet/transport.js'
import { type DataPaths, lastMixnetAddress } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'

export interface SavedAddress {
  /** The name of the file that holds the mixnet identity of this address. */
  readonly identity: string
  /** The mixnet address. Undefined until the identity has connected once. */
  readonly address: string | undefined
}

/** A record of when and why the node left an address. Times are milliseconds since 1970. */
export interface AddressDeparture {
  readonly leftAtMs: number
  /** The time when the node stops answering at this address. */
  readonly servedUntilMs: number
  /** The gateway failure that made the node move automatically. Undefined if the operator requested the move. */
  readonly lostBecause?: string | undefined
}

export interface FormerAddress extends SavedAddress, AddressDeparture {
  readonly address: string
}

export interface SavedAddresses {
  readonly current: SavedAddress
  readonly former: readonly FormerAddress[]
}

const firstIdentity = 'mixnet-identity'

/**
 * Reads the saved addresses.
 * @throws CarrierError `identity` if the list is damaged
 */
export function readAddresses(paths: DataPaths): SavedAddresses {
  const { current, former } = existsSync(paths.mixnetAddresses)
    ? readAndValidateAddressFile(paths.mixnetAddresses)
    : { current: { identity: firstIdentity, address: lastMixnetAddress(paths) }, former: [] }
  // Without its identity file the address is lost, and the node gets a new one when it starts.
  const hasIdentity = existsSync(join(paths.directory, current.identity))
  return { current: hasIdentity ? current : { ...current, address: undefined }, former }
}

export function writeAddresses(paths: DataPaths, { current, former }: SavedAddresses): void {
  const text = JSON.stringify({ current, former }, undefined, 2)
  writeDurably(paths.mixnetAddresses, `${text}\n`, { replace: true })
}

/** Returns an unused file name for a new identity. */
export function nextIdentityFileName(known: readonly Pick<SavedAddress, 'identity'>[]): string {
  const numbers = known.map(({ identity }) => identityFileNumberOf(identity))
  return `${firstIdentity}-${Math.max(...numbers) + 1}`
}

function identityFileNumberOf(identity: string): number {
  return Number(identity.slice(firstIdentity.length + 1) || 1)
}

function readAndValidateAddressFile(path: string): SavedAddresses {
  try {
    const { current, former } = JSON.parse(readFileSync(path, 'utf8'))
    if (isSavedAddress(current) && Array.isArray(former) && former.every(isFormerAddress)) {
      return { current, former }
    }
  } catch (cause) {
    throw damagedListError(path, (cause as Error).message, { cause })
  }
  throw damagedListError(path, 'it does not list addresses')
}

function isSavedAddress(entry: SavedAddress): boolean {
  const isName = /^mixnet-identity(-[1-9]\d{0,8})?$/.test(entry?.identity)
  return isName && typeof entry.address === 'string'
}

function isFormerAddress(entry: FormerAddress): boolean {
  return (
    isSavedAddress(entry) && Number.isFinite(entry.leftAtMs) && Number.isFinite(entry.servedUntilMs)
  )
}

function damagedListError(path: string, detail: string, options?: ErrorOptions): CarrierError {
  return new CarrierError('identity', `${path} is damaged: ${detail}.`, options)
}
