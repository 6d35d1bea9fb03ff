/**
 * Builds the node's invite. Besides this node it lists other members, so that it still works after this node is gone.
 * Their last addresses are saved, so that a node that is stopped, starting or cut off lists them too.
 */

import { readFileSync } from 'node:fs'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { manifestPinOf } from '../../proto/invites/manifest-pin.js'
import { tryParseMixnetAddress } from '../../proto/invites/mixnet-address.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { writeDurably } from '../keys/durable-file.js'

/** The most addresses in a node's invite. Each adds about 135 characters, and a client needs only one that works. */
const addressesMax = 4

export interface MemberAddressesDeps {
  /** The file with the saved addresses. */
  readonly path: string
  /** Returns the newest manifest. */
  readonly manifest: () => Pick<Manifest, 'federationId' | 'members' | 'epoch' | 'id'>
  /** The id of the newest recovery record, if any. Invites name it, so that clients know which recovery to trust. */
  readonly recoveryId?: Uint8Array | undefined
  /** Returns the presence of another node, if it was heard from recently. */
  readonly presenceOf: (
    nodeKey: Uint8Array,
  ) => Pick<Presence, 'state' | 'mixnetAddress'> | undefined
}

export class MemberAddresses {
  readonly #deps: MemberAddressesDeps
  /** The saved address of each other member, by node key in hex. */
  #saved: Readonly<Record<string, unknown>>

  constructor(deps: MemberAddressesDeps) {
    this.#deps = deps
    this.#saved = readSavedAddresses(deps.path)
  }

  /** Returns an invite that lists this node, then members that serve clients, then other members. */
  invite(ownAddress: string): string {
    const known = this.#knownAddresses()
    const others = [
      ...known.filter((one) => one.isServing),
      ...known.filter((one) => !one.isServing),
    ]
    const addresses = [...new Set([ownAddress, ...others.map(({ address }) => address)])]
    const newest = this.#deps.manifest()
    const { federationId } = newest
    const { recoveryId } = this.#deps
    return formatInvite({
      federationId,
      recoveryId,
      manifest: manifestPinOf(newest),
      addresses: addresses.slice(0, addressesMax),
    })
  }

  /**
   * Saves the addresses of the current members, if they have changed.
   * @throws A file system error
   */
  save(): void {
    const current = Object.fromEntries(this.#knownAddresses().map((one) => [one.key, one.address]))
    if (JSON.stringify(current) === JSON.stringify(this.#saved)) return
    writeDurably(this.#deps.path, `${JSON.stringify(current, undefined, 2)}\n`, { replace: true })
    this.#saved = current
  }

  #knownAddresses() {
    return this.#deps.manifest().members.flatMap(({ nodeKey }) => {
      const key = bytesToHex(nodeKey)
      const presence = this.#deps.presenceOf(nodeKey)
      const announced = presence?.mixnetAddress
      const address = [announced, this.#saved[key]].find(isMixnetAddress)
      if (address === undefined) return []
      return { key, address, isServing: address === announced && presence?.state !== 'stopping' }
    })
  }
}

/** A member can announce any text as its address, and one invalid address would make the whole invite invalid. */
function isMixnetAddress(value: unknown): value is string {
  return typeof value === 'string' && tryParseMixnetAddress(value) !== undefined
}

/** Treats a missing or damaged file as empty, because the members announce their addresses again within seconds. */
function readSavedAddresses(path: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(readFileSync(path, 'utf8')) }
  } catch {
    return {}
  }
}
