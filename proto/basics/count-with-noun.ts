/**
 * Formats a count with its noun, such as `1 node` or `2 nodes`.
 * @param plural The form for all counts but 1. To include a verb, pass both forms: `node runs`, `nodes run`.
 */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`
}
