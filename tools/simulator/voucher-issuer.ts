/**
 * Issues vouchers in worlds where names are by invitation. Members vouch once for each registration, but some liars
 * vouch for several under one number. See docs/protocol/names.md, "Vouchers".
 */

import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { vouchersPerDayMax } from '../../proto/limits.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { signVoucher, type Voucher } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import { keyOfNode, worldStartMs } from './node-identity.js'
import { createRandomStream } from './random-streams.js'
import type { Scenario } from './scenario.js'

export interface VoucherIssuer {
  /**
   * Returns a valid voucher, which is always the same for one registration.
   * @param manifest The manifest of the epoch that the registration names.
   */
  voucherFor(registration: Registration, manifest: Manifest): Voucher
  /**
   * Returns what an uninvited owner submits: no voucher, an expired one, or one from a node that is not a member of
   * that epoch.
   */
  invalidFor(registration: Registration, manifest: Manifest): Voucher | undefined
  /**
   * Returns a key that identifies the issuer, day and number of a registration's voucher, or undefined if it has no
   * valid one.
   */
  numberOf(value: Hex): string | undefined
  /**
   * Whether another registration has the same voucher number. The protocol then does not promise that either is
   * decided.
   */
  isShared(value: Hex): boolean
}

/** The days on which vouchers are signed, relative to today. Members accept all of them. */
const validDayOffsets = [0, 0, 0, 0, -6, -1, 1]
/**
 * The most voucher numbers that a liar reuses. Real owners would give up on a member that keeps spoiling vouchers, and
 * the protocol promises them no name while they use it.
 */
const sharedNumbersMax = 8
/** The most recent day, relative to today, whose vouchers have expired on every member's clock. */
const expiredDay = -9

/** @param onNumberUsedTwice Called with the slots of all registrations that share a number, whenever it is reused. */
export function createVoucherIssuer(
  scenario: Scenario,
  onNumberUsedTwice: (slots: readonly Hex[]) => void,
): VoucherIssuer {
  const chance = createRandomStream(scenario.seed, 'vouchers')
  const keys = scenario.nodes.map((_, index) => keyOfNode(index))
  const vouchers = new Map<Hex, Voucher>()
  const numbers = new Map<Hex, string>()
  /** The slots of the registrations that have each voucher number. */
  const slots = new Map<string, readonly Hex[]>()
  /** The last voucher number that each node issued, with its day. */
  const last = new Map<number, { readonly day: number; readonly number: number }>()
  let invalidCount = 0

  const repeats = scenario.invitations?.areNumbersShared === true
  const isLiar = (nodeKey: Uint8Array) =>
    keys.some(({ publicKey }, i) => {
      return scenario.nodes[i]?.lies !== undefined && equalBytes(publicKey, nodeKey)
    })

  function nextVoucherDayAndNumber(node: number): {
    readonly day: number
    readonly number: number
  } {
    const before = last.get(node)
    const isRepeated = repeats && scenario.nodes[node]?.lies !== undefined
    const isTooOften = (before?.number ?? 0) > sharedNumbersMax
    if (before !== undefined && isRepeated && !isTooOften && chance.happens(0.7)) return before
    const day = utcDayNumberOf(worldStartMs) + chance.pick(validDayOffsets)
    const one = { day, number: (before?.number ?? 0) + 1 }
    last.set(node, one)
    return one
  }

  return {
    voucherFor({ id, slot, federationId }, { members }) {
      const value = bytesToHex(id)
      const known = vouchers.get(value)
      if (known !== undefined) return known
      const liars = members.filter(({ nodeKey }) => isLiar(nodeKey))
      const { nodeKey } = chance.pick(repeats && liars.length > 0 ? liars : members)
      const node = keys.findIndex(({ publicKey }) => equalBytes(publicKey, nodeKey))
      const signer = keys[node]
      if (signer === undefined) throw new Error('A member is a node of its world')
      const { day, number } = nextVoucherDayAndNumber(node)
      const content = { federationId, nodeKey, day, number, registrationId: id }
      const voucher = signVoucher(content, signer)
      const key = `${number} of day ${day} of node ${node}`
      vouchers.set(value, voucher)
      numbers.set(value, key)
      const sharers = [...(slots.get(key) ?? []), bytesToHex(slot)]
      slots.set(key, sharers)
      if (sharers.length > 1) onNumberUsedTwice(sharers)
      return voucher
    },
    invalidFor({ id, federationId }, { members }) {
      const signer = chance.pick(keys)
      const nodeKey = signer.publicKey
      const isMember = members.some((one) => equalBytes(one.nodeKey, nodeKey))
      if (isMember && chance.happens(0.6)) return undefined
      const day = utcDayNumberOf(worldStartMs) + (isMember ? expiredDay : 0)
      // Count down from the highest number, so that this never collides with a valid voucher.
      const number = vouchersPerDayMax - (invalidCount++ % (vouchersPerDayMax / 2))
      return signVoucher({ federationId, nodeKey, day, number, registrationId: id }, signer)
    },
    numberOf: (value) => numbers.get(value),
    isShared: (value) => (slots.get(numbers.get(value) ?? '')?.length ?? 0) > 1,
  }
}
