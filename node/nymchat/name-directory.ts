/** Looks up the owners of names for nymCHAT's clients. */
import { ECDH } from 'node:crypto'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { catchRefusal } from '../../proto/errors.js'
import { expectNormalName } from '../../proto/names/names.js'
import { keysAllowedToLogIn, type Registration } from '../../proto/names/registration.js'
import type { JsonValue } from '../../proto/nymchat/json.js'
import { pemOfPoint } from '../../proto/nymchat/public-key.js'
import { cachedPemsMax } from './limits.js'
import type { NymchatDeps } from './ports.js'

export interface NameDirectory {
  /**
   * Returns the newest registration of a name in use. Undefined for any other value, including one that is not a valid
   * name.
   */
  of(name: JsonValue | undefined): Registration | undefined
  /** Returns whether a name was ever registered. A retired name is not free for a first claim. */
  isTaken(name: string): boolean
  /** Returns the owner key of a registration in PEM format. */
  pemOf(registration: Registration): string
}

export function createNameDirectory(names: NymchatDeps['names']): NameDirectory {
  const pems = new RecentEntries<string, string>(cachedPemsMax)
  return {
    of(name) {
      if (typeof name !== 'string' || catchRefusal(() => expectNormalName(name))) return undefined
      const registration = names.newest(name)?.certificate.registration
      return registration?.action === 'retire' ? undefined : registration
    },
    isTaken: (name) => names.newest(name) !== undefined,
    pemOf({ ownerKey }) {
      const key = bytesToMapKey(ownerKey)
      const known = pems.get(key)
      if (known !== undefined) return known
      const pem = pemOfPoint(decompressKey(ownerKey))
      pems.set(key, pem)
      return pem
    },
  }
}

/**
 * Returns whether the owner key itself may log in, which is the only key that a nymCHAT client has. If a name lists
 * devices, its messages are queued for those devices, and the owner key would find none.
 */
export function ownerMayLogIn(registration: Registration): boolean {
  return keysAllowedToLogIn(registration).some((key) => equalBytes(key, registration.ownerKey))
}

/**
 * Decompresses a P-256 key with OpenSSL, which is ten times as fast as JavaScript. A certified key is always on the
 * curve.
 */
function decompressKey(key: Uint8Array): Uint8Array {
  return ECDH.convertKey(key, 'prime256v1', undefined, undefined, 'uncompressed') as Buffer
}
