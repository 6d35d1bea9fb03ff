/**
 * Reads and writes the node's list of mixnet addresses in its data directory. A node that has never moved has a single
 * identity and no list. The list is replaced atomically, so after a crash a move is either complete or not begun.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CarrierError } from '../../client/mixnet/carrier.js'
import { type DataPaths, lastMixnetAddress } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'

export interface KeptAddress {
  /** The name of the file that holds the mixnet identity of this address. */
  readonly identity: string
  /** The mixnet address. Undefined until the identity has connected once. */
  readonly address: string | undefined
}

/** A record of when and why the node left an address. Times are milliseconds since 1970. */
export interface Leaving {
  readonly leftAtMs: number
  /** The time when the node stops answering at this address. */
  readonly servedUntilMs: number
  /** The gateway failure that made the node move automatically. Undefined if the operator requested the move. */
  readonly lostBecause?: string | undefined
}

export interface FormerAddress extends KeptAddress, Leaving {
  readonly address: string
}

export interface KeptAddresses {
  readonly current: KeptAddress
  readonly former: readonly FormerAddress[]
}

const firstIdentity = 'mixnet-identity'

/**
 * Reads the saved addresses.
 * @throws CarrierError `identity` if the list is damaged
 */
export function readAddresses(paths: DataPaths): KeptAddresses {
  const { current, former } = existsSync(paths.mixnetAddresses)
    ? parseAddresses(paths.mixnetAddresses)
    : { current: { identity: firstIdentity, address: lastMixnetAddress(paths) }, former: [] }
  // Without its identity file the address is lost, and the node gets a new one when it starts.
  const isThere = existsSync(join(paths.directory, current.identity))
  return { current: isThere ? current : { ...current, address: undefined }, former }
}

export function writeAddresses(paths: DataPaths, { current, former }: KeptAddresses): void {
  const text = JSON.stringify({ current, former }, undefined, 2)
  writeDurably(paths.mixnetAddresses, `${text}\n`, { replace: true })
}

/** Returns an unused file name for a new identity. */
export function nextIdentity(known: readonly Pick<KeptAddress, 'identity'>[]): string {
  const numbers = known.map(({ identity }) => numberOf(identity))
  return `${firstIdentity}-${Math.max(...numbers) + 1}`
}

function numberOf(identity: string): number {
  return Number(identity.slice(firstIdentity.length + 1) || 1)
}

function parseAddresses(path: string): KeptAddresses {
  try {
    const { current, former } = JSON.parse(readFileSync(path, 'utf8'))
    if (isKept(current) && Array.isArray(former) && former.every(isFormer)) {
      return { current, former }
    }
  } catch (cause) {
    throw damaged(path, (cause as Error).message, { cause })
  }
  throw damaged(path, 'it does not list addresses')
}

function isKept(one: KeptAddress): boolean {
  const isName = /^mixnet-identity(-[1-9]\d{0,8})?$/.test(one?.identity)
  return isName && typeof one.address === 'string'
}

function isFormer(one: FormerAddress): boolean {
  return isKept(one) && Number.isFinite(one.leftAtMs) && Number.isFinite(one.servedUntilMs)
}

function damaged(path: string, detail: string, options?: ErrorOptions): CarrierError {
  return new CarrierError('identity', `${path} is damaged: ${detail}.`, options)
}
