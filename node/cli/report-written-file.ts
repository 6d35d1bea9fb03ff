/** Reports that a command has written a file. */
import type { Terminal } from './terminal.js'

/**
 * Prints a summary of the file. A JSON summary goes to stdout, unless the file itself went there. Otherwise the summary
 * goes to stderr.
 * @param file The path of the file, or `-` for stdout.
 */
export function reportWrittenFile(
  { data, notice }: Terminal,
  file: string,
  {
    json,
    facts,
    sentence,
  }: {
    readonly json: boolean
    readonly facts: object
    readonly sentence: (destination: string) => string
  },
): void {
  const isPiped = file === '-'
  if (json && !isPiped) data(JSON.stringify({ file, ...facts }))
  else notice(json ? JSON.stringify({ file, ...facts }) : sentence(isPiped ? 'stdout' : file))
}
