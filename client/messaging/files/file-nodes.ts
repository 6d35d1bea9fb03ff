import { bytesToHex } from '../../../proto/basics/bytes.js'
import { suspendedRefusalCode } from '../../../proto/orders/refusal.js'
import type { Context, DedicatedLane } from '../../core/context.js'
import { backgroundDeadline, deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { isRefusedFor } from '../../core/requests/failures.js'
import type { Conversation, Message } from '../events.js'
import { withNodeByKey } from '../mail/home-nodes.js'
import type { Messenger } from '../messenger.js'
import type { MessageStore } from '../store/message-store.js'
import { chooseNodeTimeoutMs, openLaneTimeoutMs, transfersMax } from './limits.js'
import { quotaOwnerOf } from './quota-owner.js'
import { type Cancellation, isTransientError } from './remote-blob-store.js'
import { createSemaphore } from './semaphore.js'

export interface FileTransfersDeps {
  readonly name: string
  readonly messenger: Pick<Messenger, 'conversation' | 'noteUpload' | 'onEvent'>
  /** The same store that the messenger uses. */
  readonly memory: MessageStore
  /** The network context. Undefined while offline: outgoing files then stay queued on this device. */
  readonly context: Context | undefined
  /**
   * Returns the keys of a name's home nodes, in order of preference. While offline, it answers from the locally known
   * registration.
   */
  readonly homesOf: (name: string, ending: Cancellation) => Promise<readonly Uint8Array[]>
  readonly clock: Clock
  readonly random: RandomBytes
  /** Whether small pictures from accepted contacts are downloaded before the user opens them. */
  readonly fetchesPictures: boolean | ((conversation: Conversation) => boolean)
  /** Is called for each failed attempt of an upload and for each failed download, for the problem report. */
  readonly onProblem?: (during: 'upload' | 'download', error: unknown) => void
}

type FileMessage = Pick<Message, 'conversation' | 'sender'>

export interface FileLocation {
  /** The name whose quota the file uses. */
  readonly owner: string
  readonly nodes: readonly Uint8Array[]
}

export class FileNodes {
  readonly #deps: FileTransfersDeps
  readonly #semaphores = { up: createSemaphore(transfersMax), down: createSemaphore(transfersMax) }

  constructor(deps: FileTransfersDeps) {
    this.#deps = deps
  }

  /** Returns the name whose quota a message's file uses, and the home nodes of that name. */
  async quotaOwnerAndHomeNodes(
    message: FileMessage,
    signal: AbortSignal | undefined,
  ): Promise<FileLocation> {
    const { clock, homesOf, context } = this.#deps
    const [usual, substitute] = this.#possibleOwnersOf(message)
    if (usual !== substitute) {
      // A group's creator stays a member while suspended, and for a while after retiring the name.
      const nodes = await this.#homesUnlessRetired(usual, signal)
      if (nodes && !context?.suspensions.of(usual)) return { owner: usual, nodes }
    }
    return { owner: substitute, nodes: await homesOf(substitute, { clock, signal }) }
  }

  /**
   * Returns another location for an upload that has failed because the group's creator is suspended. A node's refusal
   * proves nothing, so the name is looked up.
   * @throws `error` if it has another cause, and the errors of `lookup`
   */
  async locationAfterFailure(
    message: FileMessage,
    owner: string,
    error: unknown,
    signal: AbortSignal,
  ): Promise<FileLocation> {
    const { clock, context } = this.#deps
    const [, substitute] = this.#possibleOwnersOf(message)
    if (!context || owner === substitute || !isRefusedFor(error, suspendedRefusalCode)) throw error
    const deadline = backgroundDeadline(clock, chooseNodeTimeoutMs, signal)
    await context.about(owner, deadline, (about) => lookup(about, owner, deadline))
    if (!context.suspensions.of(owner)) throw error
    return this.quotaOwnerAndHomeNodes(message, signal)
  }

  /**
   * Returns the nodes that may also have a message's file. In a group, these are the home nodes of both the creator and
   * the sender, because members learn of a suspension or a lift at different times.
   */
  async fallbackNodesForFile(
    message: FileMessage,
    signal: AbortSignal,
  ): Promise<readonly Uint8Array[]> {
    const nodes: Uint8Array[] = []
    for (const owner of new Set(this.#possibleOwnersOf(message)))
      nodes.push(...((await this.#homesUnlessRetired(owner, signal)) ?? []))
    return distinctNodeKeys(nodes)
  }

  /** Returns the usual quota owner, and the one for a group without its creator. They may be the same. */
  #possibleOwnersOf(message: FileMessage): [string, string] {
    const { messenger, name } = this.#deps
    const group = messenger.conversation(message.conversation)
    return [quotaOwnerOf(message, group, name), quotaOwnerOf(message, undefined, name)]
  }

  async #homesUnlessRetired(owner: string, signal: AbortSignal | undefined) {
    const { clock, homesOf } = this.#deps
    try {
      return await homesOf(owner, { clock, signal })
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') return undefined
      throw error
    }
  }

  /**
   * Returns the first home node that stores files, or else one that did not answer and so might. The message will name
   * this node.
   */
  async chooseUploadNode(
    owner: string,
    nodes: readonly Uint8Array[],
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array> {
    const { context, clock } = this.#deps
    const deadline = backgroundDeadline(clock, chooseNodeTimeoutMs, signal)
    let silent: Uint8Array | undefined
    for (const node of nodes) {
      if (context === undefined) return node
      try {
        // This uses the same lane as the envelope to that name, so the node learns nothing new from the request.
        const { hasBlobStore } = await context.apart(owner, deadline, (about) =>
          withNodeByKey(about, node, deadline, nodes.length, async (one) => one),
        )
        if (hasBlobStore) return node
      } catch (error) {
        if (!isTransientError(error)) throw error
        silent ??= node
      }
    }
    if (silent !== undefined) return silent
    if (nodes.length === 0) {
      throw new ClientError('no-mailbox', `'${owner}' has no home node and cannot receive files.`)
    }
    throw new ClientError('refused', { code: 'files-unsupported', name: owner })
  }

  /**
   * Opens a lane (a connection with new sender tags) for one transfer, once fewer than `transfersMax` are open in that
   * direction.
   */
  async openLane(direction: 'up' | 'down', signal: AbortSignal): Promise<DedicatedLane> {
    const { context, clock } = this.#deps
    if (context === undefined) {
      throw new ClientError('refused', { code: 'file-not-downloaded' })
    }
    const release = await this.#semaphores[direction](signal)
    try {
      const { federation, close } = await context.openFresh(
        deadlineIn(clock, openLaneTimeoutMs, signal),
      )
      return {
        federation,
        async close() {
          release()
          await close()
        },
      }
    } catch (error) {
      release()
      throw error
    }
  }
}

export function distinctNodeKeys(nodes: readonly Uint8Array[]): readonly Uint8Array[] {
  return [...new Map(nodes.map((node) => [bytesToHex(node), node])).values()]
}
