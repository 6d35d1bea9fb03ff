/** Builds the services that store and deliver users' data. */

import type { SenderTag } from '../../client/mixnet/transport.js'
import type { OrderBook } from '../../cluster/orders/order-book.js'
import { encodeResponse, type ResponseBody } from '../../proto/requests/requests.js'
import { createBlobService } from '../blobs/blob-service.js'
import type { InvitationCodeStore } from '../invitations/invitations.js'
import { dataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { SeniorityOf } from '../mailboxes/fair-share.js'
import { createMessageService } from '../messages/message-service.js'
import { oldReplyBlocksGraceMs } from '../mixnet/limits.js'
import { ReplyRoutes } from '../mixnet/reply-routes.js'
import { type RetirementEraser, startRetirementEraser } from '../names/retirement-eraser.js'
import { createNymchatService } from '../nymchat/nymchat-service.js'
import { createSuspendedSpaceSweep } from '../orders/free-suspended-space.js'
import { PollService } from '../polls/polls.js'
import { createPushNotificationService } from '../push/push-notification-service.js'
import { startSweeping } from '../sweeping.js'
import type { ConsensusServices } from './consensus.js'
import type { SharedContext } from './context.js'

/** How long before a session expires its client is notified. */
const noticeSeconds = 600

/** Builds the services for device sessions, messages, files, push notifications and nymCHAT clients. */
export function buildMessaging(
  { options, data, life: lifecycle, timers, elapsedMs, wayBack, onFault }: SharedContext,
  { federation, driver, late, presences, audit, newNames }: ConsensusServices,
  orders: OrderBook,
) {
  const { settings, loggers } = options
  const { store: names, mailboxDatabase: database, nymchatKey: replyKey } = data
  const { replyBlocksEndMs } = wayBack
  const routes = new ReplyRoutes(
    {
      ...settings,
      noticeSeconds,
      replyBlocksEndMs: (receivedAtMs) => replyBlocksEndMs(receivedAtMs) + oldReplyBlocksGraceMs,
    },
    lifecycle.startedAtMs,
  )
  const push = (senderTag: SenderTag, body: ResponseBody) =>
    wayBack.push(senderTag, encodeResponse({ requestId: undefined, body }))
  const seniorityOf: SeniorityOf = (name) => newNames.seniorityOf(name)
  const messages = createMessageService({
    seniorityOf,
    database,
    federation,
    names,
    orders,
    routes,
    timers,
    elapsedMs,
    push,
    presences,
    onFault,
    settings: settings.mailboxes,
    nodeKey: federation.nodeKey.publicKey,
    look: (name) => audit.lookUpName(name),
    overlay: late,
  })
  const shelf = createBlobService({
    seniorityOf,
    database: data.blobDatabase,
    settings: settings.shelf,
    nodeSeed: data.nodeSeed,
    clock: messages,
    retentionMs: () => federation.current.policy.retentionMs,
    timers,
    onFault,
  })
  const rings = createPushNotificationService({
    database: data.pushDatabase,
    settings: settings.rings,
    push: data.pushKey && options.push && { key: data.pushKey, choice: options.push },
    messages,
    names,
    orders,
    ringAt: (node, number) => late.requestPush(node, number),
    timers,
    onFault,
  })
  messages.onArrived(rings.arrived)
  const nymchat = createNymchatService({
    federation,
    names: audit,
    orders,
    driver,
    timers,
    messages,
    replyBlocksEndMs,
    replyKey,
    onFault,
    reply: (senderTag, bytes) => wayBack.send(senderTag, bytes),
    log: loggers.node,
  })
  function endSessions(name: string): void {
    routes.endSessionsOf(name)
    nymchat.deleteRouteTo(name)
  }
  return { routes, push, messages, shelf, rings, nymchat, endSessions }
}

export type MessagingServices = ReturnType<typeof buildMessaging>

/** Starts freeing the space of suspended names. Returns a function that stops it. */
export function startFreeingSpace(
  { options, timers, onFault }: SharedContext,
  { messages: { mailboxes }, shelf }: MessagingServices,
  orders: OrderBook,
): () => Promise<void> {
  const sweep = createSuspendedSpaceSweep(orders, [
    {
      percentFull: () => mailboxes.counts().percentFull,
      deleteBatchOf: (name) => mailboxes.deleteBatchOf(name),
    },
    {
      percentFull: () => shelf.counts().percentFull,
      deleteBatchOf: (name) => shelf.expireFilesOf(name).then(() => false),
    },
  ])
  return startSweeping({ timers, onFault, sweep, sweepMs: options.settings.sweepMs })
}

export function buildRetirementEraser(
  { options, data, timers, onFault }: SharedContext,
  { messages, shelf, rings, endSessions }: MessagingServices,
  invitations: InvitationCodeStore,
): RetirementEraser {
  return startRetirementEraser({
    timers,
    onFault,
    names: data.store,
    sweepMs: options.settings.sweepMs,
    eraseStoredData(name) {
      invitations.unlinkRetiredName(() => data.store.registrationIdsOf(name))
      return Promise.all([shelf.expireFilesOf(name), rings.deleteTokensOf(name)])
    },
    endSessions,
    sweep: () => invitations.sweep(messages.date()),
  })
}

/** Builds the service for polls, whose ballots cannot be linked to names. */
export function buildPollService(
  { options, data, timers, onFault }: SharedContext,
  { federation, ages, audit }: ConsensusServices,
  { messages }: MessagingServices,
): PollService {
  const { settings, loggers, dataDirectory } = options
  return new PollService({
    path: dataPaths(dataDirectory).polls,
    federation,
    timers,
    onFault,
    nodeSeed: data.nodeSeed,
    names: audit,
    ages,
    signatures: nodeSignatures,
    date: messages.date,
    sweepMs: settings.sweepMs,
    log: loggers.node,
  })
}
