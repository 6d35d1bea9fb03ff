/** Runtime validation of function arguments, with readable errors for callers that do not use a type checker. */
import { brief } from './brief.js'

/** An argument has the wrong type, or contains an unknown option. */
export class InputError extends TypeError {
  override readonly name = 'InputError'
}

export interface InputKind {
  /**
   * Validates a value and returns it in the form in which it is used.
   * @param name Names the argument at the start of an error message, such as `'to' of send()`.
   * @throws InputError
   */
  readonly take: (value: unknown, name: string) => unknown
}

export type InputKinds = Readonly<Record<string, InputKind>>

/**
 * Creates a validator from a predicate.
 * @param what The expected type as it follows "must be" in an error message, such as `text`.
 */
function kindOf(what: string, isOne: (value: unknown) => boolean): InputKind {
  return {
    take(value, name) {
      if (isOne(value)) return value
      throw wrong(name, what, value)
    },
  }
}

function wrong(name: string, what: string, value: unknown): InputError {
  if (value === undefined) return new InputError(`${name} is missing: it must be ${what}.`)
  return new InputError(`${name} must be ${what}, not ${typeNameOf(value)}.`)
}

export const text = kindOf('text', (value) => typeof value === 'string')
export const yesOrNo = kindOf('true or false', (value) => typeof value === 'boolean')
export const callback = kindOf('a function', (value) => typeof value === 'function')
export const bytes = kindOf('bytes (a Uint8Array)', (value) => value instanceof Uint8Array)
export const object = kindOf('an object', (value) => typeof value === 'object' && value !== null)
export const anything: InputKind = { take: (value) => value }

export const textOrCallback = kindOf('text, or a function that gives it', (value) =>
  ['string', 'function'].includes(typeof value),
)

export const textOrUrl = kindOf(
  'text, or a URL',
  (value) => typeof value === 'string' || typeof Object(value).href === 'string',
)

export const bytesOrCallback = kindOf(
  'bytes (a Uint8Array), or a function that picks them',
  (value) => value instanceof Uint8Array || typeof value === 'function',
)

export const number = kindOf(
  'a number',
  (value) => typeof value === 'number' && !Number.isNaN(value),
)

/** Accepts a non-negative integer or `Infinity`. */
export const count = kindOf('a whole number from 0', (value) => {
  return typeof value === 'number' && value >= 0 && (Number.isInteger(value) || value === Infinity)
})

export const signal = kindOf('an AbortSignal', (value) => {
  const { aborted, addEventListener } = Object(value)
  return typeof aborted === 'boolean' && typeof addEventListener === 'function'
})

/** The longest delay that timers support. With a longer one they fire immediately. */
const timerMsMax = 2 ** 31 - 1

/** Accepts a duration and caps it at `timerMsMax`. A negative duration, which has already elapsed, is valid. */
export const milliseconds: InputKind = {
  take(value, name) {
    if (typeof value === 'number' && !Number.isNaN(value)) return Math.min(value, timerMsMax)
    throw wrong(name, 'a number of milliseconds', value)
  },
}

export function wholeNumber(min: number, max: number): InputKind {
  return kindOf(`a whole number from ${min} to ${max}`, (value) => {
    return Number.isInteger(value) && Number(value) >= min && Number(value) <= max
  })
}

export function oneOf(words: readonly string[]): InputKind {
  const what = `'${words.slice(0, -1).join("', '")}' or '${words.at(-1)}'`
  return {
    take(value, name) {
      if (words.some((word) => word === value)) return value
      if (typeof value !== 'string') throw wrong(name, what, value)
      throw new InputError(`${name} must be ${what}, not '${brief(value)}'.`)
    },
  }
}

export function listOf(kind: InputKind): InputKind {
  return {
    take(value, name) {
      if (!Array.isArray(value)) throw wrong(name, 'a list', value)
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
export function options(kinds: InputKinds, elsewhere: readonly string[] = []): InputKind {
  return {
    take(value, name) {
      if (value === undefined || value === null) return undefined
      if (typeof value !== 'object' || Array.isArray(value)) {
        throw new InputError(`${name} takes options in an object, not ${typeNameOf(value)}.`)
      }
      const taken = Object.entries(value).flatMap(([key, one]) => {
        if (one === undefined || one === null) return []
        const kind = Object.hasOwn(kinds, key) ? kinds[key] : undefined
        if (kind !== undefined) return [[key, kind.take(one, `The option '${key}' of ${name}`)]]
        if (elsewhere.includes(key)) return [[key, one]]
        const known = Object.keys(kinds).join(', ')
        throw new InputError(`${name} has no option '${brief(key)}'. It takes: ${known}.`)
      })
      return Object.fromEntries(taken)
    },
  }
}

/** Describes a value's type for an error message. It never quotes strings or objects, which may be secret. */
function typeNameOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'number') return Number.isFinite(value) ? `${value}` : 'this number'
  const names = { string: 'text', boolean: `${value}`, function: 'a function', object: 'an object' }
  return names[typeof value as keyof typeof names] ?? `a ${typeof value}`
}
