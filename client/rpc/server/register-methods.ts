/**
 * Registers the methods of an open home on a JSON-RPC connection, and handles the common parameters `as` and
 * `progress`.
 */

import type { OpenedHome } from '../../library/home.js'
import { isObject, type RpcConnection } from '../connection/rpc-connection.js'
import type { ProgressUpdate } from '../progress.js'
import { activeNameParameters, progressParameters } from './common-parameters.js'
import { runForCaller } from './current-caller.js'
import type { MethodCallContext, RequestContext } from './define-method.js'
import { requests } from './methods.js'
import { resolveOwnName } from './own-names.js'
import { parseParameters } from './parameters.js'

/**
 * Returns the home and the library instance for a request.
 * @param as A name of the home. If undefined, the active name.
 */
export type OpenRequestContext = (as?: string) => Promise<RequestContext>

/**
 * Creates the function that provides each request with its context.
 * @param name The active name for requests without `as`. If undefined, the home's only name, or none.
 */
export function createContextOpener(
  { home, activeName }: Pick<OpenedHome, 'home' | 'activeName'>,
  name: string | undefined,
): OpenRequestContext {
  return async (as) => {
    const selectedName = as === undefined ? name : await resolveOwnName(home, as)
    return { home, rookery: await activeName(selectedName) }
  }
}

/** Registers every method in `requests` on a connection. */
export function registerHomeMethods(connection: RpcConnection, open: OpenRequestContext): void {
  for (const [name, { answer }] of Object.entries(requests)) {
    registerMethod(connection, name, async (params, call) => {
      const { as, rest } = splitAsParameter(params)
      return answer(rest, await open(as), call)
    })
  }
}

/** Splits off the parameter `as`, with which any request can select the active name. */
function splitAsParameter(params: unknown) {
  if (!isObject(params) || params.as === undefined) return { as: undefined, rest: params }
  const { as, ...rest } = params
  return { as: parseParameters({ as }, activeNameParameters).as, rest }
}

/**
 * Registers one method. A caller that passes `progress: true` receives `progress` notifications while the method runs.
 */
export function registerMethod(
  connection: RpcConnection,
  method: string,
  answer: (params: unknown, call: MethodCallContext) => Promise<unknown>,
): void {
  const { signal } = connection
  const quiet = { signal, tell: () => {} }
  const reporting = {
    signal,
    tell: (update: ProgressUpdate) => connection.notify('progress', update),
  }
  connection.registerMethod(method, (params) => {
    if (!isObject(params) || params.progress === undefined) return answer(params, quiet)
    const { progress, ...rest } = params
    const wantsProgress = parseParameters({ progress }, progressParameters).progress
    return wantsProgress
      ? runForCaller(reporting, () => answer(rest, reporting))
      : answer(rest, quiet)
  })
}
