import { pushedMessageKind, sealFrame } from '../../../client/mixnet/wire/sealed-frame.js'
import type { ActiveClient } from './active-clients.js'
import { authenticationRefusedError } from './refusal.js'
import type { SessionDeps } from './session-deps.js'

/** The number of messages that are encrypted in one batch. The event loop is blocked meanwhile. */
const batchMessages = 32

/**
 * Pushes a client's queued messages. Each is deleted as soon as it is written to the socket. So if the connection is
 * dead, the message is lost although its sender has received an ack.
 * @throws RefusedError if the connection closes meanwhile
 */
export async function pushQueuedMessages(
  { id, key, connection }: Pick<ActiveClient, 'id' | 'key' | 'connection'>,
  { store, counters }: Pick<SessionDeps, 'store' | 'counters'>,
): Promise<void> {
  for (;;) {
    const batch = store.peek(id, batchMessages)
    const last = batch.at(-1)
    if (last === undefined) return
    const frames = batch.map(({ message }) => sealFrame(key, pushedMessageKind, message))
    if (!(await connection.writeFramesAndWait(frames))) {
      throw authenticationRefusedError('the connection has unexpectedly closed')
    }
    for (const _ of batch) counters.sent()
    store.removeThrough(id, last.sequence)
  }
}
