/** Parses the change of membership that an operator requests on the command line. */

import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { quoteTruncated } from '../../proto/basics/truncate.js'
import type { FederationPolicy } from '../../proto/members/manifest.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { parseAndVerifyMemberCard } from './card.js'
import { MembershipError } from './members-count.js'
import type { MembershipChange } from './next-manifest.js'

interface ChangeDeps {
  readonly signatures: SignatureVerifier
  /** Returns the node keys that the operator may abbreviate by a prefix. */
  readonly nodeKeys: () => readonly Uint8Array[]
}

/**
 * Validates the arguments of a `propose` request.
 * @throws MembershipError if they describe no valid change
 */
export function parseMembershipChange(
  args: Readonly<Record<string, unknown>>,
  deps: ChangeDeps,
): MembershipChange {
  const { change, nodeKeys, cards, policy } = args
  const keys = arrayOrEmpty(nodeKeys).map((one) => resolveNodeKey(String(one), deps.nodeKeys()))
  const opened = arrayOrEmpty(cards).map((one, i) =>
    parseAndVerifyMemberCard(one, deps.signatures, `Card ${i + 1}`),
  )
  const [nodeKey, ...moreKeys] = keys
  const [card, ...moreCards] = opened
  if (change === 'add' && card !== undefined && nodeKey === undefined) {
    return { kind: 'add', cards: opened }
  }
  if (change === 'remove' && nodeKey !== undefined && card === undefined) {
    return { kind: 'remove', nodeKeys: keys }
  }
  const isOneEach = moreKeys.length === 0 && moreCards.length === 0
  if (change === 'replace' && nodeKey !== undefined && card !== undefined && isOneEach) {
    return { kind: 'replace', nodeKey, card }
  }
  if (change === 'policy' && typeof policy === 'object' && policy !== null) {
    return { kind: 'policy', policy: parsePolicyChanges(policy as Record<string, unknown>) }
  }
  if (change === 'renew' && nodeKey === undefined && card === undefined) return { kind: 'renew' }
  throw new MembershipError(
    'Unknown change. Use: add CARD…, remove NODEKEY…, replace NODEKEY CARD, renew, or policy with its changes.',
  )
}

function arrayOrEmpty(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

const policyNumbers = ['admissionBits', 'quarantineMs', 'retentionMs'] as const

function parsePolicyChanges(args: Readonly<Record<string, unknown>>): Partial<FederationPolicy> {
  const { names, ...numbers } = args
  if (names !== undefined && names !== 'open' && names !== 'invited') {
    throw new MembershipError(`--names must be open or invited, not ${quoteTruncated(names)}.`)
  }
  const changes: Partial<Record<(typeof policyNumbers)[number], number>> = {}
  for (const [key, value] of Object.entries(numbers)) {
    const name = policyNumbers.find((one) => one === key)
    if (
      name === undefined ||
      typeof value !== 'number' ||
      !Number.isSafeInteger(value) ||
      value < 0
    ) {
      throw new MembershipError(`The policy cannot have ${quoteTruncated(value)} as ${key}.`)
    }
    changes[name] = value
  }
  if (names === undefined) return changes
  return { ...changes, isByInvitation: names === 'invited' ? true : undefined }
}

/**
 * Resolves a full node key, or a prefix of at least eight digits that matches exactly one known key.
 * @throws MembershipError
 */
export function resolveNodeKey(text: string, known: readonly Uint8Array[]): Uint8Array {
  if (/^[0-9a-f]{64}$/.test(text)) return hexToBytes(text)
  const matching = known.filter((key) => bytesToHex(key).startsWith(text))
  const [only, ...more] = matching
  if (text.length >= 8 && only !== undefined && more.length === 0) return only
  throw new MembershipError(
    `${text} does not match the key of exactly one member. Give the whole key, or at least its first 8 digits.`,
  )
}
