/**
 * Which of our names is online on which lane. A node has one session for each sender tag: a second name that logs in
 * there takes the place of the first, whose mailbox would then be given the second one's messages, and have them forgotten.
 */
import type { Context, Online } from '../context.js'
import { ClientError } from '../errors.js'
import type { Deadline } from '../waiting.js'

export interface OnlineNamesParts {
  /** Returns the context of the main lane, which the first name uses. */
  readonly first: () => Context
  /** Opens a further one; undefined: there can be none. */
  readonly openFurther: ((name: string, deadline: Deadline) => Promise<Online>) | undefined
}

/** @returns how a name goes online @throws ClientError `invalid-input`, and what opening a lane throws */
export function createOnlineNames({ first, openFurther }: OnlineNamesParts): Context['onlineAs'] {
  let taken: { readonly name: string; users: number } | undefined
  return async (name, deadline) => {
    if (taken !== undefined && taken.name !== name) {
      if (openFurther !== undefined) return openFurther(name, deadline)
      const sentence = `This nym-client is already used by '${taken.name}'. It can serve one name at a time.`
      throw new ClientError('invalid-input', sentence)
    }
    const own = taken ?? { name, users: 0 }
    taken = own
    own.users += 1
    let hasLeft = false
    return {
      context: first(),
      async leave() {
        if (hasLeft) return
        hasLeft = true
        own.users -= 1
        if (own.users === 0) taken = undefined
      },
    }
  }
}
