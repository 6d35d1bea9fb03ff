/** Clients up to 0.3.0 number nothing and answer no gap request. So only the user's other devices can supply what one has missed. */

import type { MessageContext } from '../account/message-context.js'
import type { Content } from '../content/content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Transaction } from '../store/transactions.js'
import { recordArrival } from '../streams/gaps.js'
import { targetOf } from '../streams/journal.js'
import { orphanStreamIdOf } from '../streams/orphans.js'
import { findByDevice, streamOf, streamsRowOf, supportingDevicesOf } from '../streams/streams.js'

/** Numbers an older client's message or update in our orphan stream of its device, from which our other devices can request it. */
export function recordUnnumberedContent(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, sender, arrivedAtMs }: Pick<MessageContext, 'group' | 'sender' | 'arrivedAtMs'>,
  content: Content,
): void {
  const row = streamsRowOf(transaction, group.conversation)
  const isOlder = findByDevice(row.readers, sender.deviceKey)?.isSupported === false
  if (
    !isOlder ||
    !targetOf(sender.name, content) ||
    supportingDevicesOf(row, deps.name).length === 0
  )
    return
  const author = { name: sender.name, deviceKey: orphanStreamIdOf(deps, sender.deviceKey) }
  const number = streamOf(row, author).highest + 1
  recordArrival(deps, transaction, row.key, author, {
    range: { first: number, last: number, tag: 0 },
    previousTag: 0,
    content,
    atMs: arrivedAtMs,
  })
}
