/** Defines a JSON-RPC method of an open home. Its parameters are validated before its handler runs. */

import type { Home } from '../../library/home.js'
import type { Rookery } from '../../library/index.js'
import type { ProgressUpdate } from '../progress.js'
import { type Parameters, type ParameterTypes, parseParameters } from './parameters.js'

/** The library instance and home that most requests act on. */
export interface RequestContext {
  readonly rookery: Rookery
  readonly home: Home
}

export interface MethodCallContext {
  /** Aborts when the caller no longer waits for the result. */
  readonly signal: AbortSignal
  /** Receives the progress updates of the request. */
  readonly tell: (update: ProgressUpdate) => void
}

export interface MethodDefinition<Of extends ParameterTypes, Answer extends object, From> {
  readonly kinds: Of
  /**
   * Validates the parameters and runs the handler.
   * @throws UsageError if the parameters are invalid
   */
  readonly answer: (params: unknown, context: From, call: MethodCallContext) => Promise<Answer>
}

/** Returns a function that defines methods whose handlers receive a context of type `From`. */
export function createMethodDefiner<From>() {
  return <Of extends ParameterTypes, Answer extends object>(
    kinds: Of,
    answer: (
      params: Parameters<Of> & Pick<MethodCallContext, 'signal'>,
      context: From,
    ) => Promise<Answer>,
  ): MethodDefinition<Of, Answer, From> => ({
    kinds,
    answer: async (params, context, { signal }) =>
      answer({ ...parseParameters(params, kinds), signal }, context),
  })
}

export const defineMethod = createMethodDefiner<RequestContext>()
