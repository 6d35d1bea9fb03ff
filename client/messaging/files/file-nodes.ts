import type { Context, DedicatedLane } from '../../core/context.js'
import { backgroundDeadline, deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import type { Message } from '../events.js'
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
  readonly fetchesPictures: boolean
}

export class FileNodes {
  readonly #deps: FileTransfersDeps
  readonly #semaphores = { up: createSemaphore(transfersMax), down: createSemaphore(transfersMax) }

  constructor(deps: FileTransfersDeps) {
    this.#deps = deps
  }

  /** Returns the name whose quota a message's file uses, and the home nodes of that name. */
  async quotaOwnerAndHomeNodes(
    message: Pick<Message, 'conversation' | 'sender'>,
    signal: AbortSignal | undefined,
  ): Promise<{ readonly owner: string; readonly nodes: readonly Uint8Array[] }> {
    const { messenger, name, clock, homesOf } = this.#deps
    const locationOf = async (owner: string) => ({
      owner,
      nodes: await homesOf(owner, { clock, signal }),
    })
    try {
      return await locationOf(
        quotaOwnerOf(message, messenger.conversation(message.conversation), name),
      )
    } catch (error) {
      if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
      // A group's creator stays a member for a while after retiring the name.
      return locationOf(quotaOwnerOf(message, undefined, name))
    }
  }

  /** Returns the nodes that may also have a message's file. A retired name has none. */
  async fallbackNodesForFile(
    message: Message,
    signal: AbortSignal,
  ): Promise<readonly Uint8Array[]> {
    try {
      return (await this.quotaOwnerAndHomeNodes(message, signal)).nodes
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') return []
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
