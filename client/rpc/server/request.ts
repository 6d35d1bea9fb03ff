/** One request that an open home answers: its parameters are checked before anything is done. */

import type { Home } from '../../library/home.js'
import type { Rookery } from '../../library/index.js'
import type { Told } from '../progress.js'
import { type Kinds, type Parameters, parametersOf } from './parameters.js'

/** What most requests work with. */
export interface Asked {
  readonly rookery: Rookery
  readonly home: Home
}

export interface Call {
  /** Aborted when nobody waits for the answer. */
  readonly signal: AbortSignal
  /** Gets what is done meanwhile. */
  readonly tell: (told: Told) => void
}

export interface Request<Of extends Kinds, Answer extends object, From> {
  readonly kinds: Of
  /** @throws UsageError when the parameters are others */
  readonly answer: (params: unknown, asked: From, call: Call) => Promise<Answer>
}

/** Makes requests that work with something of this kind. */
export function requestsTo<From>() {
  return <Of extends Kinds, Answer extends object>(
    kinds: Of,
    answer: (params: Parameters<Of> & Pick<Call, 'signal'>, asked: From) => Promise<Answer>,
  ): Request<Of, Answer, From> => ({
    kinds,
    answer: async (params, asked, { signal }) =>
      answer({ ...parametersOf(params, kinds), signal }, asked),
  })
}

export const request = requestsTo<Asked>()
