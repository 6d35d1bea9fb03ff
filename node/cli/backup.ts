/** The `backup` and `restore` commands. A backup works whether or not the node is running. */
import { existsSync } from 'node:fs'
import { readFileOrStdin, writeFileOrStdout } from '../../client/platform/files/piped-file.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { BackupError, WrongPassphraseError } from '../backup/backup-file.js'
import type { BackupMetadata } from '../backup/content.js'
import { createBackupFile } from '../backup/make-backup.js'
import { restoreBackup } from '../backup/restore-backup.js'
import { withBackupRecord } from '../damage/records.js'
import { dataPaths } from '../keys/data-directory.js'
import { usableSocketPath } from '../operator/protocol.js'
import { requireInitialisedDataPaths } from './node-directory.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'
import { readExistingPassphrase, readPassphraseCandidates } from './passphrases.js'
import { reportWrittenFile } from './report-written-file.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

/**
 * Writes a backup of the node.
 * @param file The file to write, or `-` for stdout.
 */
export async function runBackupCommand(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const attempt = { paths, nowMs: Date.now(), signal: abortOnStopSignal(terminal) }
  const { made, isUnderPassphrase } = await withBackupRecord(attempt, async () => {
    const passphrase = readExistingPassphrase(cliOptions)
    const replace = cliOptions.flag('force')
    if (file !== '-' && existsSync(file) && !replace) {
      throw new UsageError(`${file} already exists. To overwrite it, add --force.`)
    }
    const made = await writeFileOrStdout(file, (path) =>
      createBackupFile({
        ...attempt,
        file: path,
        passphrase,
        replace,
        onProgress: terminal.notice,
      }),
    )
    return { made, isUnderPassphrase: passphrase !== undefined }
  })
  reportWrittenFile(terminal, file, {
    json,
    facts: { ...toPrintableMetadata(made), bytes: made.bytes, isUnderPassphrase },
    sentence: (destination) =>
      `${countWithNoun(made.names, 'name')} up to epoch ${made.epoch}, mailboxes and keys, in ${destination}`,
  })
  if (!isUnderPassphrase) {
    terminal.notice(
      "This node has no passphrase, so the backup is not encrypted. Anybody who can read it gets the node's keys.",
    )
  }
  return exitCodes.done
}

/**
 * Restores a data directory from a backup.
 * @param file The file to read, or `-` for stdin.
 */
export async function runRestoreCommand(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const directory = dataDirectoryOf(cliOptions)
  usableSocketPath(dataPaths(directory).operatorSocket)
  const passphrases = readPassphraseCandidates(cliOptions)
  const metadata = await readFileOrStdin(file, (path) =>
    withAnyPassphrase(passphrases, (passphrase) =>
      restoreBackup({
        file: path,
        directory,
        passphrase,
        onlyMember: cliOptions.flag('only-member'),
        withoutVote: cliOptions.flag('without-vote'),
        skipDamaged: cliOptions.flag('skip-damaged'),
        onProgress: terminal.notice,
        signal: abortOnStopSignal(terminal),
      }),
    ),
  )
  const { names, epoch, madeAtMs, isOnlyMember } = metadata
  const hasVote = existsSync(dataPaths(directory).votingKey(epoch))
  const voteNotices = isOnlyMember ? [hasVote ? keptVoteNotice : withoutVoteNotice] : []
  if (json) {
    terminal.data(JSON.stringify({ dataDirectory: directory, ...toPrintableMetadata(metadata) }))
    for (const notice of voteNotices) terminal.notice(notice)
  } else {
    const sentences = [
      `${countWithNoun(names, 'name')} up to epoch ${epoch}, as of ${new Date(madeAtMs).toISOString()}, in ${directory}.`,
      ...voteNotices,
      'Never run it at the same time as the original node. Start it: rookery-node start',
    ]
    terminal.notice(sentences.join(' '))
  }
  if (!isOnlyMember) {
    terminal.notice(
      'It gets missing data from the other nodes. A restored member cannot vote at first: rookery-node status shows what to do.',
    )
  }
  return exitCodes.done
}

const keptVoteNotice =
  'If the original node has run since then, this one would give the newer names away again: restore with --without-vote instead.'

export const withoutVoteNotice =
  'This member has given up its voting key, so names cannot change until you use rookery-node recover: see docs/when-things-go-wrong.md.'

/** Reads a backup with each candidate passphrase in turn, until one fits. */
export async function withAnyPassphrase<Result>(
  [passphrase, ...others]: readonly Uint8Array[],
  read: (passphrase: Uint8Array | undefined) => Promise<Result>,
): Promise<Result> {
  try {
    return await read(passphrase)
  } catch (error) {
    if (!(error instanceof WrongPassphraseError) || others.length === 0) throw error
    return withAnyPassphrase(others, read)
  }
}

function toPrintableMetadata({ files: _, madeAtMs, ...metadata }: BackupMetadata) {
  return { ...metadata, madeAt: new Date(madeAtMs).toISOString() }
}

/** Returns a signal that aborts on the first stop signal to the process, so that partial files are cleaned up. */
export function abortOnStopSignal(terminal: Terminal): AbortSignal {
  const interrupted = new AbortController()
  terminal.stopRequested().then(() => {
    interrupted.abort(new BackupError('Interrupted; nothing was changed.'))
  })
  return interrupted.signal
}
