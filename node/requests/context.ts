/** The types and helpers that all request handlers share. */

import type { SenderTag } from '../../client/mixnet/transport.js'
import type { CheckpointService } from '../../cluster/checkpoints/checkpoint-service.js'
import type { OrderBook } from '../../cluster/orders/order-book.js'
import type { NameLookupResult, StoredCertificate } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import type { RequestBody, ResponseBody } from '../../proto/requests/requests.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { BlobService } from '../blobs/blob-service.js'
import type { InvitationCodeStore } from '../invitations/invitations.js'
import { includesDevice } from '../mailboxes/key-packages.js'
import type { Federation } from '../membership/federation.js'
import type { MessageService } from '../messages/message-service.js'
import type { DeviceSessionInfo, ReplyRoutes } from '../mixnet/reply-routes.js'
import type { ReplyScheduler } from '../mixnet/reply-scheduler.js'
import type { NameAges } from '../names/name-ages.js'
import type { PollService } from '../polls/polls.js'
import type { PushNotificationService } from '../push/push-notification-service.js'
import type { NodeSettings } from '../settings.js'
import type { ChallengeIssuer } from './challenge.js'
import { unsettledRetryMs } from './limits.js'
import type { PendingRegistrations } from './pending-registrations.js'
import type { UsedChallenges } from './used-challenges.js'

/** One of this node's mixnet addresses, at which requests arrive. */
export interface MixnetEndpoint {
  /** The backlog of responses that wait for this address's transport. */
  readonly backlog: Pick<
    ReplyScheduler,
    'isCongested' | 'admitRequestOrRecordDrop' | 'hasRoomForLargeResponse'
  >
  /** Returns this node's presence with this address in it. Clients check that it names the address that they asked. */
  readonly presence: () => Presence
  /** Whether this address has just connected, so that a request may have waited at the gateway for any time. */
  readonly mayGetOldRequests: () => boolean
}

/** The services that request handlers use. */
export interface HandlerDeps {
  readonly federation: Federation
  readonly signatures: SignatureVerifier
  readonly settings: NodeSettings
  readonly names: {
    newest(name: string): StoredCertificate | undefined
    certificateAt(name: string, sequence: number): StoredCertificate | undefined
  }
  readonly orders: Pick<OrderBook, 'isSuspended' | 'assertNotSuspended' | 'appliedTo' | 'labelOf'>
  readonly checkpoints: Pick<CheckpointService, 'newest'>
  readonly ages: Pick<NameAges, 'isOwnedSince'>
  /** Returns what the consensus driver knows about a name. */
  readonly look: (name: string) => NameLookupResult
  readonly undecided: PendingRegistrations
  readonly routes: ReplyRoutes
  readonly challenges: ChallengeIssuer
  readonly takenChallenges: UsedChallenges
  readonly messages: Pick<
    MessageService,
    'mailboxes' | 'home' | 'relay' | 'rates' | 'take' | 'now' | 'date' | 'lead'
  >
  readonly shelf: Pick<BlobService, 'put' | 'take' | 'state' | 'isFullOfContacts'>
  readonly rings: Pick<PushNotificationService, 'publicKey' | 'keepAddress' | 'keepNumber'>
  readonly invitations: Pick<InvitationCodeStore, 'vouch' | 'leave'>
  readonly polls: Pick<PollService, 'open' | 'keep' | 'read' | 'draw' | 'sign' | 'cast' | 'page'>
  /** Handles a frame of another protocol (nymCHAT). Resolves when the frame is answered, and never rejects. */
  readonly foreign: (frame: Uint8Array, senderTag: SenderTag) => Promise<void>
  /** The address that this node advertises. It is the default for requests. */
  readonly entrance: MixnetEndpoint
  /** Returns the presences of the other nodes that are present. */
  readonly presences: () => readonly Presence[]
  /** Called with any error from a handler that is not a refusal. */
  readonly onFault: (fault: unknown) => void
}

/** The context of one request: its sender, the address at which it arrived, its id, and the time. */
export interface RequestContext {
  readonly senderTag: SenderTag
  readonly entrance: MixnetEndpoint
  readonly requestId: Uint8Array
  /** Whether a refusal may have a reason. Older clients would refuse that field. */
  readonly wantsReason?: boolean | undefined
  readonly nowMs: number
}

export type BodyOf<Kind extends RequestBody['kind']> = Extract<RequestBody, { readonly kind: Kind }>

/**
 * Handles one kind of request.
 * @throws RefusedError with any code. Any other error is a fault of this node.
 */
export type Handler<Kind extends RequestBody['kind']> = (
  deps: HandlerDeps,
  request: RequestContext,
  body: BodyOf<Kind>,
) => ResponseBody | Promise<ResponseBody>

/**
 * Returns the newest certificate of a name that is in use.
 * @throws RefusedError `unknown-name` if the name is not registered, or is retired; `not-ready` if its history is broken
 */
export function requireNameInUse(deps: HandlerDeps, name: string): Certificate {
  const newest = deps.names.newest(name)?.certificate
  if (newest !== undefined && deps.look(name).kind === 'unsettled')
    throw new RefusedError(
      'not-ready',
      'This node cannot tell yet who owns the name.',
      unsettledRetryMs,
    )
  if (newest !== undefined && newest.registration.action !== 'retire') return newest
  const state = newest === undefined ? 'is not registered here' : 'is retired'
  throw new RefusedError('unknown-name', `The name ${state}.`)
}

/**
 * Returns the session of the request's sender.
 * @throws RefusedError `no-session` if it has none, or its device is no longer listed
 */
export function requireSession(
  deps: HandlerDeps,
  { senderTag, nowMs }: RequestContext,
): DeviceSessionInfo {
  const session = deps.routes.session(senderTag, nowMs)
  if (session !== undefined) {
    const { name, device } = session
    const newest = deps.names.newest(name)?.certificate.registration
    const isInUse = newest !== undefined && newest.action !== 'retire'
    if (isInUse && includesDevice(keysAllowedToLogIn(newest), device)) return session
    deps.routes.endDeviceSession(name, device)
  }
  throw new RefusedError('no-session', 'You are not logged in. Log in again.')
}
