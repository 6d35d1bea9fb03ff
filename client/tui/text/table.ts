/** Aligned lines of labels and values. */

/** Lines `label  value`; each value of a list has a line of its own, indented to its column. */
export function table(
  rows: readonly (readonly [label: string, value: string | readonly string[]])[],
): string[] {
  const width = Math.max(...rows.map(([label]) => label.length)) + 2
  return rows.flatMap(([label, value]) =>
    [value].flat().map((line, i) => (i === 0 ? label : '').padEnd(width) + line),
  )
}
