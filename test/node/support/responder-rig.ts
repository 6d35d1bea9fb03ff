/** Runs the responder's endpoint on a simulated clock, and records the fragments that it sends. */
import { formatAddress, senderTagFromBytes } from '../../../client/mixnet/address.js'
import type { Frame, SenderTag } from '../../../client/mixnet/transport.js'
import { encryptionKeyPair } from '../../../client/mixnet/wire/sphinx/keys.js'
import { Endpoint } from '../../../node/responder/endpoint.js'
import { encryptForRecipient } from '../../../node/responder/fragment-cipher.js'
import { removePadding, splitMessage } from '../../../node/responder/fragments.js'
import {
  decodeMessage,
  encodeRepliable,
  type NymMessage,
} from '../../../node/responder/messages.js'

export const hourMs = 3_600_000
const { privateKey, rawPublicKey } = encryptionKeyPair(Buffer.alloc(32, 7))
const ownAddress = { identity: rawPublicKey, encryption: rawPublicKey, gateway: rawPublicKey }

const tagBytesOf = (sender: number): Buffer => Buffer.from(String(sender).padEnd(16))
export const tagOf = (sender: number): SenderTag => senderTagFromBytes(tagBytesOf(sender))

let blocksCreated = 0

/** Returns distinct, well-formed reply blocks. Their first byte is `mark`. */
export function createBlocks(count: number, mark = 0): Buffer[] {
  return Array.from({ length: count }, () => {
    const block = Buffer.alloc(460, 4).fill(mark, 0, 1)
    block.writeUInt32BE(++blocksCreated, 1)
    return block
  })
}

interface SentFragment {
  readonly atMs: number
  readonly block: Buffer | undefined
  /** The message, if the fragment holds all of it. */
  readonly message: NymMessage | undefined
  readonly acknowledge: () => void
}

export class ResponderRig {
  nowMs = 0
  isLinkUp = true
  readonly address = formatAddress(ownAddress)
  readonly frames: Frame[] = []
  readonly sent: SentFragment[] = []
  readonly renewed: SenderTag[] = []
  readonly lost = new Set<SenderTag | undefined>()
  readonly replyKeys: Uint8Array[] = []
  readonly routed = new Set<SenderTag>()
  readonly endpoint: Endpoint = new Endpoint({
    privateKey,
    ownAddress,
    ackTimeoutMs: 1_000,
    nowMs: () => this.nowMs,
    // Rotation 1 begins at time 0, and each lasts a day.
    keyPhase: () => ({
      rotation: 1 + Math.floor(this.nowMs / hourMs / 24),
      epochs: (this.nowMs / hourMs) % 24,
      epochMs: hourMs,
      epochsPerRotation: 24,
    }),
    replyBlocksEndMs: () => 0,
    buildReplyBlock: (key) => {
      this.replyKeys.push(key)
      return Buffer.concat(createBlocks(1))
    },
    events: {
      onFrame: (frame) => this.frames.push(frame),
      onRepliesLost: (tag) => this.lost.add(tag),
      hasRoute: (tag) => this.routed.has(tag),
      onReplyBlocksRenewed: (tag) => this.renewed.push(tag),
    },
    link: {
      canSend: () => this.isLinkUp,
      send: (fragment, to, onLeft) => {
        const id = String(this.sent.length).padStart(21)
        this.sent.push({
          atMs: this.nowMs,
          block: Buffer.isBuffer(to) ? to : undefined,
          message:
            fragment[4] === 1 ? decodeMessage(removePadding(fragment.subarray(7))) : undefined,
          acknowledge: () => this.endpoint.receive(Buffer.from(id)),
        })
        onLeft()
        return id
      },
    },
  })

  receiveFragment(fragment: Buffer): void {
    this.endpoint.receive(encryptForRecipient(rawPublicKey, fragment))
  }

  /** Delivers a message that consists of reply blocks. */
  supply(sender: number, blocks: readonly Buffer[], parity = 1, fragmentBytes?: number): void {
    const message = encodeRepliable(tagBytesOf(sender), { blocks, parity, bytes: undefined })
    for (const fragment of splitMessage(message, fragmentBytes)) this.receiveFragment(fragment)
  }

  pass(ms: number, stepMs = 500): void {
    for (let passed = 0; passed < ms; passed += stepMs) {
      this.nowMs += stepMs
      this.endpoint.queue.handleTimeouts()
      this.endpoint.sweep()
    }
  }
}
