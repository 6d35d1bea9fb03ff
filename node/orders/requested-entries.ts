/** Validates what an operator asks for with `propose suspend`, `propose lift` and `propose label`. */
import type { OrderBook } from '../../cluster/orders/order-book.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { orderEntriesMax } from '../../proto/limits.js'
import { firstValidEpochOf } from '../../proto/members/manifest.js'
import { parseTypedName } from '../../proto/names/names.js'
import { type LabelEntry, type OrderEntry, suspensionReasons } from '../../proto/orders/entry.js'
import type { Federation } from '../membership/federation.js'
import { resolveNodeKey } from '../membership/requested-change.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments } from '../operator/server.js'

export interface RequestedEntriesDeps {
  readonly book: OrderBook
  readonly federation: Federation
  readonly isRegistered: (name: string) => boolean
}

/**
 * Returns the entries for a request with `change`, `items`, and `reason` or `contact`.
 * @throws OperatorError, or RefusedError for an invalid name
 */
export function parseRequestedEntries(
  args: OperatorArguments,
  deps: RequestedEntriesDeps,
): OrderEntry[] {
  const { book, federation, isRegistered } = deps
  const items = Array.isArray(args.items) ? args.items.map(String) : []
  if (args.change === 'label') return [parseLabel(items, args.contact, deps)]
  const names = [...new Set(items.map(parseTypedName))]
  if (names.length < 1 || names.length > orderEntriesMax) {
    throw new OperatorError(`Give 1 to ${orderEntriesMax} names.`)
  }
  // A client may hold a forged order of a past epoch that no honest node has. Only a new order overrules that, so an
  // entry that changes nothing here is refused only if the current epoch has the last word on the name already.
  const isFinal = (name: string) =>
    (book.appliedTo(name)?.order.epoch ?? firstValidEpochOf(federation.chain)) ===
    federation.current.epoch
  if (args.change === 'lift') {
    refuseNames(
      'Not suspended',
      names,
      (name) => !book.isSuspended(name) && (isFinal(name) || !isRegistered(name)),
    )
    return names.map((name) => ({ kind: 'lift', name }))
  }
  const reason = suspensionReasons.find((one) => one === args.reason)
  if (args.change !== 'suspend' || reason === undefined) {
    throw new OperatorError(`Give a --reason: ${suspensionReasons.join(', ')}.`)
  }
  refuseNames('Not registered', names, (name) => !isRegistered(name))
  refuseNames('Already suspended for this reason', names, (name) => {
    const entry = book.appliedTo(name)?.entry
    return entry?.kind === 'suspend' && entry.reason === reason && isFinal(name)
  })
  return names.map((name) => ({ kind: 'suspend', name, reason }))
}

function refuseNames(
  problem: string,
  names: readonly string[],
  isRefused: (name: string) => boolean,
): void {
  const refused = names.filter(isRefused)
  if (refused.length > 0)
    throw new OperatorError(`${problem}: ${refused.join(', ')}. Nothing was proposed.`)
}

function parseLabel(
  items: readonly string[],
  contact: unknown,
  { federation }: RequestedEntriesDeps,
): LabelEntry {
  const [key, text] = items
  if (key === undefined || text === undefined || items.length > 2) {
    throw new OperatorError('Give a node key and one label. Put a label with spaces in quotes.')
  }
  const members = federation.current.members.map((member) => member.nodeKey)
  const nodeKey = resolveNodeKey(key, members)
  if (!members.some((one) => equalBytes(one, nodeKey))) {
    throw new OperatorError(`${key} is not the key of a member.`)
  }
  const label = text.trim()
  const given = typeof contact === 'string' ? contact.trim() : ''
  if (label === '' && given) throw new OperatorError('A contact needs a label.')
  return { kind: 'label', nodeKey, label, contact: given }
}
