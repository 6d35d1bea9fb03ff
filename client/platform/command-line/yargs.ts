/** Declares yargs methods that its type definitions omit. */
import type { Argv } from 'yargs'

declare module 'yargs' {
  // biome-ignore lint/complexity/noBannedTypes: as yargs' own types have it
  interface Argv<T = {}> {
    /** `hide-types` removes the `[boolean] [default: false]` after each option in the help. */
    usageConfiguration(configuration: { readonly 'hide-types': boolean }): this
    getInternalMethods(): { getUsageInstance(): { cacheHelpMessage(): void; help(): string } }
    /** Returns the names of the current command's options, by type. */
    getOptions(): Readonly<Record<'array' | 'number' | 'string', readonly string[]>>
  }
}

/**
 * Stops yargs from rendering and caching the help page before each command. yargs does so in case the command asks for
 * it while running. None of ours does, and rendering takes a large part of the startup time.
 */
export function disableHelpCache<T>(parser: Argv<T>): Argv<T> {
  parser.getInternalMethods().getUsageInstance().cacheHelpMessage = () => {}
  return parser
}
