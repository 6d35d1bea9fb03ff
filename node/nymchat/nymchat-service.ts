/** Wires up the nymCHAT server with this node's mailboxes, consensus driver and transport. */

import { randomBytes } from 'node:crypto'
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { Suspensions } from '../../cluster/orders/order-book.js'
import type { Driver, StoredCertificate, Timers } from '../../cluster/ports.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { cacheP256Point, nodeSignatures } from '../keys/signatures.js'
import type { Loggers } from '../loggers.js'
import type { Federation } from '../membership/federation.js'
import type { MessageService } from '../messages/message-service.js'
import type { ReplyBlockExpiry } from '../mixnet/reply-block-expiry.js'
import { defaultNymchatSettings, type NymchatMailbox } from './ports.js'
import { createProofOfWorkSolver } from './proof-of-work.js'
import { createNymchatServer, type NymchatServer } from './server.js'

export interface NymchatServiceDeps {
  readonly federation: Federation
  readonly names: { newest(name: string): StoredCertificate | undefined }
  readonly orders: Suspensions
  readonly driver: Pick<Driver, 'submit'>
  readonly timers: Timers
  readonly replyKey: Signer
  readonly messages: MessageService
  /** Hands a reply to the transport. Returns whether the transport accepted it. */
  readonly reply: (senderTag: SenderTag, bytes: Uint8Array) => Promise<boolean>
  readonly replyBlocksEndMs: ReplyBlockExpiry
  readonly log: Loggers['node']
  readonly onFault: (fault: unknown) => void
}

export interface NymchatService extends NymchatServer {
  /**
   * Stops the server. Call this after the driver and the transport are closed. Afterwards it no longer accesses
   * mailboxes.
   */
  close(): Promise<void>
}

export function createNymchatService(deps: NymchatServiceDeps): NymchatService {
  const { federation, names, driver, timers, replyKey, messages, reply, log, onFault } = deps
  const work = createProofOfWorkSolver({ log })
  const encoder = new TextEncoder()
  const server = createNymchatServer({
    federation,
    names,
    orders: deps.orders,
    driver,
    timers,
    replyKey,
    work,
    onFault,
    signatures: nodeSignatures,
    keyOfPoint: cacheP256Point,
    mailbox: createMailboxAdapter(messages),
    random: (length) => new Uint8Array(randomBytes(length)),
    reply: (senderTag, answer) => reply(senderTag, encoder.encode(answer)),
    replyBlocksEndMs: deps.replyBlocksEndMs,
    settings: defaultNymchatSettings,
  })
  messages.onStored((name) => void server.arrived(name))
  return {
    ...server,
    async close() {
      server.stopTaking()
      // Registrations that wait for a proof of work are refused, so that their clients get an answer.
      await work.close()
      await server.settled()
    },
  }
}

function createMailboxAdapter({ mailboxes, take, now }: MessageService): NymchatMailbox {
  return {
    async store(message) {
      const { outcome } = await take({ ...message, sentAtMs: now() })
      // Only a commit can conflict, and nymCHAT messages never ask for a commit slot.
      if (outcome === 'conflict') throw new Error('A conflict without an order')
      return outcome
    },
    async waiting(name, device, after, bytesMax) {
      const { messages, more } = mailboxes.fetch(name, device, after, bytesMax)
      return { messages, more }
    },
    async acknowledge(name, device, messageIds) {
      await mailboxes.acknowledge(name, device, messageIds)
    },
  }
}
