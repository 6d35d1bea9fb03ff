/** The commands that replace a damaged file of a stopped node. */

import { existsSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { pathExists } from '../../client/platform/files/folders.js'
import { readFileOrStdin } from '../../client/platform/files/piped-file.js'
import { fileKindOf } from '../damage/files.js'
import { refillNames } from '../damage/refill.js'
import { repairFile } from '../damage/repair.js'
import { type DataPaths, dataPaths, hasEverRun } from '../keys/data-directory.js'
import { missingNodeMessage } from '../membership/new-data-directory.js'
import { abortOnStopSignal, withAnyPassphrase, withoutVoteNotice } from './backup.js'
import { readTrustedChain } from './init.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'
import { readPassphraseCandidates } from './passphrases.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

const nextSteps = {
  renew:
    'This member has given up its voting key. Once status shows "synced: true", run: rookery-node propose renew. ' +
    'Refill no other member before this one votes again.',
  recover: withoutVoteNotice,
} as const

export function runRefillCommand(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const paths = requireNodePaths(cliOptions)
  const genesis = cliOptions.text('genesis')
  const chain = genesis === undefined ? undefined : readTrustedChain(cliOptions, genesis, terminal)
  const refilled = refillNames({ paths, chain, withoutVote: cliOptions.flag('without-vote') })
  if (json) terminal.data(JSON.stringify(refilled))
  if (refilled.keptIn !== undefined) terminal.notice(`The old database is in ${refilled.keptIn}.`)
  terminal.notice('Start the node: it copies all names from the other nodes.')
  if (refilled.nextStep !== undefined) terminal.notice(nextSteps[refilled.nextStep])
  return exitCodes.done
}

/** @param typed The name or the path of a file in the data directory. */
export async function runRepairCommand(
  cliOptions: CliOptions,
  typed: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireNodePaths(cliOptions)
  const file = basename(typed)
  if (
    fileKindOf(file) === undefined ||
    (typed !== file && resolve(typed) !== resolve(paths.directory, file))
  ) {
    throw new UsageError(
      `${typed} is not a file of this node. rookery-node verify names the damaged ones.`,
    )
  }
  const repair = (path?: string) =>
    withAnyPassphrase(readPassphraseCandidates(cliOptions), (passphrase) => {
      const source = {
        passphrase,
        onProgress: terminal.notice,
        signal: abortOnStopSignal(terminal),
      }
      const backup = path === undefined ? undefined : { ...source, file: path }
      return repairFile({
        paths,
        file,
        backup,
        passphrase,
        withoutVote: cliOptions.flag('without-vote'),
      })
    })
  const backupFile = cliOptions.text('backup')
  const repaired = await (backupFile === undefined ? repair() : readFileOrStdin(backupFile, repair))
  if (json) terminal.data(JSON.stringify({ file, ...repaired }))
  terminal.notice(repaired.outcome)
  if (repaired.keptIn !== undefined)
    terminal.notice(`The old file is in ${repaired.keptIn}. Delete it once the node works.`)
  terminal.notice(
    repaired.nextStep === undefined ? 'Start the node.' : nextSteps[repaired.nextStep],
  )
  return exitCodes.done
}

/** Unlike other commands, these accept a node that has lost its database of names. */
function requireNodePaths(cliOptions: CliOptions): DataPaths {
  const paths = dataPaths(dataDirectoryOf(cliOptions))
  if (pathExists(paths.store, '--data') || existsSync(paths.nodeKey) || hasEverRun(paths))
    return paths
  throw new UsageError(missingNodeMessage(paths))
}
