/** Runtime validation of function arguments, with readable errors for callers that do not use a type checker. */
import { truncateMiddle } from './truncate.js'

/** An argument has the wrong type, or contains an unknown option. */
export class InputError extends TypeError {
  override readonly name = 'InputError'
}

export interface InputValidator {
  /**
   * Validates a value and returns it in the form in which it is used.
   * @param name Names the argument at the start of an error message, such as `'to' of send()`.
   * @throws InputError
   */
  readonly take: (value: unknown, name: string) => unknown
}

export type InputValidators = Readonly<Record<string, InputValidator>>

/**
 * Creates a validator from a predicate.
 * @param what The expected type as it follows "must be" in an error message, such as `text`.
 */
function createValidator(what: string, isValid: (value: unknown) => boolean): InputValidator {
  return {
    take(value, name) {
      if (isValid(value)) return value
      throw wrongTypeError(name, what, value)
    },
  }
}

function wrongTypeError(name: string, what: string, value: unknown): InputError {
  if (value === undefined) return new InputError(`${name} is missing: it must be ${what}.`)
  return new InputError(`${name} must be ${what}, not ${describeTypeOf(value)}.`)
}

export const text = createValidator('text', (value) => typeof value === 'string')
export const yesOrNo = createValidator('true or false', (value) => typeof value === 'boolean')
export const callback = createValidator('a function', (value) => typeof value === 'function')
export const bytes = createValidator('bytes (a Uint8Array)', (value) => value instanceof Uint8Array)
export const object = createValidator(
  'an object',
  (value) => typeof value === 'object' && value !== null,
)
export const anything: InputValidator = { take: (value) => value }

export const textOrCallback = createValidator('text, or a function that gives it', (value) =>
  ['string', 'function'].includes(typeof value),
)

export const textOrUrl = createValidator(
  'text, or a URL',
  (value) => typeof value === 'string' || typeof Object(value).href === 'string',
)

export const bytesOrCallback = createValidator(
  'bytes (a Uint8Array), or a function that picks them',
  (value) => value instanceof Uint8Array || typeof value === 'function',
)

export const number = createValidator(
  'a number',
  (value) => typeof value === 'number' && !Number.isNaN(value),
)

/** Accepts a non-negative integer or `Infinity`. */
export const count = createValidator('a whole number from 0', (value) => {
  return typeof value === 'number' && value >= 0 && (Number.isInteger(value) || value === Infinity)
})

export const signal = createValidator('an AbortSignal', (value) => {
  const { aborted, addEventListener } = Object(value)
  return typeof aborted === 'boolean' && typeof addEventListener === 'function'
})

/** The longest delay that timers support. With a longer one they fire immediately. */
const timerMsMax = 2 ** 31 - 1

/** Accepts a duration and caps it at `timerMsMax`. A negative duration, which has already elapsed, is valid. */
export const milliseconds: InputValidator = {
  take(value, name) {
    if (typeof value === 'number' && !Number.isNaN(value)) return Math.min(value, timerMsMax)
    throw wrongTypeError(name, 'a number of milliseconds', value)
  },
}

export function integerRangeValidator(min: number, max: number): InputValidator {
  return createValidator(`a whole number from ${min} to ${max}`, (value) => {
    return Number.isInteger(value) && Number(value) >= min && Number(value) <= max
  })
}

export function oneOfValidator(choices: readonly string[]): InputValidator {
  const what = `'${choices.slice(0, -1).join("', '")}' or '${choices.at(-1)}'`
  return {
    take(value, name) {
      if (choices.some((word) => word === value)) return value
      if (typeof value !== 'string') throw wrongTypeError(name, what, value)
      throw new InputError(`${name} must be ${what}, not '${truncateMiddle(value)}'.`)
    },
  }
}

export function listValidator(kind: InputValidator): InputValidator {
  return {
    take(value, name) {
      if (!Array.isArray(value)) throw wrongTypeError(name, 'a list', value)
      for (const [i, one] of value.entries()) kind.take(one, `${name}, at place ${i + 1},`)
      return value
    },
  }
}

/**
 * Creates a validator for an options object. An option that is null counts as omitted.
 * @param passThrough Names of options that are accepted unchecked, because applications pass the same object to several
 *   functions.
 */
export function optionsObjectValidator(
  kinds: InputValidators,
  passThrough: readonly string[] = [],
): InputValidator {
  return {
    take(value, name) {
      if (value === undefined || value === null) return undefined
      if (typeof value !== 'object' || Array.isArray(value)) {
        throw new InputError(`${name} takes options in an object, not ${describeTypeOf(value)}.`)
      }
      const validated = Object.entries(value).flatMap(([key, one]) => {
        if (one === undefined || one === null) return []
        const kind = Object.hasOwn(kinds, key) ? kinds[key] : undefined
        if (kind !== undefined) return [[key, kind.take(one, `The option '${key}' of ${name}`)]]
        if (passThrough.includes(key)) return [[key, one]]
        const known = Object.keys(kinds).join(', ')
        throw new InputError(`${name} has no option '${truncateMiddle(key)}'. It takes: ${known}.`)
      })
      return Object.fromEntries(validated)
    },
  }
}

/** Describes a value's type for an error message. It never quotes strings or objects, which may be secret. */
function describeTypeOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'number') return Number.isFinite(value) ? `${value}` : 'this number'
  const names = { string: 'text', boolean: `${value}`, function: 'a function', object: 'an object' }
  return names[typeof value as keyof typeof names] ?? `a ${typeof value}`
}
