/** Classifies incoming mixnet messages as responses, unsolicited pushes or noise. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { responseBytesMax } from '../../../proto/limits.js'
import {
  decodeResponse,
  protocolVersion,
  type ResponseBody,
  requestIdOfResponse,
} from '../../../proto/requests/requests.js'

export type IncomingFrame =
  | { readonly kind: 'answer'; readonly requestId: string; readonly body: ResponseBody }
  /** A response whose request id can be read, but whose body cannot be decoded. */
  | { readonly kind: 'unreadable'; readonly requestId: string; readonly fault: string }
  | { readonly kind: 'unasked'; readonly body: ResponseBody }
  | { readonly kind: 'noise' }

/**
 * Decodes and classifies an incoming message. Malformed input never throws, since anyone who knows our address can send
 * us anything.
 */
export function classifyFrame(bytes: Uint8Array): IncomingFrame {
  if (bytes[0] !== protocolVersion || bytes.length > responseBytesMax) return { kind: 'noise' }
  try {
    const { requestId, body } = decodeResponse(bytes)
    if (requestId === undefined) return { kind: 'unasked', body }
    return { kind: 'answer', requestId: bytesToHex(requestId), body }
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    const requestId = requestIdOfResponse(bytes)
    if (requestId === undefined) return { kind: 'noise' }
    return { kind: 'unreadable', requestId: bytesToHex(requestId), fault: error.message }
  }
}
