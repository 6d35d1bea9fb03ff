/**
 * The gossip topics, and the topic on which each kind of message is broadcast. See docs/protocol/peer-wire.md,
 * "Gossip".
 */
import type { PeerMessage } from '../messages.js'

export type Topic = (typeof topics)[number]

/**
 * All gossip topics. Nodes of older versions do not subscribe to the newer ones, and refuse their messages by stream
 * too.
 */
export const topics = [
  'claims',
  'votes',
  'certificates',
  'closings',
  'presence',
  'evidence',
  // This topic carries no messages. A subscription shows that the node accepts status reports by stream.
  'status',
  'quality',
  'nym-nodes',
  'vouchers',
  'proposals',
  'orders',
  // Like `status`, this topic only announces that the node accepts messages by stream.
  'checkpoints',
] as const

/**
 * The topic of each kind of message. Only signed content is gossiped. A node's unsigned statements (its epoch status,
 * requests and answers) would be attributed to the node that forwarded them, so they go to each peer by stream.
 */
const topicOfKind: Readonly<Record<PeerMessage['kind'], Topic | undefined>> = {
  claim: 'claims',
  batch: 'votes',
  votes: 'votes',
  polka: 'votes',
  proposal: 'votes',
  certificate: 'certificates',
  manifest: 'closings',
  closing: 'closings',
  presence: 'presence',
  evidence: 'evidence',
  quality: 'quality',
  'nym-nodes': 'nym-nodes',
  voucher: 'vouchers',
  'approval-notice': 'proposals',
  order: 'orders',
  'orders-digest': undefined,
  'want-orders': undefined,
  checkpoint: undefined,
  'checkpoint-proposal': undefined,
  'checkpoint-vote': undefined,
  'want-checkpoint-ranges': undefined,
  'checkpoint-ranges': undefined,
  standing: undefined,
  'status-report': undefined,
  'want-claim': undefined,
  'want-certificate': undefined,
  'want-cover': undefined,
  'want-batch-number': undefined,
  'batch-number': undefined,
  ranges: undefined,
  'want-ranges': undefined,
  'want-certificates': undefined,
  certificates: undefined,
}

/**
 * Returns the gossip topic of a message, or undefined if it goes to each peer by stream. An epoch close is gossiped
 * only without its content.
 */
export function gossipTopicOf(message: PeerMessage): Topic | undefined {
  if (message.kind === 'closing' && message.cover !== undefined) return undefined
  return topicOfKind[message.kind]
}

/** The topic to which a peer must subscribe before it is sent one of the messages that older versions do not know. */
export const requiredSubscriptions: Readonly<Partial<Record<PeerMessage['kind'], Topic>>> = {
  voucher: 'vouchers',
  'approval-notice': 'proposals',
  'status-report': 'status',
  order: 'orders',
  'orders-digest': 'orders',
  'want-orders': 'orders',
  checkpoint: 'checkpoints',
  'checkpoint-proposal': 'checkpoints',
  'checkpoint-vote': 'checkpoints',
  'want-checkpoint-ranges': 'checkpoints',
  'checkpoint-ranges': 'checkpoints',
}
