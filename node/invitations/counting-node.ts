/**
 * Decides which member counts a name's invitations. Members do not exchange their counts, so only one of them may count
 * in a given month.
 */
import { notInvitedError } from '../../cluster/rules/voucher-validity.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { monthStartMs } from '../limits/months.js'
import { type CertifiedNames, registrationsInForceSince } from '../names/name-ages.js'

export interface CountingContext {
  readonly names: CertifiedNames
  readonly members: readonly { readonly nodeKey: Uint8Array }[]
  /** The key of this node. */
  readonly nodeKey: Uint8Array
}

/**
 * Checks that this node is the name's first home node among the members, and that no other member has had that role
 * since the month began.
 * @throws RefusedError `not-invited`
 */
export function assertIsCountingNode(
  { names, members, nodeKey }: CountingContext,
  name: string,
  nowMs: number,
): void {
  const isMember = (key: Uint8Array) => members.some((one) => equalBytes(one.nodeKey, key))
  const firstHomes = registrationsInForceSince(names, name, monthStartMs(nowMs)).flatMap(
    ({ certificate }) => certificate.registration.homeNodes.find(isMember) ?? [],
  )
  const [current = nodeKey] = firstHomes
  if (firstHomes.some((key) => !equalBytes(key, current))) {
    throw notInvitedError(
      'Your first home node has changed. You can invite friends again next month.',
    )
  }
  if (!equalBytes(current, nodeKey)) {
    throw notInvitedError(
      'Only your first home node creates invitations. Try again when it answers.',
    )
  }
}
