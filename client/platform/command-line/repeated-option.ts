/**
 * Returns the last value of an option that was given more than once. The yargs setting for this cannot be used, because
 * it would also keep only the last item of a list.
 */
export function lastOptionValue<Value>(value: Value | readonly Value[]): Value {
  return (Array.isArray(value) ? value.at(-1) : value) as Value
}
