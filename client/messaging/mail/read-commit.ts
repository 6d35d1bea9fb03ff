/** Reads a commit slot at a group's sequencer. */
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { isRefusedFor } from '../../core/requests/failures.js'
import { withNodeByKey } from './home-nodes.js'
import type { SlotContent } from './mail.js'

/** Implements `Mail.readCommit`. It uses the lane for the creator's name, so that the node cannot link it to our session. */
export function readCommit(
  context: Context,
  creator: string,
  order: CommitOrder,
  sequencer: Uint8Array,
  deadline: Deadline,
): Promise<SlotContent> {
  return context.apart(creator, deadline, (lane) =>
    withNodeByKey(lane, sequencer, deadline, 1, async (node, share): Promise<SlotContent> => {
      if (!node.servesCommitLog) return 'unsupported'
      try {
        const request = { kind: 'read-commit', recipient: creator, order } as const
        return (await lane.federation.ask(node.address, request, share)).body.commit ?? 'free'
      } catch (error) {
        if (isRefusedFor(error, 'superseded')) return 'evicted'
        throw error
      }
    }),
  )
}
