import { bytesToHex } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { systemRandom } from '../../core/ports.js'

/** Returns a random value for the option `id` of `send`. */
export function newMessageId(): string {
  return bytesToHex(systemRandom(messageIdBytes))
}
