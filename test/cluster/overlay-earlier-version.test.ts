/** Tests that a peer of an earlier version gets no message that would make it refuse a whole frame. */
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { topicName } from '../../cluster/overlay/gossip.js'
import { syncProtocolId } from '../../cluster/overlay/sync-streams.js'
import { encodePeerMessage } from '../../cluster/wire/peer-message.js'
import { until } from '../support/until.js'
import { openNode } from './overlay-rig.js'
import { openStranger } from './overlay-stranger.js'
import { federation, messages } from './peer-samples.js'

const { federationId } = federation
const newer = [
  'approval-notice',
  'order',
  'orders-digest',
  'want-orders',
  'checkpoint',
  'checkpoint-proposal',
  'checkpoint-vote',
  'want-checkpoint-ranges',
  'checkpoint-ranges',
].map((kind) => messages[kind] as PeerMessage)
const last = messages['want-claim'] as PeerMessage

t.test(
  'notices, orders and checkpoints go by stream only to subscribers of their topics',
  async (t) => {
    const node = await openNode(t, federationId, 'sender')
    for (const isSubscribed of [true, false]) {
      const peer = await openStranger(t, federationId, `subscribed: ${isSubscribed}`)
      for (const topic of isSubscribed ? [] : (['proposals', 'orders', 'checkpoints'] as const))
        peer.libp2p.services.gossip.unsubscribe(topicName(federationId, topic))
      const chunks: Uint8Array[] = []
      const record = async (stream: AsyncIterable<{ subarray(): Uint8Array }>) => {
        for await (const chunk of stream) chunks.push(chunk.subarray())
      }
      await peer.libp2p.handle(syncProtocolId(federationId), record, { force: true })
      const hasReceived = (message: PeerMessage) =>
        Buffer.concat(chunks).includes(Buffer.from(encodePeerMessage(message)))
      await peer.meet(node)
      await until(() => node.connected.includes(peer.id))
      for (const message of [...newer, last]) node.overlay.send(peer.id, message)
      await until(() => hasReceived(last))
      for (const message of newer) t.equal(hasReceived(message), isSubscribed, message.kind)
    }
  },
)
