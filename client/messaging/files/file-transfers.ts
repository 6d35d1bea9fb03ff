/**
 * All files that are under way for one name. What is to be sent is saved here first and leaves beside the texts, on a lane of
 * its own, which says nothing of who we are; after a restart it goes on where it was.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { contactFileId } from '../../../proto/requests/contact-file-id.js'
import type { Context, FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { backgroundDeadline, deadlineIn, expectGoingOn, pause } from '../../core/waiting.js'
import type { AttachedFile } from '../content/attached-file.js'
import { messageOf } from '../conversations/history.js'
import type { Message, MessengerEvent } from '../events.js'
import { withNodeOf } from '../mail/home-nodes.js'
import type { Messenger, WriteOptions } from '../messenger.js'
import { sentenceOf, textKey } from '../runtime/messenger-parts.js'
import { backoffMs, defaultTimings } from '../runtime/timings.js'
import type { MessageMemory, Upload } from '../store/message-store.js'
import { isForNow } from '../store/transactions.js'
import { roomOwner } from './file-homes.js'
import { expectSize } from './file-size.js'
import { inOrder } from './in-order.js'
import { KeptFiles, orMemoryError } from './kept-files.js'
import { mediaTypeOf } from './media-type.js'
import { PieceTaker } from './piece-taker.js'
import { placesFree, type TakePlace } from './places-free.js'
import { type FileProgress, ProgressTeller, type Told } from './progress.js'
import { countPieces, fileSizeMax, openPiece, pieceBytes, sealPiece } from './sealed-pieces.js'
import { type Ending, isPassing } from './shelf.js'
import { upload } from './upload.js'

export interface FileTransfersParts {
  readonly name: string
  readonly messenger: Pick<Messenger, 'conversation' | 'noteUpload' | 'onEvent'>
  /** The messenger's. */
  readonly memory: MessageMemory
  /** Undefined: nobody can be reached, and what is written waits here. */
  readonly context: Context | undefined
  /** Keys of the home nodes of a name, the best first; of those known here, when nobody can be asked. */
  readonly homesOf: (name: string, ending: Ending) => Promise<readonly Uint8Array[]>
  readonly clock: Clock
  readonly random: RandomBytes
  /** Small pictures of people whom the user has accepted are fetched before anybody asks for them. */
  readonly fetchesPictures: boolean
}

export interface GivenFile
  extends Pick<AttachedFile, 'name' | 'preview' | 'width' | 'height' | 'durationMs'> {
  readonly content: Uint8Array
}

/** Saved here: it leaves as soon as a text is written with these options. */
export interface PreparedFile {
  /** Of the message to be. */
  readonly key: string
  readonly options: Pick<WriteOptions, 'id' | 'file' | 'upload'>
}

export interface FetchOptions {
  readonly signal?: AbortSignal | undefined
  /** So long nothing may come: five minutes when absent. */
  readonly patienceMs?: number | undefined
}

/** All transfers share one stream, so more of them at once would only slow each down. */
const atOnce = 2
const piecesAtOnce = { atOnce: 2, ahead: 8 }
const openingMs = 60_000
/** The text waits for this. */
const choosingMs = 10_000
const patienceMsDefault = 300_000
const repeatFromMs = 2_000
const repeatMaxMs = 120_000
/** Then the file of a text is given up that its nodes have not taken. */
const givenUpMs = 7 * 86_400_000

const smallPictureBytes = 300_000
/** A node that is our home must not see that whoever gets a letter takes a file at once. */
const fetchedFromMs = 3_000
const fetchedWithinMs = 57_000

interface UnderWay {
  readonly message: string
  readonly stopping: AbortController
}

export class FileTransfers {
  readonly #parts: FileTransfersParts
  readonly #kept: KeptFiles
  readonly #progress: ProgressTeller
  readonly #underWay = new Set<UnderWay>()
  /** Keys of messages that are not written yet. */
  readonly #prepared = new Set<string>()
  /** By message. */
  readonly #uploading = new Map<string, Promise<void>>()
  readonly #tasks = new Set<Promise<void>>()
  readonly #closing = new AbortController()
  readonly #upPlaces = placesFree(atOnce)
  readonly #downPlaces = placesFree(atOnce)
  readonly #stopListening: () => void
  #resuming: Promise<void> | undefined

  static async open(parts: FileTransfersParts): Promise<FileTransfers> {
    const memory = orMemoryError(parts.memory)
    return new FileTransfers({ ...parts, memory }, await KeptFiles.open(memory))
  }

  private constructor(parts: FileTransfersParts, kept: KeptFiles) {
    this.#parts = parts
    this.#kept = kept
    this.#progress = new ProgressTeller(parts.clock)
    this.#stopListening = parts.messenger.onEvent((event) => this.#follow(event))
  }

  /** @returns how to stop */
  onProgress(listener: (progress: FileProgress) => void): () => void {
    return this.#progress.listen(listener)
  }

  /** What is under way now, also from before this was opened. */
  async underWay(): Promise<readonly FileProgress[]> {
    await this.#resuming
    return this.#progress.underWay
  }

  /** Resolves when the file of a text of ours is at a node, or was given up, and gives what there is to say of it. */
  async settled(message: string): Promise<Upload | undefined> {
    await this.#uploading.get(message)
    return (await this.#messageOf(message))?.upload
  }

  /**
   * Saves a file until it has left. @param conversation its key; it need not be there yet
   * @throws ClientError `invalid-input` (too large), `memory` (no room here), `refused` (nobody keeps files for the recipient),
   *   `unknown-name`, `no-mailbox`, and those of asking nodes
   */
  async prepare(
    conversation: string,
    { content, ...facts }: GivenFile,
    signal?: AbortSignal,
  ): Promise<PreparedFile> {
    expectSize(content.length)
    const { name, memory, random, clock } = this.#parts
    const { owner, nodes } = await this.#roomOf({ conversation, sender: name }, signal)
    const node = await this.#chooseNode(owner, nodes, signal)
    const [token] = (await memory.get('words', owner))?.words ?? []
    const [messageId, id, key] = [
      random(messageIdBytes),
      contactFileId(random(32), owner, token),
      random(32),
    ]
    const pieces = countPieces(content.length)
    const type = mediaTypeOf(content)
    const file: AttachedFile = { ...facts, id, key, node, pieces, type, size: content.length }
    const message = textKey(conversation, name, messageId)
    this.#prepared.add(message)
    const row = { key: message, pieces, keptAtMs: clock.nowMs(), isLeaving: true }
    await this.#kept.addWhole(row, (number) => sealPiece(file, number, content))
    const options = { id: bytesToHex(messageId), file, upload: { state: 'waiting' } } as const
    return { key: message, options }
  }

  /** Forgets what was prepared, unless its text was written. */
  async discard(message: string): Promise<void> {
    if (this.#prepared.delete(message)) await this.#kept.remove(message)
  }

  /** Removes what is only kept to be shown again. @returns whether there was anything */
  makeRoom(): Promise<boolean> {
    return this.#kept.makeRoom()
  }

  /** Sends what a program before this one has not finished. */
  goOn(): void {
    if (this.#parts.context !== undefined) this.#resuming = this.#task(() => this.#goOn())
  }

  async #goOn(): Promise<void> {
    for (const { key, isLeaving } of this.#kept.list()) {
      if (this.#prepared.has(key) || this.#closing.signal.aborted) continue
      const message = await this.#messageOf(key)
      // Its text was never written, or is deleted.
      if (message?.file === undefined) await this.#kept.remove(key)
      else if (isLeaving || message.upload?.state === 'waiting') this.#begin(message, message.file)
    }
  }

  /** Sends the file of a text of ours again. @throws ClientError `unknown-name`, `refused` (it is not here any more) */
  async retry(key: string): Promise<void> {
    const message = await this.#expectFile(key)
    const row = this.#kept.get(key)
    if (row === undefined || message.direction === 'in') {
      throw new ClientError(
        'refused',
        'This file is no longer on this device. Send it in a new message.',
      )
    }
    await this.#kept.put({ ...row, keptAtMs: this.#parts.clock.nowMs(), isLeaving: true })
    await this.#parts.messenger.noteUpload(key, { state: 'waiting' })
    this.#begin(message, message.file)
  }

  /** Ends what is under way with the file of a message. */
  stop(key: string): void {
    for (const { message, stopping } of this.#underWay) if (message === key) stopping.abort()
  }

  /**
   * What a file holds, as it comes; each piece was checked. What is here is not asked for.
   * @throws ClientError `unknown-name` (no such file), `timeout`, `misbehaviour` (nodes give something else), `refused`,
   *   `unreachable`, `aborted`
   */
  async *contentOf(
    key: string,
    { signal, patienceMs = patienceMsDefault }: FetchOptions = {},
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
    const message = await this.#expectFile(key)
    const { file } = message
    expectReadable(file)
    const stopping = new AbortController()
    const ended = AbortSignal.any([
      stopping.signal,
      this.#closing.signal,
      ...(signal === undefined ? [] : [signal]),
    ])
    const underWay: UnderWay = { message: key, stopping }
    this.#underWay.add(underWay)
    const told = this.#progress.of(message, file, 'down')
    const taker = new PieceTaker({
      clock: this.#parts.clock,
      signal: ended,
      file,
      patienceMs,
      open: () => this.#openFresh(this.#downPlaces, ended),
      others: () => this.#otherNodesOf(message, ended),
      onWaiting: () => told.waiting(),
    })
    let isAsking = false
    const take = async (number: number) => {
      const here = await this.#kept.piece(key, number)
      const known = here && openPiece(file, number, here)
      if (known !== undefined) return known
      if (!isAsking) {
        isAsking = true
        told.waiting()
        // Whoever wants only what is here stops at this word.
        expectGoingOn(ended)
        await this.#keep(key, file)
      }
      const { sealed, content } = await taker.take(number)
      await this.#kept.addPiece(key, number, sealed).catch(expectNoRoom)
      return content
    }
    let outcome: FileProgress['state'] = 'stopped'
    let reason: string | undefined
    try {
      let doneBytes = 0
      for await (const content of inOrder(file.pieces, piecesAtOnce, take)) {
        doneBytes += content.length
        if (isAsking) told.going(doneBytes)
        yield new Uint8Array(content)
      }
      outcome = 'done'
    } catch (error) {
      if (!ended.aborted) {
        outcome = 'failed'
        reason = sentenceOf(error)
      }
      throw error
    } finally {
      stopping.abort()
      this.#underWay.delete(underWay)
      taker.close()
      if (isAsking) told.end(outcome, reason)
    }
  }

  /** What has not left goes on another time. */
  async close(): Promise<void> {
    this.#stopListening()
    this.#closing.abort()
    await Promise.all(this.#tasks)
  }

  #follow(event: MessengerEvent): void {
    if (event.kind === 'message') {
      const { message } = event
      this.#prepared.delete(message.key)
      if (message.file === undefined) return
      if (this.#kept.get(message.key)?.isLeaving) this.#begin(message, message.file)
      else if (this.#parts.fetchesPictures) this.#fetchLater(message, message.file)
    }
    if (event.kind === 'message-changed' && event.message.note === 'deleted') {
      this.#forget(event.message.key)
    }
    if (event.kind === 'conversation-deleted' || event.kind === 'message-removed') {
      this.#task(() => this.#forgetOf(event.conversation))
    }
  }

  #forget(key: string): void {
    this.stop(key)
    if (this.#kept.get(key) !== undefined) this.#task(() => this.#kept.remove(key))
  }

  /** Only those whose texts are gone: some may have come since, or be hidden for a while. */
  async #forgetOf(conversation: string): Promise<void> {
    const begin = `${conversation}/`
    const underWay = [...this.#underWay].map(({ message }) => message)
    const keys = new Set([...this.#kept.list().map(({ key }) => key), ...underWay])
    for (const key of keys) {
      const isGone = key.startsWith(begin) && !this.#prepared.has(key)
      if (isGone && (await this.#messageOf(key)) === undefined) this.#forget(key)
    }
  }

  /** Unless it is of somebody whom the user has not accepted, or does not trust now. */
  #fetchLater(message: Message, { type, size }: AttachedFile): void {
    const { clock, random, messenger, context } = this.#parts
    const isWanted = type.startsWith('image/') && size <= smallPictureBytes
    const { standing } = messenger.conversation(message.conversation) ?? {}
    if (!isWanted || message.isDoubtful || standing !== 'open' || context === undefined) return
    const [drawn = 0] = random(1)
    const delayMs = fetchedFromMs + (fetchedWithinMs * drawn) / 255
    this.#task(async () => {
      await pause(delayMs, { clock, signal: this.#closing.signal })
      for await (const _ of this.contentOf(message.key)) {
        // It is kept, and shown when somebody looks.
      }
    })
  }

  #begin(message: Message, file: AttachedFile): void {
    const { context } = this.#parts
    const { key } = message
    if (context === undefined || this.#uploading.has(key)) return
    const underWay: UnderWay = { message: key, stopping: new AbortController() }
    this.#underWay.add(underWay)
    const sending = this.#task(async () => {
      try {
        await this.#send(message, file, underWay.stopping.signal)
      } finally {
        this.#uploading.delete(key)
        this.#underWay.delete(underWay)
      }
    })
    this.#uploading.set(key, sending)
  }

  async #send(message: Message, file: AttachedFile, stopped: AbortSignal): Promise<void> {
    const { key } = message
    const told = this.#progress.of(message, file, 'up')
    told.waiting()
    let failure: unknown
    try {
      const ended = AbortSignal.any([stopped, this.#closing.signal])
      await this.#sendUntilThere(message, file, ended, told)
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      failure = error
    }
    if (this.#closing.signal.aborted) return told.end('stopped')
    const upload: Upload | undefined =
      failure === undefined ? undefined : { state: 'failed', reason: sentenceOf(failure) }
    const outcome = stopped.aborted ? 'stopped' : 'failed'
    try {
      await this.#saveOutcome(key, upload)
    } finally {
      told.end(upload === undefined ? 'done' : outcome, upload?.reason)
    }
  }

  /** Retries while the disk is full. Otherwise the message would say for good that its file is waiting. */
  async #saveOutcome(key: string, upload: Upload | undefined): Promise<void> {
    const { clock, messenger } = this.#parts
    for (;;) {
      try {
        const row = this.#kept.get(key)
        if (row !== undefined) await this.#kept.put({ ...row, isLeaving: false })
        return await messenger.noteUpload(key, upload)
      } catch (error) {
        if (!isForNow(error)) throw error
      }
      await pause(defaultTimings.noRoomMs, { clock, signal: this.#closing.signal })
    }
  }

  async #sendUntilThere(
    message: Message,
    file: AttachedFile,
    signal: AbortSignal,
    told: Told,
  ): Promise<void> {
    const { clock, random } = this.#parts
    for (let attempt = 1, most = 0; ; attempt++) {
      let client: FreshClient | undefined
      try {
        client = await this.#openFresh(this.#upPlaces, signal)
        const { owner: name, nodes } = await this.#roomOf(message, signal)
        await upload(client, {
          clock,
          signal,
          name,
          fileId: file.id,
          pieces: file.pieces,
          nodes: distinct([file.node, ...nodes]),
          piece: (number) => this.#expectPiece(message.key, number),
          onPieces(count) {
            if (count > most) attempt = 0
            most = Math.max(most, count)
            told.going(Math.min(file.size, count * pieceBytes))
          },
        })
        return
      } catch (error) {
        const { keptAtMs = 0 } = this.#kept.get(message.key) ?? {}
        if (!isPassing(error) || clock.nowMs() - keptAtMs > givenUpMs) throw error
        told.waiting(error.message)
      } finally {
        client?.close().catch(() => {})
      }
      const delayMs = backoffMs(attempt, repeatFromMs, repeatMaxMs, random)
      await pause(delayMs, { clock, signal })
    }
  }

  async #expectPiece(key: string, number: number): Promise<Uint8Array> {
    const piece = await this.#kept.piece(key, number)
    if (piece !== undefined) return piece
    throw new ClientError('refused', 'This file is no longer available.')
  }

  /** Returns the name at whose home nodes a message's file waits, and those nodes. */
  async #roomOf(
    message: Pick<Message, 'conversation' | 'sender'>,
    signal: AbortSignal | undefined,
  ): Promise<{ readonly owner: string; readonly nodes: readonly Uint8Array[] }> {
    const { messenger, name, clock, homesOf } = this.#parts
    const roomAt = async (owner: string) => ({
      owner,
      nodes: await homesOf(owner, { clock, signal }),
    })
    try {
      return await roomAt(roomOwner(message, messenger.conversation(message.conversation), name))
    } catch (error) {
      if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
      // A group's creator stays a member for a while after she has retired her name.
      return roomAt(roomOwner(message, undefined, name))
    }
  }

  /** Returns the nodes that may also have a message's file. A retired name has none. */
  async #otherNodesOf(message: Message, signal: AbortSignal): Promise<readonly Uint8Array[]> {
    try {
      return (await this.#roomOf(message, signal)).nodes
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') return []
      throw error
    }
  }

  /** The first home node that keeps files, or else one that may. The text names it. */
  async #chooseNode(
    owner: string,
    nodes: readonly Uint8Array[],
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array> {
    const { context, clock } = this.#parts
    const deadline = backgroundDeadline(clock, choosingMs, signal)
    let silent: Uint8Array | undefined
    for (const node of nodes) {
      if (context === undefined) return node
      try {
        // As the letter goes: whoever takes that sees nothing new.
        const { hasShelf } = await context.apart(owner, deadline, (about) =>
          withNodeOf(about, node, deadline, nodes.length, async (one) => one),
        )
        if (hasShelf) return node
      } catch (error) {
        if (!isPassing(error)) throw error
        silent ??= node
      }
    }
    if (silent !== undefined) return silent
    if (nodes.length === 0) {
      throw new ClientError('no-mailbox', `'${owner}' has no home node and cannot receive files.`)
    }
    throw new ClientError('refused', `The home nodes of '${owner}' do not support files yet.`)
  }

  /** @param places how many there may be. Closing it gives the place back. */
  async #openFresh(places: TakePlace, signal: AbortSignal): Promise<FreshClient> {
    const { context, clock } = this.#parts
    if (context === undefined) {
      throw new ClientError('refused', 'You are offline, and this file is not downloaded yet.')
    }
    const giveBack = await places(signal)
    try {
      const { federation, close } = await context.openFresh(deadlineIn(clock, openingMs, signal))
      return {
        federation,
        async close() {
          giveBack()
          await close()
        },
      }
    } catch (error) {
      giveBack()
      throw error
    }
  }

  /** Where the disk is full it is only shown. */
  async #keep(key: string, { pieces }: AttachedFile): Promise<void> {
    if (this.#kept.get(key) !== undefined) return
    const row = { key, pieces, keptAtMs: this.#parts.clock.nowMs(), isLeaving: false }
    await this.#kept.put(row).catch(expectNoRoom)
  }

  async #messageOf(key: string): Promise<Message | undefined> {
    const row = await this.#parts.memory.get('history', key)
    return row && messageOf(row)
  }

  async #expectFile(key: string): Promise<Message & { readonly file: AttachedFile }> {
    const message = await this.#messageOf(key)
    if (message?.file !== undefined) return { ...message, file: message.file }
    throw new ClientError('unknown-name', 'File not found.')
  }

  #task(work: () => Promise<void>): Promise<void> {
    const task = work()
      .catch((error: unknown) => {
        if (!(error instanceof ClientError)) throw error
      })
      .finally(() => this.#tasks.delete(task))
    this.#tasks.add(task)
    return task
  }
}

/** What others say of a file may be anything. @throws ClientError `refused` */
function expectReadable({ size, pieces }: AttachedFile): void {
  if (size >= 0 && size <= fileSizeMax && pieces === countPieces(size)) return
  throw new ClientError(
    'refused',
    'This file was sent with a newer version of Rookery. Update Rookery to open it.',
  )
}

function expectNoRoom(error: unknown): void {
  if (!(error instanceof ClientError) || error.code !== 'memory') throw error
}

function distinct(nodes: readonly Uint8Array[]): readonly Uint8Array[] {
  return [...new Map(nodes.map((node) => [bytesToHex(node), node])).values()]
}
