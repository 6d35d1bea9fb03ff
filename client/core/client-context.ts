/**
 * The context of each client. This map is not in connect.ts, because commands load that file only when they connect.
 */
import type { Context } from './context.js'

const contexts = new WeakMap<object, Context>()

export function attachContextToClient(client: object, context: Context): void {
  contexts.set(client, context)
}

/**
 * Returns the internals of a client, for layers that build on it, such as messaging.
 * @throws TypeError if `connect` did not return this object.
 */
export function contextOf(client: object): Context {
  const context = contexts.get(client)
  if (context === undefined) throw new TypeError('This is no client of `connect`')
  return context
}
