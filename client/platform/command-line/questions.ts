/** What every program is asked alike, however it is typed. */

/** `help lookup` is `lookup --help`, and `version` is `--version`, which yargs answers. */
export function withQuestions(words: readonly string[]): readonly string[] {
  const [first, ...others] = words
  if (first === 'help') return [...others, '--help']
  if (first === 'version' && others.length === 0) return ['--version']
  return words
}
