/** The `save` command: downloads the files of messages into a folder. */
import { randomBytes } from 'node:crypto'
import { statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { HomeError, inputLimits } from '../../library/helpers.js'
import { renameFile } from '../../platform/system/file-system.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatFileLabel } from '../../tui/text/format-message-parts.js'
import { findMessageWithFile } from '../../tui/text/resolve-file.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { withFileProgress } from './file-progress.js'
import { selectedOrAllConversations } from './inbox.js'
import { normalizePeerName } from './option-hints.js'

export interface SaveOptions {
  readonly as: string | undefined
  readonly group: string | undefined
  /** The positional arguments: the peer's name, unless `group` is given, and then file numbers or names. */
  readonly words: readonly string[]
  /** The target folder, or the path for a single file. If undefined, the working directory. */
  readonly to: string | undefined
  /** Whether to overwrite an existing file. */
  readonly force: boolean
}

type Message = ResultOf<'history'>['messages'][number]

export async function saveAttachedFiles(
  context: CommandContext,
  options: SaveOptions,
): Promise<ExitCode> {
  const { as, group, words } = options
  const name = group === undefined ? words[0] : undefined
  if (group === undefined && name === undefined) {
    throw new UsageError('Missing name. Use: rookery save NAME, or --group GROUP')
  }
  if (name !== undefined) normalizePeerName(name)
  const fileInputs = group === undefined ? words.slice(1) : words
  const target = resolveSaveDestination(context, options, fileInputs.length)
  // The messages are already stored here, so skip the login. That way no home node sees who downloads which file.
  const needs = { as, isOfflineToo: true, isWriting: true, isDownloading: true }
  return withHomeCalls(context, needs, async (calls) => {
    const [conversation] = await selectedOrAllConversations(calls, { name, group })
    const key = conversation?.key ?? ''
    const files: object[] = []
    for (const fileInput of fileInputs.length === 0 ? [undefined] : fileInputs) {
      const message = await findMessageWithFile(
        (before) => readHistoryPage(calls, key, before),
        fileInput,
      )
      files.push({
        path: await downloadAttachmentToPath(context, calls, message, target),
        key: message.key,
      })
    }
    context.print(
      { ok: true, files },
      files.map((file) => ('path' in file ? `${file.path}` : '')),
    )
    return exitCodes.ok
  })
}

interface SaveDestination {
  /** The folder or file path to pass to the `saveFile` request. */
  readonly path: string
  /** Whether a file exists at the path and is to be overwritten. */
  readonly isReplaced: boolean
}

/**
 * Resolves and validates `--to`.
 * @throws HomeError `exists`, UsageError
 */
function resolveSaveDestination(
  { terminal }: CommandContext,
  { to = '.', force }: SaveOptions,
  count: number,
): SaveDestination {
  const path = resolve(terminal.folder, to)
  const found = statSync(path, { throwIfNoEntry: false })
  if (found?.isDirectory()) return { path, isReplaced: false }
  if (count > 1)
    throw new UsageError(`To save several files, give a folder. ${path} is not a folder.`)
  if (found === undefined) return { path: /[/\\]$/.test(to) ? `${path}/` : path, isReplaced: false }
  if (!found.isFile())
    throw new HomeError('exists', `${path} is not a regular file and cannot be overwritten.`)
  if (!force) throw new HomeError('exists', `${path} already exists. To overwrite it, add --force.`)
  return { path, isReplaced: true }
}

async function readHistoryPage({ ask }: HomeCalls, conversation: string, before: number) {
  return (await ask('history', { conversation, before, limit: inputLimits.historyPageMax }))
    .messages
}

/**
 * Downloads the file of a message.
 * @returns The path of the saved file.
 */
async function downloadAttachmentToPath(
  context: CommandContext,
  calls: HomeCalls,
  { key, file }: Message,
  { path, isReplaced }: SaveDestination,
): Promise<string> {
  context.feedback.doing(`Downloading ${file === undefined ? 'the file' : formatFileLabel(file)}`)
  // Download to a temporary file, so that the existing file stays intact until the new one is complete.
  const temporaryPath = join(dirname(path), `.${randomBytes(6).toString('hex')}.part`)
  const done = await withFileProgress(context, calls, 'down', () =>
    calls.ask('saveFile', { key, path: isReplaced ? temporaryPath : path }),
  )
  context.feedback.done()
  if (!isReplaced) return done.path
  renameFile(temporaryPath, path)
  return path
}
