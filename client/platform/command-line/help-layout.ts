/** Rearranges the help of yargs, which cannot group commands and prints inherited options before a command's own. */
import type { Argv } from 'yargs'

export const globalOptionsHeading = 'Everywhere:'

/** The names of a program's commands by heading, in the order of the help. The rest follows under "Other commands". */
export type CommandGroups = Readonly<Record<`${string} commands:`, readonly string[]>>

/** Makes a parser's help group the program's commands, and list the global options last. */
export function arrangeHelp<T>(parser: Argv<T>, groups?: CommandGroups): Argv<T> {
  const usage = parser.getInternalMethods().getUsageInstance()
  const render = usage.help.bind(usage)
  usage.help = () =>
    withGlobalOptionsLast(render().split('\n\n'))
      .flatMap((section) =>
        groups && section.startsWith('Commands:\n') ? groupCommands(section, groups) : section,
      )
      .join('\n\n')
  return parser.group(['help', 'version'], globalOptionsHeading)
}

function withGlobalOptionsLast(sections: readonly string[]): readonly string[] {
  const from = sections.findIndex((section) => section.startsWith(globalOptionsHeading))
  const to = sections.findLastIndex((section) => /^(Options|Positionals):\n/.test(section))
  if (from === -1 || to < from) return sections
  return sections.toSpliced(from, 1).toSpliced(to, 0, sections[from] ?? '')
}

function groupCommands(section: string, groups: CommandGroups): readonly string[] {
  const [, ...rows] = section.split(/\n(?= {2}rookery)/)
  const rowsByName = new Map(rows.map((row) => [row.trim().split(/\s+/)[1] ?? '', row]))
  // The rows of subcommands all begin with the same command.
  if (rowsByName.size === 1) return [section]
  const grouped = Object.values(groups).flat()
  const others = [...rowsByName.keys()].filter((name) => !grouped.includes(name))
  return Object.entries({ ...groups, 'Other commands:': others }).map(([heading, names]) =>
    [heading, ...names.flatMap((name) => rowsByName.get(name) ?? [])].join('\n'),
  )
}

/** Returns the lines of a help text that list commands, without their headings. */
export function commandLinesInHelp(help: string): string {
  const sections = `${help}\n`.matchAll(/^(?:Commands|\w.* commands):\n((?: .*\n)+)/gm)
  return [...sections].map(([, lines]) => lines).join('')
}
