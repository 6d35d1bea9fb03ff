/**
 * Registers the methods of an open home on a JSON-RPC connection, and handles the common parameters `as` and
 * `progress`.
 */

import type { OpenedHome } from '../../library/home.js'
import { isObject, type RpcConnection } from '../connection/rpc-connection.js'
import type { Told } from '../progress.js'
import { askedBy } from './asker.js'
import { activeNameParameters, progressParameters } from './common-parameters.js'
import { requests } from './methods.js'
import { ownName } from './own-names.js'
import { parametersOf } from './parameters.js'
import type { Asked, Call } from './request.js'

/**
 * Returns the home and the library instance for a request.
 * @param as A name of the home. If undefined, the active name.
 */
export type Open = (as?: string) => Promise<Asked>

/**
 * Creates the function that provides each request with its context.
 * @param name The active name for requests without `as`. If undefined, the home's only name, or none.
 */
export function activeNamesOf(
  { home, activeName }: Pick<OpenedHome, 'home' | 'activeName'>,
  name: string | undefined,
): Open {
  return async (as) => {
    const asked = as === undefined ? name : await ownName(home, as)
    return { home, rookery: await activeName(asked) }
  }
}

/** Registers every method in `requests` on a connection. */
export function answerRequests(connection: RpcConnection, open: Open): void {
  for (const [name, { answer }] of Object.entries(requests)) {
    answerAt(connection, name, async (params, call) => {
      const { as, rest } = activeNameIn(params)
      return answer(rest, await open(as), call)
    })
  }
}

/** Splits off the parameter `as`, with which any request can select the active name. */
function activeNameIn(params: unknown) {
  if (!isObject(params) || params.as === undefined) return { as: undefined, rest: params }
  const { as, ...rest } = params
  return { as: parametersOf({ as }, activeNameParameters).as, rest }
}

/**
 * Registers one method. A caller that passes `progress: true` receives `progress` notifications while the method runs.
 */
export function answerAt(
  connection: RpcConnection,
  method: string,
  answer: (params: unknown, call: Call) => Promise<unknown>,
): void {
  const { signal } = connection
  const quiet = { signal, tell: () => {} }
  const told = { signal, tell: (one: Told) => connection.notify('progress', one) }
  connection.method(method, (params) => {
    if (!isObject(params) || params.progress === undefined) return answer(params, quiet)
    const { progress, ...rest } = params
    const isTold = parametersOf({ progress }, progressParameters).progress
    return isTold ? askedBy(told, () => answer(rest, told)) : answer(rest, quiet)
  })
}
