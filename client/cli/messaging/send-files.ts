/** Implements `send --file`. Each file is a message of its own, and the caption goes with the first. */
import { existsSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { ClientError, fileWordsLengthMax } from '../../library/helpers.js'
import { expandedPath } from '../../platform/files/folders.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { expectSendableFile } from '../../rpc/server/files.js'
import type { AnswerOf, ParametersOf } from '../../rpc/server/methods.js'
import type { Running } from '../running.js'
import { untilFilesLeft, withFileProgress } from './file-progress.js'

export type SentFile = AnswerOf<'sendFile'>

/**
 * Checks that each file can be sent.
 * @returns The absolute paths.
 * @throws FileError, UsageError, ClientError `invalid-input`
 */
export function filesToSend(
  { terminal }: Pick<Running, 'terminal'>,
  typed: readonly string[],
  words: readonly string[],
): readonly string[] {
  if (typed.length === 0) return []
  const whole = (path: string) => resolve(terminal.folder, expandedPath(path))
  const paths = typed.map(whole)
  for (const path of paths) expectSendableFile(path)
  // The shell expands `--file *.jpg` to several arguments, and all but the first would be sent as text.
  const [first] = words
  if (first !== undefined && words.every((word) => existsSync(whole(word)))) {
    const sentence = `'${first}' is also a file. To send several files, write --file before each. To send it as text, use stdin.`
    throw new UsageError(sentence)
  }
  return paths
}

/**
 * Checks the length of a caption before any request is made.
 * @throws ClientError `invalid-input`
 */
export function expectWordsBesideFile(text: string): void {
  if (text.length <= fileWordsLengthMax) return
  const sentence = `The caption is too long: ${text.length.toLocaleString('en')} characters, the limit with a file is ${fileWordsLengthMax.toLocaleString('en')}.`
  throw new ClientError('invalid-input', sentence)
}

interface FilesToSend extends Pick<ParametersOf<'sendFile'>, 'wait' | 'keepDetails' | 'original'> {
  readonly paths: readonly string[]
  readonly text: string
  /** The recipient: a name, or the key of a group. */
  readonly to: { readonly name: string } | { readonly group: string }
}

/** Sends the files one after another, and waits for each upload as long as it makes progress. */
export async function sendFiles(
  running: Running,
  calls: HomeCalls,
  { paths, text, to, wait, keepDetails, original }: FilesToSend,
): Promise<readonly SentFile[]> {
  const sent: SentFile[] = []
  for (const path of paths) {
    const words = sent.length === 0 && text !== '' ? { text } : {}
    const said = {
      path,
      ...words,
      ...(wait && { wait }),
      ...(keepDetails && { keepDetails }),
      ...(original && { original }),
    }
    running.feedback.doing(`Sending ${basename(path)}`)
    try {
      const message = await withFileProgress(running, calls, 'up', () =>
        'name' in to
          ? calls.ask('sendFile', { to: to.name, ...said })
          : calls.ask('groups.sendFile', { group: to.group, ...said }),
      )
      sent.push(await followed(running, calls, message))
    } catch (error) {
      if (sent.length > 0)
        running.feedback.show(`Only ${sent.length} of ${paths.length} files were sent.`)
      throw error
    }
  }
  return sent
}

async function followed(running: Running, calls: HomeCalls, sent: SentFile): Promise<SentFile> {
  if (sent.upload?.state !== 'waiting' || sent.state === 'waiting') return sent
  await untilFilesLeft(running, calls)
  return { ...sent, ...(await calls.ask('message', { key: sent.key })) }
}
