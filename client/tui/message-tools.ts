/** The chat's slash commands for messages: send, save and show files, react, edit, delete and vote. */
import { readFile } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { historyPageMax } from '../library/helpers.js'
import type { FileProgress } from '../library/index.js'
import { withTemporaryFile } from '../platform/files/piped-file.js'
import { failureOf, UsageError } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { AnswerOf } from '../rpc/server/methods.js'
import { chatVoting } from './chat-vote.js'
import type { Typed } from './terminal/typed.js'
import type { About, Wish } from './terminal/view.js'
import { typedEmoji } from './text/emoji-words.js'
import { fileMeant, type Newest } from './text/files-meant.js'
import { fileWords, pollWords, progressWords } from './text/message-words.js'
import { typedPath } from './text/typed-path.js'

export const toolsHelp = `/file PATH  send a file, with an optional caption
/save  save the newest file, /show  show the newest picture, /vote  the newest secret vote
/react 👍 or +1, /edit, /delete  for the newest message; /versions  show its edit history
Alt-Up and Alt-Down  select another message, Esc cancels`

type Message = AnswerOf<'message'>

export type Command = Extract<Typed, { kind: 'command' }>

/** The chat view in which the commands run. */
export interface ToolUser {
  /** Returns the loaded messages, oldest first. */
  readonly messages: () => readonly Message[]
  /**
   * Shows a local notice.
   * @param quoted The key of a message that the notice quotes. The notice is removed together with that message.
   */
  notice(sentence: string, quoted?: string): void
  /** Returns a signal that fires when the message is deleted or expires. */
  whenGone(key: string): AbortSignal
  warn(sentence: string): void
  /** Called when the file transfer of this message has made progress. */
  onProgress(key: string): void
}

export interface MessageTools {
  /** Handles a progress event of a file transfer. */
  hear(progress: Omit<FileProgress, 'kind'>): void
  /**
   * Runs a slash command.
   * @returns Undefined if it is not one of these commands.
   * @throws Any error of the command
   */
  run(command: Command, about: About): Promise<Wish> | undefined
  /** Edits one of the user's own messages. */
  edit(key: string, text: string): Promise<void>
  /**
   * Retries the failed uploads.
   * @returns Their number.
   */
  retryFiles(): Promise<number>
  /** Returns the progress of a message's file transfer, or undefined if none is running. */
  progressOf(key: string): string | undefined
  /** Cancels the running downloads. */
  close(): Promise<void>
}

/** Returns the commands that apply to a message, which the screen shows while it is selected. */
export function actionsOf(
  { direction, file }: Pick<Message, 'direction' | 'file'>,
  { isAdmin = false } = {},
): string {
  const ofFile = file === undefined ? [] : ['/save']
  const ofPicture = file?.type.startsWith('image/') ? ['/show'] : []
  const ofOthers = isAdmin ? ['/delete'] : []
  const changes = direction === 'out' ? ['/edit', '/delete'] : ofOthers
  return ['/react 👍', ...ofPicture, ...ofFile, ...changes].join('  ')
}

interface Place {
  /** The key of the conversation. */
  readonly conversation: string
  /** The working directory: the base for relative paths, and the folder that files are saved to. */
  readonly folder: string
}

/** The longest time that `/show` waits for a picture. After that, the download continues in the background. */
const showingMsMax = 5_000

export function messageTools(
  { ask, name }: HomeCalls,
  { conversation, folder }: Place,
  user: ToolUser,
): MessageTools {
  const closing = new AbortController()
  const { signal } = closing
  /** The running downloads, by message key. */
  const fetching = new Map<string, Promise<void>>()
  const progress = new Map<string, string>()

  /** Runs a download in the background, and shows its outcome as a notice. */
  function behind(key: string, work: () => Promise<string>): void {
    const task = work()
      .catch((error: unknown) => {
        const failure = failureOf(error)
        if (failure === undefined) throw error
        if (!signal.aborted) user.warn(failure.message)
      })
      .then((sentence) => {
        if (sentence !== undefined) user.notice(sentence)
      })
      .finally(() => fetching.delete(key))
    fetching.set(key, task)
  }

  async function send(typed: string): Promise<Wish> {
    if (typed === '') throw new UsageError('Missing file. Use: /file tea.jpg')
    const { path, text } = typedPath(typed, folder)
    // Do not wait for the upload: it continues in the background after the message is saved.
    const said = { path, text, wait: 'written' } as const
    const isPair = conversation.startsWith('@')
    if (isPair) await ask('sendFile', { to: conversation.slice(1), ...said })
    else await ask('groups.sendFile', { group: conversation, ...said })
    return 'stay'
  }

  /**
   * Finds the message with the file that a command refers to.
   * @param input The file's number or name. If empty, the selected message, or else the newest received file.
   */
  async function withFile(asked: string, { chosen }: About, newest: Newest = {}): Promise<Message> {
    if (asked === '' && chosen !== undefined) {
      const message = await ask('message', { key: chosen })
      if (message.file !== undefined) return message
      throw new UsageError('This message has no file.')
    }
    const read = async (before: number) =>
      (await ask('history', { conversation, before, limit: historyPageMax })).messages
    return fileMeant(read, asked === '' ? undefined : asked, { ...newest, isOwnToo: true })
  }

  async function save({ key }: Message): Promise<Wish> {
    behind(key, async () => {
      const { path } = await ask('saveFile', { key, path: folder })
      return `Saved as ${path}`
    })
    return 'stay'
  }

  function contentOf({ key }: Message): Promise<Uint8Array> {
    return withTemporaryFile(async (path) => readFile((await ask('saveFile', { key, path })).path))
  }

  async function show(message: Message): Promise<Wish> {
    const { file, key } = message
    if (!file?.type.startsWith('image/')) {
      throw new UsageError('This file is not a picture. Save it with /save.')
    }
    const gone = user.whenGone(key)
    const content = contentOf(message)
    const picture = await Promise.race([
      content,
      pause(showingMsMax, undefined, { signal, ref: false }),
    ])
    if (picture !== undefined) return { picture, gone }
    behind(key, async () => {
      await content
      return `The ${fileWords(file)} is downloaded. To see it, type /show`
    })
    return 'stay'
  }

  /** Returns the selected message, or else the newest one that satisfies `fits`. */
  function textMeant(
    { chosen }: About,
    fits: (message: Message) => boolean,
    none = 'There is no message yet.',
  ): Message {
    const texts = user.messages().filter(({ kind }) => kind === 'text')
    const meant =
      chosen === undefined ? texts.findLast(fits) : texts.find(({ key }) => key === chosen)
    if (meant !== undefined) return meant
    throw new UsageError(none)
  }
  const isOwn = ({ direction }: Message) => direction === 'out'

  async function react(typed: string, about: About): Promise<Wish> {
    const { key, reactions = [] } = textMeant(about, (message) => !isOwn(message))
    if (typed === '' && !reactions.some((one) => one.name === name)) {
      throw new UsageError('Missing emoji. Use: /react 👍, or /react +1')
    }
    await ask('react', { key, emoji: typedEmoji(typed) })
    return 'stay'
  }

  async function edit(typed: string, about: About): Promise<Wish> {
    const { key, text } = textMeant(about, isOwn)
    if (typed === '') return { edit: key, text }
    await ask('edit', { key, text: typed })
    return 'stay'
  }

  async function versions(about: About): Promise<Wish> {
    const { key, edited } = textMeant(
      about,
      (one) => one.edited !== undefined,
      'No message here was edited.',
    )
    if (edited === undefined) throw new UsageError('This message was not edited.')
    const texts = edited.earlier.map(({ text }, i) => `${i + 1}. ${text}`)
    const none = 'Earlier versions are not on this device.'
    user.notice(texts.length === 0 ? none : ['Earlier versions:', ...texts].join('\n'), key)
    return 'stay'
  }

  const voting = chatVoting(ask)
  async function vote(typed: string, about: About): Promise<Wish> {
    const isVote = (message: Message) => pollWords(message) !== undefined
    const { key, text } = textMeant(about, isVote, 'There is no secret vote in this chat.')
    user.notice(await voting(text, typed), key)
    return 'stay'
  }

  async function remove(about: About): Promise<Wish> {
    const { key } = textMeant(about, isOwn)
    if (about.chosen === undefined) {
      const sentence =
        'This deletes the selected message for everybody. To confirm, type /delete again. Others may have read it already, and older versions of Rookery still show it.'
      user.notice(sentence)
      return { choose: key }
    }
    await ask('deleteForAll', { key })
    return 'stay'
  }

  return {
    hear(file) {
      if (file.conversation !== conversation) return
      const isMoving = file.state === 'going' || file.state === 'waiting'
      if (isMoving) progress.set(file.message, progressWords([file]))
      else progress.delete(file.message)
      user.onProgress(file.message)
    },
    run({ word, rest }, about) {
      switch (word) {
        case '/file':
        case '/attach':
          return send(rest)
        case '/save':
          return withFile(rest, about).then(save)
        case '/show':
        case '/open':
          return withFile(rest, about, { isPicture: true }).then(show)
        case '/react':
          return react(rest, about)
        case '/edit':
          return edit(rest, about)
        case '/vote':
          return vote(rest, about)
        case '/versions':
          return versions(about)
        case '/delete':
          return remove(about)
        default:
          return undefined
      }
    },
    async edit(key, text) {
      await ask('edit', { key, text })
    },
    async retryFiles() {
      const failed = user.messages().filter(({ upload }) => upload?.state === 'failed')
      for (const { key } of failed) await ask('retryFile', { key })
      return failed.length
    },
    progressOf: (key) => progress.get(key),
    async close() {
      closing.abort()
      for (const key of fetching.keys()) await ask('stopFile', { key })
      await Promise.all(fetching.values())
    },
  }
}
