/** Answers requests at a connection, with the names of a home that is open. */

import type { OpenedHome } from '../../library/home.js'
import { isObject, type RpcConnection } from '../connection/rpc-connection.js'
import type { Told } from '../progress.js'
import { askedBy } from './asker.js'
import { activeNameParameters, progressParameters } from './common-parameters.js'
import { requests } from './methods.js'
import { ownName } from './own-names.js'
import { parametersOf } from './parameters.js'
import type { Asked, Call } from './request.js'

/** Gives what a request works with. @param as a name of the home; undefined: the one that speaks */
export type Open = (as?: string) => Promise<Asked>

/** @param name speaks unless another one is asked for; undefined: the only one, or none */
export function activeNamesOf(
  { home, activeName }: Pick<OpenedHome, 'home' | 'activeName'>,
  name: string | undefined,
): Open {
  return async (as) => {
    const asked = as === undefined ? name : await ownName(home, as)
    return { home, rookery: await activeName(asked) }
  }
}

/** The same as their methods, from a connection. */
export function answerRequests(connection: RpcConnection, open: Open): void {
  for (const [name, { answer }] of Object.entries(requests)) {
    answerAt(connection, name, async (params, call) => {
      const { as, rest } = activeNameIn(params)
      return answer(rest, await open(as), call)
    })
  }
}

/** Every request may say which name speaks. */
function activeNameIn(params: unknown) {
  if (!isObject(params) || params.as === undefined) return { as: undefined, rest: params }
  const { as, ...rest } = params
  return { as: parametersOf({ as }, activeNameParameters).as, rest }
}

/** Whoever asks may want to be told meanwhile what is done. */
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
