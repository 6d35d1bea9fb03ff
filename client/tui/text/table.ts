/** Aligned lines of labels and values. */

/** Formats rows as aligned `label  value` lines. Each value of a list gets its own line in the value column. */
export function formatLabelValueTable(
  rows: readonly (readonly [label: string, value: string | readonly string[]])[],
): string[] {
  const width = Math.max(...rows.map(([label]) => label.length)) + 2
  return rows.flatMap(([label, value]) =>
    [value].flat().map((line, i) => (i === 0 ? label : '').padEnd(width) + line),
  )
}
