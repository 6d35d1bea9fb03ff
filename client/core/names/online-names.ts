/**
 * Assigns each of our online names its own lane. A node keeps one session per sender tag, so a second name that logged
 * in on the same lane would replace the first name's session. The first name's mailbox would then receive the second
 * name's messages, and have them deleted.
 */
import type { Context, OnlineLane } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'

export interface OnlineNamesDeps {
  /** Returns the context of the main lane, which the first name uses. */
  readonly first: () => Context
  /** Opens a lane for a further name. Undefined if the transport has only one lane. */
  readonly openFurther: ((name: string, deadline: Deadline) => Promise<OnlineLane>) | undefined
}

/**
 * Returns the context's `onlineAs` function. That function throws the ClientError `invalid-input` if no lane is
 * available, and the errors of opening a lane.
 */
export function createOnlineNames({ first, openFurther }: OnlineNamesDeps): Context['onlineAs'] {
  let mainLaneOwner: { readonly name: string; users: number } | undefined
  return async (name, deadline) => {
    if (mainLaneOwner !== undefined && mainLaneOwner.name !== name) {
      if (openFurther !== undefined) return openFurther(name, deadline)
      const sentence = `This nym-client is already used by '${mainLaneOwner.name}'. It can serve one name at a time.`
      throw new ClientError('invalid-input', sentence)
    }
    const own = mainLaneOwner ?? { name, users: 0 }
    mainLaneOwner = own
    own.users += 1
    let hasLeft = false
    return {
      context: first(),
      async leave() {
        if (hasLeft) return
        hasLeft = true
        own.users -= 1
        if (own.users === 0) mainLaneOwner = undefined
      },
    }
  }
}
