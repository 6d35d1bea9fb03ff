/**
 * Compares `--help` with the commands and options of the last release. test/fixtures/commands-cc07c4f.txt has a line for
 * each, and includes all that earlier versions offered.
 */
import { readFileSync } from 'node:fs'
import type { Test } from 'tap'
import { repositoryFile } from '../support/vectors.js'

export interface ReleasedCommand {
  /** The words of the command, such as `['contacts', 'show']`. Empty for the program itself. */
  readonly args: readonly string[]
  readonly options: readonly string[]
}

/**
 * Returns the released commands of a program.
 * @param program The first word of its lines in the list, such as `node/main.js`.
 */
export function releasedCommands(program: string): ReleasedCommand[] {
  const list = readFileSync(repositoryFile('test/fixtures/commands-cc07c4f.txt'), 'utf8')
  const commands = new Map<string, string[]>()
  for (const line of list.split('\n').filter((one) => one.startsWith(`${program} `))) {
    const [command = '', option] = line.split(/ (?=--)/)
    const options = commands.get(command) ?? []
    commands.set(command, options)
    if (option !== undefined) options.push(option)
  }
  return [...commands].map(([command, options]) => ({ args: command.split(' ').slice(1), options }))
}

/** Checks the result of running a command with `--help`. */
export function checkHelp(
  t: Test,
  { args, options }: ReleasedCommand,
  exitCode: number | null,
  help: string,
): void {
  // An option begins a line of the help, as in `  -h, --help`. The list was made by the same rule.
  const matches = help.matchAll(/^ +(?:-\w, )?(--[a-z][a-z0-9-]+)/gm)
  const offered = new Set([...matches].map(([, name]) => name))
  const found = {
    exitCode,
    // An unknown command prints the help of its parent, which begins with other words.
    hasOwnHelp: help.slice(0, 400).includes(args.join(' ')),
    missingOptions: options.filter((option) => !offered.has(option)),
  }
  const expected = { exitCode: 0, hasOwnHelp: true, missingOptions: [] }
  t.strictSame(found, expected, [...args, '--help'].join(' '))
}
