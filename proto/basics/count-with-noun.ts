/**
 * Formats a count with its noun, such as `1 node` or `2 nodes`.
 * @param plural The form for all counts but 1. To include a verb, pass both forms: `node runs`, `nodes run`.
 */
export function countWithNoun(count: number, singular: string, plural = `${singular}s`): string {
  return `${count} ${count === 1 ? singular : plural}`
}
