/**
 * Of an option that is given twice the last one counts. yargs cannot see to that itself: then it would keep only the
 * last word of a list, too.
 */
export function last<Value>(value: Value | readonly Value[]): Value {
  return (Array.isArray(value) ? value.at(-1) : value) as Value
}
