/** Implements `resolve`, `watch` and `verify`, for a Rookery and for `rookery/names`. */
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { type Deadline, deadlineIn, sleep } from '../../core/deadlines.js'
import { ClientError, type ClientErrorCode } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import { randomBetween } from '../../core/random-between.js'
import type { NameQueries, WatchedName, WatchOptions } from '../interface/records.js'
import { resolveName, type Settings } from './resolve.js'
import { verifyNameSignature } from './verify.js'

const watchIntervalMsDefault = 60_000

/** The errors that a later request cannot mend. */
const finalErrors: readonly ClientErrorCode[] = ['invalid-input', 'invalid-name', 'memory']

export function createNameQueries(
  client: Client,
  settings: Settings,
  timeoutMs: number,
): NameQueries {
  const context = contextOf(client)
  const { clock, closed, random } = context
  const deadlineOf = (call: CallOptions): Deadline =>
    deadlineIn(clock, call.timeoutMs ?? timeoutMs, call.signal)

  const resolve: NameQueries['resolve'] = async (input, options = {}) => {
    const name = normalizeName(input)
    const deadline = deadlineOf(options)
    return context.about(name, deadline, (about) =>
      resolveName(about, settings, name, deadline, options),
    )
  }

  async function stateOf(name: string, options: WatchOptions): Promise<WatchedName> {
    try {
      return { resolved: await resolve(name, options) }
    } catch (error) {
      if (error instanceof ClientError && !finalErrors.includes(error.code)) return { error }
      throw error
    }
  }

  return {
    resolve,
    verify: (content, signature, namespace, options = {}) =>
      verifyNameSignature(context, { content, signature, namespace }, deadlineOf(options), options),
    async *watch(name, { intervalMs = watchIntervalMsDefault, ...options } = {}) {
      const signal = AbortSignal.any([closed, options.signal ?? closed])
      for (let last = ''; !signal.aborted;) {
        const state = await stateOf(name, { ...options, signal })
        if (signal.aborted) return
        const { resolved, error } = state
        const summary = JSON.stringify([error?.code, resolved?.owner, resolved?.records])
        if (summary !== last) yield state
        last = summary
        // A fixed rhythm would let nodes recognise the watcher. An expiry is reported when it happens.
        const pauseMs = intervalMs * randomBetween(0.5, 1.5, random)
        const validMs = (resolved?.expiresAtMs ?? Infinity) - clock.nowMs()
        await sleep(Math.min(pauseMs, validMs), { clock, signal }).catch(() => {})
      }
    },
  }
}
