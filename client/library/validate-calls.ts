/**
 * Validates the arguments of every public method of a Rookery. Without this, a typo would be ignored silently, or cause
 * a failure in the middle of an operation.
 */
import { InputError, type InputValidator } from '../../proto/basics/input-validators.js'
import { ClientError } from '../core/errors.js'
import {
  type CallDescription,
  callsByNamespace,
  messageCalls,
  type Namespace,
  rookeryCalls,
} from './call-descriptions.js'
import type { IncomingMessage } from './interface/messages.js'
import { recordProblem } from './report/problems.js'
import type { Rookery } from './rookery.js'

/**
 * Adds argument validation to the methods of a Rookery, and returns the same object. Its methods then reject unusable
 * arguments with ClientError `invalid-input`.
 * @param noteActivity Called when a method that acts for the user has passed validation.
 */
export function addArgumentValidation(rookery: Rookery, noteActivity: () => void): Rookery {
  for (const [name, calls] of Object.entries(callsByNamespace)) {
    wrapMethodsWithValidation(rookery[name as Namespace], calls, noteActivity, `${name}.`)
  }
  return wrapMethodsWithValidation(rookery, rookeryCalls, noteActivity)
}

export function withMessageValidation(
  message: IncomingMessage,
  noteActivity: () => void,
): IncomingMessage {
  return wrapMethodsWithValidation(message, messageCalls, noteActivity)
}

/**
 * Validates one argument, and returns it.
 * @param name How the error message refers to the argument.
 * @throws ClientError `invalid-input`
 */
export function validateArgument<Value>(kind: InputValidator, value: Value, name: string): Value {
  try {
    return kind.take(value, name) as Value
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    throw new ClientError('invalid-input', error.message)
  }
}

/**
 * Validates the options object of a function, and returns it. Missing options become an empty object.
 * @throws ClientError `invalid-input`
 */
export function validateOptions<Options extends object>(
  kind: InputValidator,
  given: Options,
  methodLabel: string,
): Options {
  return validateArgument(kind, given, methodLabel) ?? ({} as Options)
}

type Call = (...given: unknown[]) => unknown

export function wrapMethodsWithValidation<Part extends object>(
  part: Part,
  calls: Readonly<Record<string, CallDescription>>,
  noteActivity: () => void,
  path = '',
): Part {
  for (const [name, { parameters, isActivity, isSynchronous }] of Object.entries(calls)) {
    const call = Reflect.get(part, name) as Call
    const validators = parameters.flatMap((parameter) => Object.entries(parameter))
    const validateArguments = (given: unknown[]) => {
      const intended = isArrayMapCall(given) ? given.slice(0, 1) : given
      return validators.map(([parameter, kind], i) => {
        const methodLabel = `${path}${name}()`
        return validateArgument(
          kind,
          intended[i],
          parameter === 'options' ? methodLabel : `'${parameter}' of ${methodLabel}`,
        )
      })
    }
    const run: Call = (...given) => {
      const values = validateArguments(given)
      if (isActivity) noteActivity()
      return call(...values)
    }
    const checked: Call = isSynchronous
      ? run
      : async (...given) => {
          try {
            return await run(...given)
          } catch (error) {
            recordProblem(`${path}${name}`, error)
            throw error
          }
        }
    Object.assign(part, { [name]: checked })
  }
  return part
}

/**
 * Whether the arguments come from `Array.map`, as in `names.map(rookery.lookup)`, which also passes the index and the
 * array.
 */
function isArrayMapCall([value, index, list]: readonly unknown[]): boolean {
  return Array.isArray(list) && typeof index === 'number' && list[index] === value
}
