/** Builds, in order, the services between a node's store and its mixnet clients. start-node.ts starts and stops them. */
import { createReplySender } from './addresses/reply-sender.js'
import { announceChangeAndEndUnlistedSessions } from './mixnet/session-expiry.js'
import type { NodeStores } from './open-stores.js'
import { startOrders } from './orders/start-orders.js'
import { startCheckpoints } from './services/checkpoints.js'
import { buildConsensus, buildInvitationCodeStore } from './services/consensus.js'
import {
  type OnFault,
  runReportingFault,
  type ServiceOptions,
  type SharedContext,
} from './services/context.js'
import {
  buildMessaging,
  buildPollService,
  buildRetirementEraser,
  startFreeingSpace,
} from './services/messaging.js'
import { buildOwnMixnet, buildRequestHandling } from './services/requests.js'
import type { NodeLifecycle } from './status/status.js'
import { realTimers } from './timers.js'

export type NodeDeps = ReturnType<typeof buildServices>

export function buildServices(
  options: ServiceOptions,
  data: NodeStores,
  lifecycle: NodeLifecycle,
  onFault: OnFault,
  /** Receives each service as soon as it exists, so that it can be closed if a later one fails. */
  onBuilt: (services: object) => void,
) {
  const { clock, elapsedMs = () => performance.now() } = options
  const timers = realTimers(clock)
  const wayBack = createReplySender(() => requests.addresses)
  const shared: SharedContext = {
    options,
    data,
    life: lifecycle,
    timers,
    elapsedMs,
    wayBack,
    onFault,
  }
  const names = buildConsensus(shared, (certificate) => {
    runReportingFault(data.recordLastVote, onFault)
    announceChangeAndEndUnlistedSessions(certificate, data.store, messaging, timers.now())
    messaging.messages.onCertified(certificate)
    messaging.rings.onCertified(certificate)
    runReportingFault(() => invitations.onCertified(certificate), onFault)
    names.newNames.onCertified(certificate)
    eraser.onCertified(certificate)
  })
  onBuilt(names)
  const invitations = buildInvitationCodeStore(shared, names)
  onBuilt({ invitations })
  const orders = startOrders(shared, names, (name) => messaging.endSessions(name))
  onBuilt({ orders })
  const checkpoints = startCheckpoints(shared, names, orders)
  onBuilt({ checkpoints })
  const messaging = buildMessaging(shared, names, orders.book)
  onBuilt(messaging)
  const eraser = buildRetirementEraser(shared, messaging, invitations)
  const stopFreeingSpace = startFreeingSpace(shared, messaging, orders.book)
  onBuilt({ eraser, stopFreeingSpace })
  const polls = buildPollService(shared, names, messaging)
  onBuilt({ polls })
  const requests = buildRequestHandling(
    shared,
    { ...names, invitations, polls, checkpoints, orders: orders.book },
    messaging,
    () => ownMixnet.measured,
  )
  onBuilt(requests)
  const ownMixnet = buildOwnMixnet(shared, names, messaging, () => requests.quality)
  onBuilt({ ownMixnet })
  return {
    ...names,
    ...messaging,
    ...requests,
    invitations,
    orders,
    checkpoints,
    eraser,
    stopFreeingSpace,
    polls,
    ownMixnet,
    timers,
    wayBack,
  }
}
