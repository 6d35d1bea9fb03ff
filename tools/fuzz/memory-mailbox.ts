/** In-memory mailboxes that implement what the nymCHAT server needs, without a disk. */

import type { NymchatEnvelope, NymchatMailbox, WaitingMessage } from '../../node/nymchat/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'

interface MailboxState {
  lastPlace: number
  readonly known: Set<string>
  waiting: WaitingMessage[]
}

export interface MemoryMailbox extends NymchatMailbox {
  /** The messages that were accepted for relaying to other home nodes. */
  readonly relayed: readonly NymchatEnvelope[]
  /** Returns the envelopes that are waiting for a name. */
  waitingFor(name: string): readonly Uint8Array[]
}

/**
 * Creates empty mailboxes.
 * @param isHome returns whether this node is a home node of the name
 * @param messagesMax the most messages that may wait for one name
 */
export function createMemoryMailbox(
  isHome: (name: string) => boolean,
  messagesMax = 1_000,
): MemoryMailbox {
  const boxes = new Map<string, MailboxState>()
  const relayed: NymchatEnvelope[] = []

  function getOrCreateMailbox(name: string): MailboxState {
    const box = boxes.get(name) ?? { lastPlace: 0, known: new Set<string>(), waiting: [] }
    boxes.set(name, box)
    return box
  }

  return {
    relayed,
    async store(incoming) {
      const { recipient, messageId, envelope } = incoming
      if (!isHome(recipient)) {
        relayed.push(incoming)
        return 'queued'
      }
      const box = getOrCreateMailbox(recipient)
      const key = bytesToHex(messageId)
      if (box.known.has(key)) return 'stored'
      if (box.waiting.length >= messagesMax) {
        throw new RefusedError('mailbox-full', 'The mailbox is full.', 60_000)
      }
      box.known.add(key)
      box.lastPlace += 1
      box.waiting.push({ place: box.lastPlace, messageId, envelope })
      return 'stored'
    },
    async waiting(name, _device, after, bytesMax) {
      const beyond = getOrCreateMailbox(name).waiting.filter(({ place }) => place > after)
      const messages: WaitingMessage[] = []
      let bytes = 0
      for (const message of beyond) {
        bytes += message.envelope.length
        if (messages.length > 0 && bytes > bytesMax) break
        messages.push(message)
      }
      return { messages, more: messages.length < beyond.length }
    },
    async acknowledge(name, _device, messageIds) {
      const done = new Set(messageIds.map(bytesToHex))
      const box = getOrCreateMailbox(name)
      box.waiting = box.waiting.filter(({ messageId }) => !done.has(bytesToHex(messageId)))
    },
    waitingFor: (name) => getOrCreateMailbox(name).waiting.map(({ envelope }) => envelope),
  }
}
