/** Combines the parts that keep, spread and approve orders. The consensus driver knows nothing of them. */
import type { GossipVerdict } from '../../proto/errors.js'
import { orderProposalKind } from '../../proto/members/approval-notice.js'
import type { MessageOf, PeerMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import { OrderBook, type OrderBookDeps } from './order-book.js'
import { OrderProposals, type OrderProposalsDeps } from './order-proposals.js'
import { type OrderMessage, OrderSync, type OrderSyncDeps } from './order-sync.js'

export type OrderServiceDeps = OrderBookDeps &
  Omit<OrderSyncDeps, 'book'> &
  Omit<OrderProposalsDeps, 'book' | 'sync'>

export interface OrderService {
  readonly book: OrderBook
  readonly sync: OrderSync
  readonly proposals: OrderProposals
  /**
   * Handles a message for which `isAboutOrders` holds, and returns the gossip verdict.
   * @throws The faults of the store
   */
  receive(from: NodeId, message: PeerMessage): GossipVerdict | undefined
  connected(peer: NodeId): void
  stop(): void
}

export function isAboutOrders(message: PeerMessage): boolean {
  return isOrderMessage(message) || isOrderNotice(message)
}

function isOrderMessage(message: PeerMessage): message is OrderMessage {
  const { kind } = message
  return kind === 'order' || kind === 'orders-digest' || kind === 'want-orders'
}

function isOrderNotice(message: PeerMessage): message is MessageOf<'approval-notice'> {
  return message.kind === 'approval-notice' && message.notice.kind === orderProposalKind
}

export function createOrderService(deps: OrderServiceDeps): OrderService {
  const book = new OrderBook(deps)
  const sync = new OrderSync({ ...deps, book })
  const proposals = new OrderProposals({ ...deps, book, sync })
  return {
    book,
    sync,
    proposals,
    receive(from, message) {
      if (isOrderMessage(message)) return sync.receive(from, message)
      return isOrderNotice(message) ? proposals.receive(message.notice) : 'ignore'
    },
    connected(peer) {
      sync.connected(peer)
      proposals.connected(peer)
    },
    stop() {
      sync.stop()
      proposals.stop()
    },
  }
}
