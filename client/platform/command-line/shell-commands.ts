/** Formats commands in messages so that the user can paste them into a shell. */

export { quoteForShell } from '../system/processes.js'

/**
 * Appends an option to every command that a message suggests, so that the command works as printed. A command that
 * has the option already is left alone.
 * @param commands The program's commands. Subcommands are given in full, such as `group list`.
 */
export function addOptionToSuggestedCommands(
  message: string,
  {
    program,
    commands,
    option,
  }: { readonly program: string; readonly commands: readonly string[]; readonly option: string },
): string {
  // Try the longest first, so that `group list` is not matched as `group`.
  const names = [...commands].sort((a, b) => b.length - a.length).join('|')
  // Skip commands that only name a running process, such as the one that holds a lock. They are not suggestions.
  const runningProcessPattern = '(?: --[a-z]+)*(?: \\(process|,? which| needs)| --help'
  // Skip commands that are to be run on another device, which has its own data directory.
  const notOnOtherDevicePattern = '(?<!On the (?:device with [^:]*|other device|new device), run: )'
  const commandPattern = new RegExp(
    `${notOnOtherDevicePattern}\\b${program} (?:--nymchat \\S+ )?(?:${names})(?![\\w-])(?!${runningProcessPattern})`,
    'g',
  )
  return message.replace(commandPattern, (command: string, index: number) =>
    message.startsWith(`${command} ${option}`, index) ? command : `${command} ${option}`,
  )
}
