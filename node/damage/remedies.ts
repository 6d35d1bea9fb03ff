/** Words each finding for the operator: the file, and the command that repairs it. */
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { CarrierError } from '../../client/mixnet/transport.js'
import { quoteForShell } from '../../client/platform/command-line/shell-commands.js'
import { isInEveryBackup, storeName } from '../backup/content.js'
import { type DataPaths, hasEverRun } from '../keys/data-directory.js'
import { fileKindOf } from './files.js'
import {
  epochAsSoleMember,
  type Finding,
  type InspectOptions,
  inspectFiles,
  isFileError,
} from './inspect.js'
import { tryReadChain } from './old-store.js'

export function describeFinding(paths: DataPaths, { file, state, detail }: Finding): string {
  const why = detail === undefined ? '' : ` (${detail})`
  return `${join(paths.directory, file)} is ${state}${why}. ${remedyOf(paths, file)}`
}

/** Describes a file without which the node has started. */
export function describeLoss(paths: DataPaths, { file, state }: Finding): string {
  const { loss, isDerived } = fileKindOf(file) ?? {}
  const problem = `${join(paths.directory, file)} was ${state} at the start, and the node went on without it: ${loss}.`
  const remedy =
    isInEveryBackup(file) && !isDerived
      ? ` To get it back, stop the node and run: ${repairCommand(paths, file)} --backup FILE`
      : ''
  return `${problem} Check the disk. A restart ends this warning.${remedy}`
}

const dataOption = ({ directory }: DataPaths) => `--data ${quoteForShell(directory)}`
const repairCommand = (paths: DataPaths, file: string) =>
  `rookery-node repair ${file} ${dataOption(paths)}`

function remedyOf(paths: DataPaths, file: string): string {
  const { loss, key } = fileKindOf(file) ?? {}
  const run = 'With the node stopped, run:'
  const repair = repairCommand(paths, file)
  const fromBackup = `${repair} --backup FILE`
  if (loss !== undefined) {
    return isInEveryBackup(file)
      ? `${run} ${fromBackup} (without --backup, ${loss}).`
      : `${run} ${repair} (${loss}).`
  }
  if (key === 'node key')
    return `${run} ${fromBackup} (without a backup, the node must be replaced: see docs/when-things-go-wrong.md).`
  const soleEpoch = epochAsSoleMember(paths)
  if (file !== storeName) {
    return soleEpoch !== undefined && file === basename(paths.votingKey(soleEpoch))
      ? `${run} ${fromBackup} (without a backup, leave that option out, and go on with rookery-node recover).`
      : `${run} ${repair} (if the member cannot vote afterwards, go on with rookery-node propose renew).`
  }
  const caution = 'Never put an older copy in its place: the node could give a name away twice.'
  const refill = `rookery-node refill ${dataOption(paths)}`
  if (soleEpoch !== undefined) return `${caution} ${run} ${fromBackup}`
  if (tryReadChain(paths.store) !== undefined) return `${caution} ${run} ${refill}`
  return `${caution} ${run} ${refill} --genesis FILE (the only member of a federation runs: ${fromBackup}).`
}

/** Whether the operator has to act on a finding. */
export function needsRepair({ file }: Finding): boolean {
  return fileKindOf(file)?.isDerived !== true
}

/** Checks the files, and returns a message for each that needs a repair. */
export function describeDamage(paths: DataPaths, options: InspectOptions): string[] {
  return inspectFiles(paths, options)
    .filter(needsRepair)
    .map((one) => describeFinding(paths, one))
}

const explained = new WeakSet<Error>()

/**
 * Adds the damaged files and their remedies to the message of an error that has stopped a node or a command. SQLite's own
 * errors do not even name their database. The search goes only as deep as it must, since a full one can take minutes.
 * @returns The findings.
 */
export function explainWithFindings(
  error: unknown,
  paths: DataPaths,
  passphrase?: Uint8Array,
): Finding[] {
  if (!isFileError(error) || explained.has(error)) return []
  explained.add(error)
  const isOfDatabase = ['StoreFault', 'SqliteError'].includes(error.name)
  try {
    if (!existsSync(paths.store) && !hasEverRun(paths)) return []
    for (const depth of isOfDatabase ? (['pages', 'content'] as const) : (['header'] as const)) {
      const findings = inspectFiles(paths, { depth, passphrase }).filter(needsRepair)
      if (findings.length === 0) continue
      const lines = findings.map((one) => describeFinding(paths, one))
      // A transport advises removing its identity, which would cost a node its address.
      const first = error instanceof CarrierError ? [] : [error.message]
      error.message = [...new Set([...first, ...lines])].join('\n')
      return findings
    }
  } catch (failure) {
    // If the disk cannot even be searched, the first error is the better one to report.
    if (failure instanceof TypeError) throw failure
  }
  return []
}
