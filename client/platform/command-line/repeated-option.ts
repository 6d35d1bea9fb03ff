/** Gives an option that is repeated its last value. */
import type { Argv } from 'yargs'
import { Parser } from 'yargs/helpers'

/**
 * Returns the last value of an option that was given more than once. The yargs setting for this cannot be used, because
 * it would also keep only the last item of a list.
 */
export function lastOptionValue<Value>(value: Value | readonly Value[]): Value {
  return (Array.isArray(value) ? value.at(-1) : value) as Value
}

/**
 * Gives each repeated option of these types its last value, unless it is a list. The arguments are parsed again as
 * strings, because yargs takes the number 1 for a counter: it reads `--gateways 3 --gateways 1` as 4.
 *
 * Call it before options are defined, so that it runs before their `coerce` functions.
 */
export function keepLastOptionValues<T>(
  parser: Argv<T>,
  argv: readonly string[],
  types: readonly ('number' | 'string')[],
): Argv<T> {
  const isBeforeValidation = true
  return parser.middleware((parsed) => {
    const options = parser.getOptions()
    const names = types.flatMap((type) => options[type])
    // Options that have a default are also recognised in camel case.
    const defaults = Object.fromEntries(names.map((name) => [name, '']))
    const typed = Parser([...argv], { string: names, default: defaults })
    for (const name of names) {
      if (!Array.isArray(typed[name]) || options.array.includes(name)) continue
      const last: unknown = lastOptionValue(typed[name])
      const value = options.number.includes(name) ? Number(last || Number.NaN) : last
      Object.assign(parsed, { [name]: value, [Parser.camelCase(name)]: value })
    }
  }, isBeforeValidation)
}
