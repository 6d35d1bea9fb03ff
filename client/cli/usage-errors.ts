/** Rewords the usage errors of yargs, and points from words that other messengers use to the right command. */
import { Parser } from 'yargs/helpers'

export const abuseReportHint = 'To report a person, run: rookery contacts report NAME'

const hintsByWord: ReadonlyMap<string, string> = new Map([
  ['read', 'To read new messages, run: rookery inbox'],
  ['history', 'To read earlier messages, run: rookery inbox NAME --all'],
  ['backup', 'To write a backup, run: rookery export FILE'],
  ['restore', 'To restore a backup, run: rookery import FILE'],
  ['report', abuseReportHint],
  ...['block', 'unblock', 'accept'].map(
    (verb) => [verb, `To ${verb} a person, run: rookery contacts ${verb} NAME`] as const,
  ),
  ...['mute', 'unmute', 'pin', 'unpin', 'archive', 'unarchive', 'delete'].map(
    (verb) => [verb, `To ${verb} a conversation, run: rookery conversations ${verb} NAME`] as const,
  ),
  ['join', 'To join a group, run: rookery group join LINK'],
  ['leave', 'To leave a group, run: rookery group leave GROUP'],
])

const commandsNeedingName: readonly string[] = ['register', 'lookup', 'resolve', 'rotate', 'retire']

/**
 * Rewords two errors of yargs: its count of arguments where one is missing, and "Unknown argument" for an unknown
 * command.
 */
export function rewordUsageError(message: string, argv: readonly string[]): string {
  if (message.startsWith('Not enough non-option')) {
    // Look only at the arguments before the first option, because a later one may be an option's value.
    const end = argv.findIndex((word) => word.startsWith('-'))
    const leading = end === -1 ? argv : argv.slice(0, end)
    const isNamed = commandsNeedingName.some((command) => argv.includes(command))
    if (leading.length <= 1 && isNamed) return 'This command needs a name.'
    const helpHint = ['rookery', ...leading.slice(0, 2), '--help'].join(' ')
    return `This command needs more arguments. See ${helpHint}`
  }
  const [, unknown, advice = ''] = /^Unknown argument: (\S+?)(\. .*)?$/.exec(message) ?? []
  const [command] = Parser([...argv], { boolean: ['json', 'verbose', 'tls'] })._.map(String)
  const hint = hintsByWord.get(command ?? '')
  if (unknown !== undefined && unknown === command)
    return `Unknown command: ${unknown}${hint ? `. ${hint}` : advice}`
  return hint && /^Unknown .*[^?]$/.test(message) ? `${message}. ${hint}` : message
}
