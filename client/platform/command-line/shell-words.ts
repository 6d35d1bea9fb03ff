/** What a person can copy from a sentence into a shell. */

/** One word for a shell, quoted where it has to be. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}

/**
 * Adds an option to every command that a sentence proposes, so that it works as printed.
 * @param commands of the program; those of two words as such: `group list`
 */
export function proposing(
  sentence: string,
  {
    program,
    commands,
    option,
  }: { readonly program: string; readonly commands: readonly string[]; readonly option: string },
): string {
  // Longest first, so that `group list` is not taken for `group`.
  const names = [...commands].sort((a, b) => b.length - a.length).join('|')
  // A process that has something open is named by its command, and is no proposal.
  const isHolder = '(?: --[a-z]+)*(?: \\(process|,? which| needs)| --help'
  // What is to be done where something else is, on another device as a rule, is for the home there.
  const isElsewhere = '(?<!On the device with [^:]*, run: )'
  const typed = new RegExp(
    `${isElsewhere}\\b${program} (?:--nymchat \\S+ )?(?:${names})(?![\\w-])(?!${isHolder})`,
    'g',
  )
  return sentence.replace(typed, (command) => `${command} ${option}`)
}
