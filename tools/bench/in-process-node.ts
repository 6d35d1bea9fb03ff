/** A real node with a real store whose request handler is called directly, to measure one node without a mixnet. */

import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createLoggers } from '../../node/loggers.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { type NodeOptions, type RunningNode, startNode } from '../../node/start-node.js'
import {
  decodeResponse,
  encodeRequest,
  type RequestBody,
  type ResponseBody,
} from '../../proto/requests/requests.js'
import { unlimitedSettings } from '../testing/memory-node.js'
import { createTemporaryFolder } from './temporary-folder.js'

export interface InProcessNode {
  readonly node: RunningNode
  /**
   * Passes a request to the node's handler as if it came from `sender`.
   * @throws Error if the node refuses it
   */
  ask(body: RequestBody, sender: SenderTag): Promise<ResponseBody>
  close(): Promise<void>
}

/**
 * Starts a node in this process.
 * @param openCarrier opens the node's transport. The default is an in-memory mixnet with no other participants.
 */
export async function startInProcessNode(
  openCarrier?: NodeOptions['openCarrier'],
): Promise<InProcessNode> {
  const folder = createTemporaryFolder()
  const dataDirectory = folder.path
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const network = createMemoryNetwork()
  const node = await startNode({
    dataDirectory,
    // Rate limits are off, because the benchmark measures the work and not the limits.
    settings: unlimitedSettings,
    loggers: createLoggers('silent', process.stderr),
    clock: Date.now,
    openCarrier: openCarrier ?? ((events) => network.open(events)),
  })
  return {
    node,
    ask: async (body, sender) => {
      const bytes = await node.handle(encodeRequest({ id: nextRequestId(), body }), sender)
      if (bytes === undefined) throw new Error('no answer')
      const { body: answer } = decodeResponse(bytes)
      if (answer.kind === 'refusal') throw new Error(answer.sentence)
      return answer
    },
    close: async () => {
      await node.close()
      folder.remove()
    },
  }
}

let requests = 0

/**
 * Returns a unique request id from a counter. The ids need not be random here, and generating random ones would cost
 * time.
 */
export function nextRequestId(): Uint8Array {
  const id = Buffer.alloc(16)
  id.writeUInt32BE(++requests)
  return id
}
