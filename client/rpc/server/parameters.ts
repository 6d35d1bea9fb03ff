/** The parameters of a request: by name, and checked before anything is done. */
import { base64 } from '@scure/base'
import { brief } from '../../../proto/basics/brief.js'
import { UsageError } from '../../cli/exit-codes.js'
import { isObject } from '../connection/rpc-connection.js'

export type JsonSchema = Readonly<Record<string, unknown>>

/** What a parameter may be. */
export interface Kind<Value> {
  /** For who got it wrong: `text`. */
  readonly what: string
  /** The same for programs, as JSON Schema: `take` takes what it allows. */
  readonly schema: JsonSchema
  readonly isOptional?: boolean
  /** @returns undefined: it is something else */
  take(value: unknown): Value | undefined
}

export interface Optional<Value> extends Kind<Value> {
  readonly isOptional: true
}

export type Kinds = Readonly<Record<string, Kind<unknown>>>

type ValueOf<One> = One extends Kind<infer Value> ? Value : never

export type Parameters<Of extends Kinds> = {
  readonly [Name in keyof Of as Of[Name] extends Optional<unknown> ? never : Name]: ValueOf<
    Of[Name]
  >
} & {
  readonly [Name in keyof Of as Of[Name] extends Optional<unknown> ? Name : never]?: ValueOf<
    Of[Name]
  >
}

export const text: Kind<string> = {
  what: 'text',
  schema: { type: 'string' },
  take: (value) => (typeof value === 'string' ? value : undefined),
}

export const texts: Kind<readonly string[]> = {
  what: 'a list of texts',
  schema: { type: 'array', items: { type: 'string' } },
  take(value) {
    const areTexts = Array.isArray(value) && value.every((one) => typeof one === 'string')
    return areTexts ? value : undefined
  },
}

export const bytes: Kind<Uint8Array> = {
  what: 'bytes in base64',
  schema: {
    type: 'string',
    contentEncoding: 'base64',
    pattern: '^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/][AQgw]==|[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]=)?$',
  },
  take(value) {
    if (typeof value !== 'string') return undefined
    try {
      return base64.decode(value)
    } catch {
      return undefined
    }
  },
}

export const yesOrNo: Kind<boolean> = {
  what: 'true or false',
  schema: { type: 'boolean' },
  take: (value) => (typeof value === 'boolean' ? value : undefined),
}

export function wholeNumber(min: number, max: number): Kind<number> {
  return {
    what: `a whole number from ${min} to ${max}`,
    schema: { type: 'integer', minimum: min, maximum: max },
    take(value) {
      const isOne = typeof value === 'number' && Number.isSafeInteger(value)
      return isOne && value >= min && value <= max ? value : undefined
    },
  }
}

export function listOf<Value>(kind: Kind<Value>): Kind<readonly Value[]> {
  return {
    what: `a list, each ${kind.what}`,
    schema: { type: 'array', items: kind.schema },
    take(value) {
      if (!Array.isArray(value)) return undefined
      const taken = value.map(kind.take)
      return taken.every((one) => one !== undefined) ? taken : undefined
    },
  }
}

export function oneOf<Word extends string>(words: readonly Word[]): Kind<Word> {
  return {
    what: `one of ${words.join(', ')}`,
    schema: { enum: words },
    take: (value) => words.find((word) => word === value),
  }
}

export function optional<Value>(kind: Kind<Value>): Optional<Value> {
  return { ...kind, isOptional: true }
}

/** How long the answer may take. */
export const timeoutMs = optional(wholeNumber(1, 86_400_000))

/** @param params as they came; undefined: none @throws UsageError */
export function parametersOf<Of extends Kinds>(params: unknown, kinds: Of): Parameters<Of> {
  const given = params ?? {}
  if (!isObject(given)) throw new UsageError('Give the parameters by name, in an object.')
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(kinds, name))
  if (unknown !== undefined) {
    const known = Object.keys(kinds)
    const may =
      known.length === 0 ? 'This method takes none.' : `This method takes ${known.join(', ')}.`
    throw new UsageError(`Unknown parameter '${brief(unknown)}'. ${may}`)
  }
  const taken = Object.entries(kinds).flatMap(([name, { what, isOptional, take }]) => {
    const value = given[name]
    if (value === undefined && isOptional) return []
    const found = take(value)
    if (found === undefined) throw new UsageError(`The parameter '${name}' must be ${what}.`)
    return [[name, found] as const]
  })
  return Object.fromEntries(taken) as Parameters<Of>
}
