import type { Context, FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { backgroundDeadline, deadlineIn } from '../../core/waiting.js'
import type { Message } from '../events.js'
import { withNodeOf } from '../mail/home-nodes.js'
import type { Messenger } from '../messenger.js'
import type { MessageMemory } from '../store/message-store.js'
import { roomOwner } from './file-homes.js'
import { chooseNodeTimeoutMs, openLaneTimeoutMs, transfersMax } from './limits.js'
import { placesFree } from './places-free.js'
import { type Ending, isPassing } from './shelf.js'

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

export class FileNodes {
  readonly #parts: FileTransfersParts
  readonly #places = { up: placesFree(transfersMax), down: placesFree(transfersMax) }

  constructor(parts: FileTransfersParts) {
    this.#parts = parts
  }

  /** Returns the name at whose home nodes a message's file waits, and those nodes. */
  async roomOf(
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
  async otherNodesOf(message: Message, signal: AbortSignal): Promise<readonly Uint8Array[]> {
    try {
      return (await this.roomOf(message, signal)).nodes
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') return []
      throw error
    }
  }

  /** The first home node that keeps files, or else one that may. The text names it. */
  async chooseNode(
    owner: string,
    nodes: readonly Uint8Array[],
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array> {
    const { context, clock } = this.#parts
    const deadline = backgroundDeadline(clock, chooseNodeTimeoutMs, signal)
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

  /** Opens a lane for one transfer, once fewer than `transfersMax` lanes are open in that direction. */
  async openLane(direction: 'up' | 'down', signal: AbortSignal): Promise<FreshClient> {
    const { context, clock } = this.#parts
    if (context === undefined) {
      throw new ClientError('refused', 'You are offline, and this file is not downloaded yet.')
    }
    const giveBack = await this.#places[direction](signal)
    try {
      const { federation, close } = await context.openFresh(
        deadlineIn(clock, openLaneTimeoutMs, signal),
      )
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
}
