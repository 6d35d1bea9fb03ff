/** Runs a node with one registered name and one file, with the transport, the mixnet and the identity in its arguments. */

import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from '../../../client/core/connect.js'
import { decodeIdentity, identityKeysOf } from '../../../client/mixnet/identity-content.js'
import type { SenderTag } from '../../../client/mixnet/transport.js'
import { createMixnetAccess } from '../../../node/cli/mixnet-options.js'
import type { TransportName } from '../../../node/mixnet/node-transport.js'
import { fileChunkBytesMax } from '../../../proto/limits.js'
import { countReplyPackets } from '../../../proto/requests/reply-packets.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import { encodeResponse } from '../../../proto/requests/responses.js'
import { nextRequestId, startInProcessNode } from '../in-process-node.js'
import type { Load, LoadTarget } from './load-gateway.js'

const [transport, apiUrl = '', registered = ''] = process.argv.slice(2)
process.once('disconnect', () => process.exit())
// The acks of the load gateway match no packet, so no packet may count as lost.
const access = createMixnetAccess(
  { kind: 'local', apiUrl, ackPatienceMs: 600_000 },
  transport as TransportName,
)
let gatewayKey: Uint8Array = new Uint8Array()
const { node, ask } = await startInProcessNode(async (events, identity, options) => {
  await identity.save(Buffer.from(registered, 'base64'))
  const opened = await access.openCarrier(events, identity, options)
  gatewayKey = identityKeysOf(
    decodeIdentity((await identity.load()) ?? new Uint8Array()),
  ).gatewayKey
  return opened
})
const sender = 'bench' as SenderTag
// This client calls the node directly, because an SDK of its own would add to the measured memory.
const client = await connect({
  invite: node.invite,
  openCarrier: async (events) => ({
    address: node.address,
    state: 'connected',
    send: async (_address, request) =>
      void node.handle(request, sender).then((bytes) => bytes && events.onFrame({ bytes })),
    close: async () => {},
  }),
})
await client.register('alice')
await client.close()
const lookup = { kind: 'lookup', name: 'alice', more: [], withProofs: true } as const
for (;;) {
  const answer = await ask(lookup, sender)
  if (answer.kind === 'lookup' && answer.outcome === 'found' && answer.proof) break
  await sleep(500)
}
const chunk = { fileId: new Uint8Array(32), number: 0 }
await ask(
  { kind: 'shelve', name: 'alice', ...chunk, pieces: 1, piece: new Uint8Array(fileChunkBytesMax) },
  sender,
)
const loadOf = async (request: RequestBody): Promise<Load> => {
  const answer = encodeResponse({ requestId: nextRequestId(), body: await ask(request, sender) })
  return { request, packets: countReplyPackets(answer.length) }
}
const loads = {
  lookup: await loadOf(lookup),
  chunk: await loadOf({ kind: 'take-piece', ...chunk, bytesMax: fileChunkBytesMax }),
}
process.send?.({ address: node.address, gatewayKey, loads } satisfies LoadTarget)
