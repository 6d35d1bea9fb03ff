/** Commands that a sentence proposes work as printed: for the home that was given, too. */
import { proposing, shellWord } from '../platform/command-line/shell-words.js'

/** Those with subcommands are proposed with one. */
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
  ],
  ...['group', 'contacts', 'devices', 'server', 'home', 'profile', 'poll', 'pass'].map(
    (family) => `${family} [a-z]+`,
  ),
]

/** @param home as it was typed; undefined: it was not, and need not be */
export function forHome(sentence: string, home: string | undefined): string {
  if (home === undefined) return sentence
  return proposing(sentence, { program: 'rookery', commands, option: `--home ${shellWord(home)}` })
}

/** @param words without a text */
export function homeTyped(words: readonly string[]): string | undefined {
  const at = words.findLastIndex((word) => /^--home(=|$)/.test(word))
  const word = words[at]
  return word?.includes('=') ? word.slice('--home='.length) : word && words[at + 1]
}
