import { SealError, unseal } from '../../../client/mixnet/wire/sealed-frame.js'
import type { ClientRequest } from '../protocol/requests.js'
import * as responses from '../protocol/responses.js'
import type { ActiveClient } from './active-clients.js'
import type { SessionDeps } from './session-deps.js'

/** A client's request cannot be granted. The message is the one that a real gateway sends. */
export class WrongRequestError extends Error {
  override readonly name = 'WrongRequestError'
}

/**
 * Handles a text request of a logged-in client, and returns the response.
 * @throws WrongRequestError
 */
export function handleClientRequest(
  client: ActiveClient,
  request: ClientRequest,
  deps: SessionDeps,
): string {
  switch (request.type) {
    case 'supportedProtocol':
      return responses.supportedProtocol()
    case 'bandwidthClaim': {
      const bytes = deps.bandwidth.grantFreeBandwidth(client.id)
      if (bytes !== undefined) return responses.bandwidth(bytes)
      throw new WrongRequestError(
        'This gateway is only accepting coconut credentials for bandwidth',
      )
    }
    case 'encrypted':
      return handleEncryptedRequest(client, request.ciphertext, request.nonce, deps)
    case 'credential':
      throw new WrongRequestError(credentialErrorMessage(client, request.ciphertext, request.nonce))
    case 'upgradeToken':
      // This gateway has no upgrade mode, so every token is invalid.
      throw new WrongRequestError(
        'provided upgrade mode JWT is invalid: failed to decode jwt metadata: Invalid input for the given encoding',
      )
    case 'oldCredential':
      throw outOfContextError('coconut credential are not longer supported')
    case 'oldAuthentication':
      throw outOfContextError(illegalMessageErrorText('Authenticate'))
    case 'registration':
      throw outOfContextError(illegalMessageErrorText('RegisterHandshakeInitRequest'))
    case 'authentication':
      throw new WrongRequestError('received a text request of an unknown type')
  }
}

function outOfContextError(reason: string): WrongRequestError {
  return new WrongRequestError(
    `The received request is not valid in the current context: ${reason}`,
  )
}

function illegalMessageErrorText(type: string): string {
  return `received illegal message of type ${type} in an authenticated client`
}

/** Returns the error message for a paid credential. This gateway cannot verify any, so it reports each as malformed. */
function credentialErrorMessage({ key }: ActiveClient, ciphertext: Buffer, nonce: Buffer): string {
  const prefix = 'Provided binary request was malformed -'
  try {
    unseal(key, nonce, ciphertext)
    return `${prefix} the received encrypted data was malformed`
  } catch (error) {
    if (!(error instanceof SealError)) throw error
    return `${prefix} ${error.message}`
  }
}

const sessionTypes = ['Vpn', 'Mixnet', 'Wasm', 'Native', 'Socks5', 'Unknown']

/** Handles the requests ForgetMe and RememberMe, which are sent encrypted. */
function handleEncryptedRequest(
  { id, key }: ActiveClient,
  ciphertext: Buffer,
  nonce: Buffer,
  { store }: SessionDeps,
): string {
  const request = decryptRequest(key, ciphertext, nonce)
  const remembered = request?.RememberMe
  if (isRecord(remembered) && sessionTypes.includes(String(remembered.session_type))) {
    return responses.encryptedResponse(key, { RememberMeAck: {} })
  }
  const options = request?.ForgetMe
  if (
    !isRecord(options) ||
    typeof options.client !== 'boolean' ||
    typeof options.stats !== 'boolean'
  ) {
    throw new WrongRequestError('failed to decrypt provided text request')
  }
  if (options.client) store.forget(id)
  return responses.encryptedResponse(key, { ForgetMeAck: {} })
}

function decryptRequest(
  key: Buffer,
  ciphertext: Buffer,
  nonce: Buffer,
): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(unseal(key, nonce, ciphertext).toString('utf8'))
    return isRecord(value) ? value : undefined
  } catch (error) {
    if (!(error instanceof SealError) && !(error instanceof SyntaxError)) throw error
    return undefined
  }
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null
}
