/** Implements the Rookery's methods for sending and downloading files. rookery.ts documents them. */
import { normalName } from '../../core/names/lookup.js'
import { systemClock } from '../../core/ports.js'
import { within } from '../../core/waiting.js'
import type { FileTransfers, PreparedFile } from '../../messaging/files/file-transfers.js'
import type { ActiveName } from '../messenger/active-name.js'
import type { FileContent, Groups, Rookery, SendFileOptions, SentMessage } from '../rookery.js'
import { readGiven } from './given-file.js'
import type { TextSender } from './text-sender.js'

/** The default time that `sendFile` waits for the upload. Ten megabytes take some minutes. */
const timeoutMsDefault = 600_000

type FileCalls = Pick<
  Rookery,
  'sendFile' | 'fileOf' | 'retryFile' | 'stopFile' | 'filesUnderWay'
> & {
  readonly sendGroupFile: Groups['sendFile']
}

export function fileCallsOf(activeName: ActiveName, sender: TextSender): FileCalls {
  const transfers = async (): Promise<FileTransfers> => {
    activeName.expectOpen()
    return (await activeName.messaging()).files
  }

  async function send(
    conversation: string,
    file: FileContent,
    options: SendFileOptions,
    write: (prepared: PreparedFile) => Promise<SentMessage>,
  ): Promise<SentMessage> {
    const { width, height, durationMs, signal, keepDetails = false } = options
    const { content: whole, name } = await readGiven(file)
    // Imported lazily, so that a web page downloads this code only when the user first sends a file.
    const { withoutDetails } = await import(
      '../../messaging/files/picture-details/without-details.js'
    )
    const plain = (picture: Uint8Array) => (keepDetails ? picture : withoutDetails(picture))
    const content = plain(whole)
    const preview = options.preview && plain(options.preview)
    const files = await transfers()
    const given = {
      content,
      name: options.name ?? name,
      ...(preview && { preview }),
      ...(width !== undefined && { width }),
      ...(height !== undefined && { height }),
      ...(durationMs !== undefined && { durationMs }),
    }
    const prepared = await files.prepare(conversation, given, signal)
    let sent: SentMessage
    try {
      sent = await write(prepared)
    } finally {
      await files.discard(prepared.key)
    }
    return options.wait === 'written' ? sent : followFile(files, sent, options)
  }

  async function followFile(
    files: FileTransfers,
    sent: SentMessage,
    { timeoutMs = timeoutMsDefault, signal }: SendFileOptions,
  ): Promise<SentMessage> {
    const ended =
      signal === undefined ? activeName.signal : AbortSignal.any([signal, activeName.signal])
    // The upload continues even if the caller stops waiting for it.
    const isOver = files.settled(sent.key).then((upload) => ({ upload }))
    const settled = await within(isOver, timeoutMs, { clock: systemClock, signal: ended }).catch(
      (error: unknown) => {
        if (!ended.aborted) throw error
      },
    )
    if (!settled) return sent
    const { upload: _, ...others } = sent
    return settled.upload === undefined ? others : { ...others, upload: settled.upload }
  }

  return {
    async sendFile(to, file, options = {}) {
      const name = normalName(to)
      const { text = '' } = options
      return send(`@${name}`, file, options, (prepared) =>
        sender.send(name, text, textOptions(options), prepared.options),
      )
    },
    async sendGroupFile(key, file, options = {}) {
      activeName.expectOpen()
      const group = (await activeName.messenger()).currentGroup(key)
      return send(group, file, options, (prepared) =>
        sender.sendGroup(group, options.text ?? '', textOptions(options), prepared.options),
      )
    },
    async *fileOf(key, { timeoutMs, signal } = {}) {
      activeName.expectOpen()
      yield* (await activeName.reading()).files.contentOf(key, { signal, patienceMs: timeoutMs })
    },
    retryFile: async (key) => (await transfers()).retry(key),
    stopFile: async (key) => (await transfers()).stop(key),
    filesUnderWay: async () => (await transfers()).underWay(),
  }
}

function textOptions({ wait, replyTo, timeoutMs, signal }: SendFileOptions) {
  return {
    ...(wait && { wait }),
    ...(replyTo !== undefined && { replyTo }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...(signal && { signal }),
  }
}
