/** Defines a JSON-RPC method of an open home. Its parameters are validated before its handler runs. */

import type { Home } from '../../library/home.js'
import type { Rookery } from '../../library/index.js'
import type { Told } from '../progress.js'
import { type Kinds, type Parameters, parametersOf } from './parameters.js'

/** The library instance and home that most requests act on. */
export interface Asked {
  readonly rookery: Rookery
  readonly home: Home
}

export interface Call {
  /** Aborts when the caller no longer waits for the result. */
  readonly signal: AbortSignal
  /** Receives the progress updates of the request. */
  readonly tell: (told: Told) => void
}

export interface Request<Of extends Kinds, Answer extends object, From> {
  readonly kinds: Of
  /**
   * Validates the parameters and runs the handler.
   * @throws UsageError if the parameters are invalid
   */
  readonly answer: (params: unknown, asked: From, call: Call) => Promise<Answer>
}

/** Returns a function that defines methods whose handlers receive a context of type `From`. */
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
