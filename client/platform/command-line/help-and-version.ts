/** Lets every program accept `help` and `version` as commands, besides `--help` and `--version`. */

/** Rewrites `help lookup` to `lookup --help`, and `version` to `--version`, which yargs handles. */
export function rewriteHelpAndVersion(argv: readonly string[]): readonly string[] {
  const [first, ...others] = argv
  if (first === 'help') return [...others, '--help']
  if (first === 'version' && others.length === 0) return ['--version']
  return argv
}
