import { RequestError } from '../protocol/request-fields.js'
import { type ClientRequest, parseClientRequest } from '../protocol/requests.js'
import * as responses from '../protocol/responses.js'
import { authenticate, type LoginResult } from './authentication.js'
import type { Connection, Frame } from './connection.js'
import { RefusedError } from './refusal.js'
import { registerClientByHandshake } from './registration.js'
import type { SessionDeps } from './session-deps.js'

/**
 * Handles a new connection until the client has registered or authenticated.
 *
 * Only a few text requests are allowed before login. Anything else gets an error, and the connection ends after
 * `failuresMax` errors. As at real gateways, the error for a refused authentication or registration is sent twice.
 * @returns undefined if the connection must be closed
 */
export async function handleLogin(
  connection: Connection,
  deps: SessionDeps,
): Promise<LoginResult | undefined> {
  const { counters, limits } = deps
  let failures = 0
  while (failures < limits.failuresMax) {
    const frame = await connection.nextFrame(limits.strangerMsMax)
    if (frame.type === 'end') return undefined
    let errorCopies = 1
    try {
      const request = parseInitialRequest(frame)
      if (request.type === 'supportedProtocol') {
        connection.sendText(responses.supportedProtocol())
        continue
      }
      errorCopies = 2
      if (request.type === 'registration') {
        return await registerClientByHandshake(request.protocol, request.data, connection, deps)
      }
      return await authenticate(request.request, connection, deps)
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      counters.dropped(error.reason)
      for (let i = 0; i < errorCopies; i++) connection.sendText(responses.error(error.message))
      failures++
    }
  }
  return undefined
}

type InitialRequest = Extract<
  ClientRequest,
  { readonly type: 'supportedProtocol' | 'registration' | 'authentication' }
>

/**
 * Parses a frame that arrives before login.
 * @throws RefusedError unless it is one of the allowed requests
 */
function parseInitialRequest(frame: Frame): InitialRequest {
  if (frame.type === 'silence') {
    throw new RefusedError('timed out while waiting for initial data', 'handshake-timeout')
  }
  if (frame.type === 'binary') {
    throw new RefusedError(
      'possibly received a sphinx packet without prior authentication. Request is going to be ignored',
      'bad-frame',
    )
  }
  if (frame.type !== 'text') {
    throw new RefusedError(
      `received a Message of type ${frame.type} which was not expected in this context`,
      'bad-frame',
    )
  }
  const request = tryParseRequest(frame.data.toString('utf8'))
  switch (request?.type) {
    case 'supportedProtocol':
    case 'registration':
    case 'authentication':
      return request
    case 'oldAuthentication':
      throw new RefusedError(
        'the legacy authentication method is no longer supported. please update your client',
        'bad-request',
      )
    default:
      throw new RefusedError(
        "Only 'Register' or 'Authenticate' requests are allowed",
        'bad-request',
      )
  }
}

function tryParseRequest(text: string): ClientRequest | undefined {
  try {
    return parseClientRequest(text)
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    return undefined
  }
}
