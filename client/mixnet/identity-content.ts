import { base58 } from '@scure/base'
import { corruptIdentityError } from './checks.js'

/** The content of an IndexedDB object store without a key path, as pairs of key and value. */
export interface StoreContent {
  readonly name: string
  readonly rows: readonly (readonly [key: string, value: unknown])[]
}

/** The content of the one database in which the Nym client keeps its whole state (docs/protocol/nym.md, "Identity"). */
export interface DatabaseContent {
  readonly name: string
  readonly version: number
  readonly stores: readonly StoreContent[]
}

/** The keys from the database that are needed to log in again or to restart. */
export interface IdentityKeys {
  /** The client's secret Ed25519 seed, 32 bytes. */
  readonly identitySeed: Uint8Array
  /** The gateway's Ed25519 key in base58. */
  readonly gateway: string
  /** The secret AES-256-GCM-SIV key shared with the gateway, 32 bytes. */
  readonly gatewayKey: Uint8Array
}

/** Encodes the database content as JSON. This is the opaque blob that an IdentityStore keeps. */
export function encodeIdentity(content: DatabaseContent): Uint8Array {
  const json = JSON.stringify(content, (_key, value: unknown) =>
    value instanceof Uint8Array ? { bytes: [...value] } : value,
  )
  return new TextEncoder().encode(json)
}

/**
 * Decodes an identity blob. It checks only the structure and the keys that we use; detecting other damage is the
 * store's job.
 * @throws CarrierError `identity` if the blob is not what `encodeIdentity` produces
 */
export function decodeIdentity(identity: Uint8Array): DatabaseContent {
  const parsed = tryParseJsonWithBytes(new TextDecoder().decode(identity))
  if (!isDatabaseContent(parsed)) {
    throw corruptIdentityError('it is not a client database')
  }
  identityKeysOf(parsed)
  return parsed
}

/** The object stores that record at which gateway the client is registered. */
export const registrationStores = ['active_gateway', 'gateway_registrations']

/** Returns a copy of the identity with a new key shared with its gateway. */
export function withGatewayKey(content: DatabaseContent, key: Uint8Array): DatabaseContent {
  const { gateway } = identityKeysOf(content)
  const stores = content.stores.map(({ name, rows }) => {
    if (name !== 'gateway_registrations') return { name, rows }
    const renewed = rows.map(([id, registration]) => {
      const isActiveGateway = id === gateway && isRecord(registration)
      return [
        id,
        isActiveGateway ? { ...registration, derived_aes256_gcm_siv_key: [...key] } : registration,
      ] as const
    })
    return { name, rows: renewed }
  })
  return { ...content, stores }
}

/** Returns the key of the gateway at which the identity is registered, if any. */
export function registeredGatewayKeyOf(content: DatabaseContent | undefined): string | undefined {
  const active = content?.stores.find(({ name }) => name === 'active_gateway')
  return content && active?.rows.length ? identityKeysOf(content).gateway : undefined
}

/** Returns the secret X25519 key to which others encrypt their messages. @throws CarrierError `identity` */
export function encryptionSecretKeyOf(content: DatabaseContent): Uint8Array {
  return require32ByteKey(
    requireStoredRecord(content, 'keys', 'x25519_encryption_keypair').private_key,
    'encryption key',
  )
}

function tryParseJsonWithBytes(text: string): unknown {
  try {
    return JSON.parse(text, (_key, value: unknown) =>
      isMarkedBytes(value) ? Uint8Array.from(value.bytes) : value,
    )
  } catch {
    return undefined
  }
}

/**
 * Extracts the keys for the gateway login from the database content.
 * @throws CarrierError `identity` if a key is missing or has the wrong length
 */
export function identityKeysOf(content: DatabaseContent): IdentityKeys {
  const pair = requireStoredRecord(content, 'keys', 'ed25519_identity_keypair')
  const active = requireStoredRecord(content, 'active_gateway', 'active_gateway')
  const gateway = active.active_gateway_id_bs58
  if (typeof gateway !== 'string' || !isKeyText(gateway))
    throw corruptIdentityError('it names no gateway')
  const registration = requireStoredRecord(content, 'gateway_registrations', gateway)
  return {
    identitySeed: require32ByteKey(pair.private_key, 'identity key'),
    gateway,
    gatewayKey: require32ByteKey(registration.derived_aes256_gcm_siv_key, 'gateway key'),
  }
}

function requireStoredRecord(
  content: DatabaseContent,
  store: string,
  key: string,
): Record<string, unknown> {
  const rows = content.stores.find(({ name }) => name === store)?.rows
  const value = rows?.find(([rowKey]) => rowKey === key)?.[1]
  if (!isRecord(value)) throw corruptIdentityError(`${store}/${key} is missing`)
  return value
}

function require32ByteKey(value: unknown, what: string): Uint8Array {
  const bytes =
    value instanceof Uint8Array ? value : Uint8Array.from(isNumberArray(value) ? value : [])
  if (bytes.length !== 32) throw corruptIdentityError(`its ${what} does not have 32 bytes`)
  return bytes
}

function isKeyText(text: string): boolean {
  return /^[1-9A-HJ-NP-Za-km-z]{32,44}$/.test(text) && base58.decode(text).length === 32
}

function isDatabaseContent(value: unknown): value is DatabaseContent {
  if (!isRecord(value) || typeof value.name !== 'string' || typeof value.version !== 'number') {
    return false
  }
  return Array.isArray(value.stores) && value.stores.every(isStoreContent)
}

function isStoreContent(value: unknown): value is StoreContent {
  if (!isRecord(value) || typeof value.name !== 'string' || !Array.isArray(value.rows)) return false
  return value.rows.every(
    (row) => Array.isArray(row) && row.length === 2 && typeof row[0] === 'string',
  )
}

function isMarkedBytes(value: unknown): value is { bytes: number[] } {
  return isRecord(value) && Object.keys(value).length === 1 && isNumberArray(value.bytes)
}

function isNumberArray(value: unknown): value is number[] {
  return Array.isArray(value) && value.every((entry) => typeof entry === 'number')
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
