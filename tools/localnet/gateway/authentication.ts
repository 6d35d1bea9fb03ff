import { nonceBytes } from '../../../client/mixnet/wire/sealed-frame.js'
import {
  type AuthenticationRequest,
  hasValidSignature,
  isSealedWith,
} from '../protocol/authentication-request.js'
import { authenticated, gatewayProtocol } from '../protocol/responses.js'
import type { Connection } from './connection.js'
import type { RegisteredClient } from './gateway-store.js'
import { pushQueuedMessages } from './queued-messages.js'
import { authenticationRefusedError, storageFailed } from './refusal.js'
import type { SessionDeps } from './session-deps.js'

/** The maximum difference between the clocks of client and gateway. */
const skewMsMax = 120_000
/** The first protocol version with this kind of authentication. */
const protocolMin = 4

/** The result of a successful login: the client's identity and key, and the response to send to it. */
export interface LoginResult {
  readonly id: string
  readonly key: Buffer
  readonly startedAtMs: number
  readonly answer: string
}

/**
 * Authenticates a registered client. The checks run in the same order as at real gateways, so that the same mistake
 * gets the same error. Queued messages are pushed before the client receives the success response.
 * @throws RefusedError
 */
export async function authenticate(
  request: AuthenticationRequest,
  connection: Connection,
  deps: SessionDeps,
): Promise<LoginResult> {
  const { store, clients, bandwidth } = deps
  const { protocol, timestampSeconds } = request
  const startedAtMs = timestampSeconds * 1000
  const id = request.identity.toString('hex')
  const { key } = verifyAndGetRegistration(request, id, deps)
  await clients.evictUnresponsiveConnection(id, startedAtMs)
  await store.setAuthenticated(id, timestampSeconds).catch(() => {
    throw authenticationRefusedError(storageFailed)
  })
  await pushQueuedMessages({ id, key, connection }, deps)
  return { id, key, startedAtMs, answer: authenticated(protocol, bandwidth.availableBytes(id)) }
}

/**
 * Verifies an authentication request, and returns the client's registration.
 * @throws RefusedError
 */
function verifyAndGetRegistration(
  request: AuthenticationRequest,
  id: string,
  { store, clock }: SessionDeps,
): RegisteredClient {
  const { protocol, timestampSeconds, nonce } = request
  if (protocol < protocolMin || protocol > gatewayProtocol) {
    throw authenticationRefusedError(
      `Attempted to negotiate connection with client using incompatible protocol version. Ours is ${gatewayProtocol} and the client reports ${protocol}`,
    )
  }
  const nowMs = clock()
  if (Math.abs(timestampSeconds * 1000 - nowMs) > skewMsMax) {
    throw authenticationRefusedError(
      `the provided request timestamp is excessively skewed. got ${formatGatewayTime(timestampSeconds * 1000)} whilst the server time is ${formatGatewayTime(nowMs)}`,
    )
  }
  if (!hasValidSignature(request))
    throw authenticationRefusedError('failed to verify request signature')
  const registration = store.registration(id)
  if (registration === undefined) throw authenticationRefusedError('the client is not registered')
  if (nonce.length !== nonceBytes) {
    throw authenticationRefusedError(
      'the provided nonce (or legacy IV) did not have the expected length',
    )
  }
  if (!isSealedWith(registration.key, request)) {
    throw authenticationRefusedError('failed to verify provided address ciphertext')
  }
  if (timestampSeconds <= registration.authenticatedAtSeconds) {
    throw authenticationRefusedError(
      'the provided request timestamp is smaller or equal to one previously used',
    )
  }
  return registration
}

/** Formats a time as real gateways do: `2026-12-18 9:05:00.25 +00:00:00`. */
function formatGatewayTime(ms: number): string {
  // Clamp to the range of `Date`. Later times are centuries away, so their exact value does not matter.
  const date = new Date(Math.min(ms, 8.64e15))
  const [day = '', time = ''] = date.toISOString().slice(0, -1).split('T')
  const [hour, ...rest] = time.split(':')
  const seconds = rest.join(':').replace(/0{1,2}$/, '')
  return `${day} ${Number(hour)}:${seconds} +00:00:00`
}
