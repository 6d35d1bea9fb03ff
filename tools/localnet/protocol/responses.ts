import { randomBytes } from 'node:crypto'
import { nonceBytes, seal } from '../../../client/mixnet/wire/sealed-frame.js'

/**
 * The text frames that a gateway sends, with fields in the same order as at real gateways. See docs/protocol/nym.md,
 * "Websocket of a gateway".
 */

/** The newest protocol version that gateways support. Clients may use any version from 4 on. */
export const gatewayProtocol = 6

/** `upgrade_mode` means that bandwidth is not metered while the network is being upgraded. It is always false here. */
const upgradeMode = { upgrade_mode: false }

export const supportedProtocol = (): string =>
  JSON.stringify({ type: 'supportedProtocol', version: gatewayProtocol })

export const handshakePayload = (protocol: number, data: Uint8Array): string =>
  JSON.stringify({ type: 'handshakePayload', protocol_version: protocol, data: [...data] })

export const handshakeError = (message: string): string =>
  JSON.stringify({ type: 'handshakeError', message })

export const registered = (protocol: number): string =>
  JSON.stringify({ type: 'register', protocol_version: protocol, status: true, ...upgradeMode })

export const authenticated = (protocol: number, bandwidthBytes: number): string =>
  JSON.stringify({
    type: 'authenticate',
    protocol_version: protocol,
    status: true,
    bandwidth_remaining: bandwidthBytes,
    ...upgradeMode,
  })

export const bandwidth = (availableBytes: number): string =>
  JSON.stringify({ type: 'bandwidth', available_total: availableBytes, ...upgradeMode })

/** The response to every packet of a client. It is on the hot path, so it avoids `JSON.stringify`. */
export const sent = (remainingBytes: number): string =>
  `{"type":"send","remaining_bandwidth":${remainingBytes},"upgrade_mode":false}`

/** An error response. Both SDKs stop listening permanently if they receive one after authentication. */
export const error = (message: string): string => JSON.stringify({ type: 'error', message })

/** The only refusal that the SDKs handle: they claim bandwidth again. */
export const outOfBandwidth = (required: number, available: number): string =>
  JSON.stringify({ type: 'typedError', error: { out_of_bandwidth: { required, available } } })

export function encryptedResponse(key: Uint8Array, response: unknown): string {
  const nonce = randomBytes(nonceBytes)
  const ciphertext = seal(key, nonce, Buffer.from(JSON.stringify(response)))
  return JSON.stringify({
    type: 'encryptedResponse',
    ciphertext: [...ciphertext],
    nonce: [...nonce],
  })
}
