import { generateEncryptionKeyPair } from '../../../client/mixnet/wire/sphinx/keys.js'
import {
  answerHandshake,
  HandshakeError,
  malformedRequest,
  verifyFinalHandshakeMessage,
} from '../protocol/handshake.js'
import { parseHandshakeMessage } from '../protocol/requests.js'
import * as responses from '../protocol/responses.js'
import type { LoginResult } from './authentication.js'
import type { Connection } from './connection.js'
import { pushQueuedMessages } from './queued-messages.js'
import { alreadyConnected, registrationRefusedError, storageFailed } from './refusal.js'
import type { SessionDeps } from './session-deps.js'

const identityBytes = 32

/**
 * Runs the registration handshake, which establishes a shared key. A known client gets a new key and keeps its address.
 * @param protocol The client's protocol version, which the responses echo. It is the lowest version that the handshake
 *   needs.
 * @throws RefusedError
 */
export async function registerClientByHandshake(
  protocol: number,
  init: Buffer,
  connection: Connection,
  deps: SessionDeps,
): Promise<LoginResult> {
  const { store, clients, clock } = deps
  if (init.length < identityBytes) throw handshakeFailedError(malformedRequest)
  const id = init.toString('hex', 0, identityBytes)
  if (clients.get(id) !== undefined) throw registrationRefusedError(alreadyConnected)
  const version = Math.min(protocol, responses.gatewayProtocol)
  const key = await negotiateSharedKey(version, init, connection, deps).catch((error: unknown) => {
    if (!(error instanceof HandshakeError)) throw error
    connection.sendText(responses.handshakeError(error.message))
    throw handshakeFailedError(error.message)
  })
  const isOffline = (client: string): boolean => clients.get(client) === undefined
  await store.register(id, key, isOffline).catch(() => {
    throw registrationRefusedError(storageFailed)
  })
  await pushQueuedMessages({ id, key, connection }, deps)
  return { id, key, startedAtMs: clock(), answer: responses.registered(version) }
}

function handshakeFailedError(message: string) {
  return registrationRefusedError(`Failed to perform registration handshake: ${message}`)
}

/**
 * Exchanges the remaining handshake messages.
 * @returns the shared key
 * @throws HandshakeError
 */
async function negotiateSharedKey(
  version: number,
  init: Buffer,
  connection: Connection,
  { identity, limits }: SessionDeps,
): Promise<Buffer> {
  const { pending, answer } = answerHandshake(init, identity, generateEncryptionKeyPair())
  connection.sendText(responses.handshakePayload(version, answer))
  verifyFinalHandshakeMessage(
    pending,
    await waitForHandshakePayload(connection, limits.handshakeMsMax),
  )
  connection.sendText(responses.handshakePayload(version, Buffer.from([1])))
  return pending.sharedKey
}

/**
 * Waits for the next handshake payload, skipping frames that do not belong to the handshake.
 * @throws HandshakeError
 */
async function waitForHandshakePayload(connection: Connection, withinMs: number): Promise<Buffer> {
  const endMs = performance.now() + withinMs
  for (;;) {
    const frame = await connection.nextFrame(Math.max(0, endMs - performance.now()))
    if (frame.type === 'end') throw new HandshakeError('encountered network error')
    if (frame.type === 'silence') {
      throw new HandshakeError('timed out waiting for a handshake message')
    }
    if (frame.type !== 'text') continue
    const message = parseHandshakeMessage(frame.data.toString('utf8'))
    if (message?.type === 'payload') return message.data
    if (message?.type === 'error') {
      throw new HandshakeError(`error on the remote: ${message.message}`)
    }
  }
}
