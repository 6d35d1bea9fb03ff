/**
 * Adds `--home` to the commands that messages suggest, so that they work as printed for the home that the user gave.
 */
import {
  addOptionToSuggestedCommands,
  quoteForShell,
} from '../platform/command-line/shell-commands.js'

/** The commands that messages suggest. One that has subcommands is always suggested with a subcommand. */
const commands = [
  ...['init', 'register', 'lookup', 'rotate', 'retire', 'whoami', 'nodes', 'home', 'login'],
  ...[
    'send',
    'save',
    'inbox',
    'chat',
    'serve',
    'export',
    'import',
    'words',
    'recover',
    'greet',
    'web',
    'doctor',
    'invite',
    'report',
  ],
  ...[
    'group',
    'contacts',
    'devices',
    'server',
    'home',
    'profile',
    'poll',
    'pass',
    'conversations',
  ].map((family) => `${family} [a-z]+`),
  'federation [a-z-]+',
]

/**
 * Adds `--home` to every `rookery` command that a message suggests.
 * @param home The value as the user typed it. If undefined, the option was not given and the message is unchanged.
 */
export function addHomeOption(message: string, home: string | undefined): string {
  if (home === undefined) return message
  return addOptionToSuggestedCommands(message, {
    program: 'rookery',
    commands,
    option: `--home ${quoteForShell(home)}`,
  })
}

/**
 * Returns the value of the last `--home` option, if any.
 * @param argv The arguments, without the free text of the command.
 */
export function findHomeOption(argv: readonly string[]): string | undefined {
  const at = argv.findLastIndex((word) => /^--home(=|$)/.test(word))
  const word = argv[at]
  return word?.includes('=') ? word.slice('--home='.length) : word && argv[at + 1]
}
