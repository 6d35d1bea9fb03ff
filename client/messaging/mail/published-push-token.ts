/** Leaves this device's push token at one home node, which then has the browser notified of new envelopes. */
import type { RingPlace } from '../../../proto/requests/push.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Federation } from '../../core/nodes/federation.js'
import { isRefusedFor } from '../../core/requests/failures.js'

/** The push setting of this device. `place` is the push target, and undefined turns push notifications off. */
export interface PushSetting {
  readonly place: RingPlace | undefined
}

/**
 * Sends the push setting to a home node, in a session.
 * @returns Whether the node now triggers push notifications for this device.
 * @throws ClientError if the session has failed
 */
export async function publishPushToken(
  federation: Federation,
  nodeKey: Uint8Array,
  { place }: PushSetting,
  deadline: Deadline,
): Promise<boolean> {
  try {
    return await federation.withMemberNode(
      { nodeKey },
      deadline,
      async ({ address, supportsPush }, share) => {
        if (!supportsPush) return false
        await federation.ask(address, { kind: 'leave-ring-number', place }, share)
        return place !== undefined
      },
    )
  } catch (error) {
    // A refusal only disables push notifications. The session continues.
    const isRefused = error instanceof ClientError && error.code === 'refused'
    if (isRefused && !isRefusedFor(error, 'no-session')) return false
    throw error
  }
}
