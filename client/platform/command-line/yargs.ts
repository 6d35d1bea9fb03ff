/** What yargs can do, and its types do not say. */
import type { Argv } from 'yargs'

declare module 'yargs' {
  // biome-ignore lint/complexity/noBannedTypes: as yargs' own types have it
  interface Argv<T = {}> {
    /** `hide-types`: no `[boolean] [default: false]` behind each option. */
    usageConfiguration(configuration: { readonly 'hide-types': boolean }): this
    getInternalMethods(): { getUsageInstance(): { cacheHelpMessage(): void } }
  }
}

/**
 * Before each command yargs writes its help page, in case that somebody asks for it while it runs. Nobody does, and it takes
 * a good part of the time in which a program starts.
 */
export function withoutUnusedHelp<T>(parser: Argv<T>): Argv<T> {
  parser.getInternalMethods().getUsageInstance().cacheHelpMessage = () => {}
  return parser
}
