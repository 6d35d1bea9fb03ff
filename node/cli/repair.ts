/** The commands that replace a damaged file of a stopped node. */
import { refillNames } from '../damage/refill.js'
import { dataPaths } from '../keys/data-directory.js'
import { readTrustedChain } from './init.js'
import { type CliOptions, dataDirectoryOf } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

const nextSteps = {
  renew:
    'This member has given up its voting key. Once status shows "synced: true", run: rookery-node propose renew. ' +
    'Refill no other member before this one votes again.',
  recover:
    'This member has given up its voting key, so names cannot change until you use rookery-node recover: see docs/when-things-go-wrong.md.',
} as const

export function runRefillCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const paths = dataPaths(dataDirectoryOf(cliOptions))
  const genesis = cliOptions.text('genesis')
  const chain = genesis === undefined ? undefined : readTrustedChain(cliOptions, genesis, terminal)
  const refilled = refillNames({ paths, chain, withoutVote: cliOptions.flag('without-vote') })
  if (json) terminal.data(JSON.stringify(refilled))
  if (refilled.keptIn !== undefined) terminal.notice(`The old database is in ${refilled.keptIn}.`)
  terminal.notice('Start the node: it copies all names from the other nodes.')
  if (refilled.nextStep !== undefined) terminal.notice(nextSteps[refilled.nextStep])
  return exitCodes.done
}
