/** Declares and validates the named parameters of JSON-RPC methods. */
import { base64 } from '@scure/base'
import { Check, type XStatic } from 'typebox/schema'
import { brief } from '../../../proto/basics/brief.js'
import { isObject } from '../connection/rpc-connection.js'
import { UsageError } from '../failures.js'

export type JsonSchema = Readonly<Record<string, unknown>>

/** The type of a parameter, with its validator. */
export interface Kind<Value> {
  /** A description for error messages, such as `text`. */
  readonly what: string
  /** The JSON Schema that is published for programs. It allows exactly the values that `take` accepts. */
  readonly schema: JsonSchema
  readonly isOptional?: boolean
  /** Validates and converts a value. Returns undefined if it is invalid. */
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

/**
 * Returns the parameter type for a JSON Schema. TypeBox validates against the same schema, so the published schema
 * cannot differ from the check.
 */
function kindOf<const Schema extends JsonSchema>(
  what: string,
  schema: Schema,
): Kind<XStatic<Schema>> {
  return {
    what,
    schema,
    take: (value) => (Check(schema, value) ? (value as XStatic<Schema>) : undefined),
  }
}

export const text: Kind<string> = kindOf('text', { type: 'string' })

export const texts: Kind<readonly string[]> = kindOf('a list of texts', {
  type: 'array',
  items: { type: 'string' },
})

/**
 * Bytes in base64. The decoder validates the value, because matching the pattern would overflow the stack for a large
 * file.
 */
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

export const yesOrNo: Kind<boolean> = kindOf('true or false', { type: 'boolean' })

export function wholeNumber(min: number, max: number): Kind<number> {
  return kindOf(`a whole number from ${min} to ${max}`, {
    type: 'integer',
    minimum: min,
    maximum: max,
  })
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
  return kindOf(`one of ${words.join(', ')}`, { enum: words }) as Kind<Word>
}

export function optional<Value>(kind: Kind<Value>): Optional<Value> {
  return { ...kind, isOptional: true }
}

/** The optional parameter that limits how long a request may take, up to one day. */
export const timeoutMs = optional(wholeNumber(1, 86_400_000))

/**
 * Validates the parameters of a request, and refuses unknown ones.
 * @param params The parameters as received, or undefined if there are none.
 * @throws UsageError
 */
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
