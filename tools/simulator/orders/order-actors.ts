/** The honest operators and the liars of a world with orders. */
import type { PeerMessage } from '../../../cluster/messages.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { catchRefusal } from '../../../proto/errors.js'
import { orderSaltBytes, timeMsMax } from '../../../proto/limits.js'
import { orderProposalKind, signApprovalNotice } from '../../../proto/members/approval-notice.js'
import { newestManifestOf } from '../../../proto/members/manifest.js'
import { encodeOrderEntry, type OrderEntry } from '../../../proto/orders/entry.js'
import {
  createOrder,
  encodeOrder,
  type Order,
  signOrderApproval,
} from '../../../proto/orders/order.js'
import { keyOfNode, nameOfNode, worldStartMs } from '../node-identity.js'
import { votingSigner } from '../voting-keys.js'
import { type Lie, orderedNames } from './order-scenario.js'
import type { OrderNode, OrderWorld } from './order-world.js'

export function randomEntries({ random }: OrderWorld): OrderEntry[] {
  const entries = random
    .some(orderedNames, 1 + random.below(2))
    .map<OrderEntry>((name) =>
      random.happens(0.6) ? { kind: 'suspend', name, reason: 'spam' } : { kind: 'lift', name },
    )
  if (random.happens(0.7)) return entries
  const label = `label ${random.below(100)}`
  return [...entries, { kind: 'label', nodeKey: keyOfNode(0).publicKey, label, contact: '' }]
}

function orderOf(
  { chain, random }: OrderWorld,
  epoch: number,
  issuedAtMs: number,
  entries: readonly OrderEntry[],
): Order {
  const salt = Uint8Array.from({ length: orderSaltBytes }, () => random.below(256))
  const encodedEntries = entries.map((entry) => encodeOrderEntry(entry, salt))
  const { federationId } = chain[0].manifest
  return createOrder({ federationId, epoch, issuedAtMs, encodedEntries })
}

export function propose(world: OrderWorld, node: OrderNode, entries: readonly OrderEntry[]): void {
  const issuedAtMs = node.service?.proposals.timeForNewOrder(entries)
  if (issuedAtMs === undefined || issuedAtMs > timeMsMax) return
  approve(world, node, orderOf(world, node.chain.length - 1, issuedAtMs, entries))
}

/** Runs `approve ID` at a node, which may refuse. */
export function approve(world: OrderWorld, node: OrderNode, order: Order): void {
  const id = bytesToHex(order.id)
  const approvers = world.approvers.get(id) ?? new Set()
  world.approvers.set(id, approvers.add(node.index))
  const refusal = catchRefusal(() => node.service?.proposals.approve(order))
  if (refusal !== undefined) approvers.delete(node.index)
  const outcome = refusal?.code ?? order.entries.map(({ kind }) => kind).join()
  world.trace(`operator ${node.index} approves ${id.slice(0, 8)}: ${outcome}`)
}

export function lie(world: OrderWorld, kind: Lie): void {
  const { random, liars, nodes, time } = world
  const { epoch, quorum } = newestManifestOf(random.pick(nodes).chain).manifest
  const nowMs = worldStartMs + time.nowMs
  const suspension = (issuedAtMs: number) =>
    orderOf(world, epoch, issuedAtMs, [
      { kind: 'suspend', name: random.pick(orderedNames), reason: 'other' },
    ])
  const sendToSome = (message: PeerMessage) => {
    for (const node of nodes) if (random.happens(0.9)) world.send('liar', node, message)
  }
  const approvalOf = (order: Order, liar: number) =>
    signOrderApproval(order, liar, votingSigner(nameOfNode(liar), epoch))
  const proposeAsLiars = (order: Order) => {
    for (const liar of liars) {
      const key = keyOfNode(liar)
      const content = encodeOrder({ ...order, approvals: [approvalOf(order, liar)] })
      const about = { federationId: order.federationId, epoch, nodeKey: key.publicKey }
      const notice = { ...about, approvedAtMs: nowMs, kind: orderProposalKind, content }
      sendToSome({ kind: 'approval-notice', notice: signApprovalNotice(notice, key) })
    }
  }
  world.trace(`the liars try: ${kind}`)
  if (kind === 'far-future') proposeAsLiars(suspension(timeMsMax))
  else if (kind === 'almost-ahead') proposeAsLiars(suspension(nowMs + 540_000))
  else if (kind === 'flood') for (let i = 0; i < 10; i++) proposeAsLiars(suspension(nowMs))
  else if (kind === 'replay') {
    for (const order of world.stored.values()) sendToSome({ kind: 'order', order })
  } else {
    const order = suspension(nowMs)
    const approvals =
      kind === 'too-few'
        ? liars.map((liar) => approvalOf(order, liar))
        : Array.from({ length: quorum }, (_, member) => {
            const holder = epoch === 1 && member === 0 ? world.scenario.members : member
            return signOrderApproval(order, member, keyOfNode(holder))
          })
    sendToSome({ kind: 'order', order: { ...order, approvals } })
  }
}

/** Signs an order of epoch 0 with the key from the sole founder's backup, dated as late as possible. */
export function forge(world: OrderWorld, asFounder: boolean): void {
  const unsigned = orderOf(world, 0, timeMsMax, randomEntries(world))
  const approval = signOrderApproval(unsigned, 0, votingSigner(nameOfNode(0), 0))
  const order = { ...unsigned, approvals: [approval] }
  const sender = asFounder ? bytesToHex(keyOfNode(0).publicKey) : 'thief'
  if (asFounder) world.forgedByMember.add(bytesToHex(order.id))
  world.trace(`the thief sends an order of epoch 0 as ${asFounder ? 'the founder' : 'a stranger'}`)
  for (const { service } of world.nodes) {
    if (world.random.happens(0.7)) service?.receive(sender, { kind: 'order', order })
  }
}
