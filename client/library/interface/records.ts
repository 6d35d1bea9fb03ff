/** The public types for the records and signatures of names. docs/names.md is the manual. */
import type { NameRecord } from '../../../proto/records/record-values.js'
import type { CallOptions, LookupOptions } from '../../core/connect.js'
import type { ClientError } from '../../core/errors.js'

export type { NameRecord }

/** The options of `resolve`. */
export interface ResolveOptions extends LookupOptions {
  /** Pins the owner key, by its fingerprint or in hex. If the name has another one, the call fails with `key-changed`. */
  readonly owner?: string
}

/** The options of `watch`. `timeoutMs` limits each request, and `signal` ends the loop. */
export interface WatchOptions extends ResolveOptions {
  /** The mean time between two requests, from a second to a day. The default is a minute. */
  readonly intervalMs?: number
}

/** The verified records of a name. */
export interface ResolvedName {
  readonly name: string
  /** The fingerprint of the owner key. */
  readonly owner: string
  readonly records: readonly NameRecord[]
  /** The values of `records` by their type, such as `values.nym[0]`. */
  readonly values: Readonly<Record<string, readonly string[]>>
  /** The sequence number of the registration under which the set was signed. */
  readonly sequence: number
  /** Orders the sets under that registration. */
  readonly number: number
  readonly issuedAtMs: number
  readonly expiresAtMs: number
  /** The number of the name's home nodes. */
  readonly homeNodes: number
  /** The number of home nodes that have answered with this set. It is 0 if only this client remembers it. */
  readonly storedAt: number
}

/** A state of a watched name: its records, or the reason why it has none that can be verified. */
export type WatchedName =
  | { readonly resolved: ResolvedName; readonly error?: undefined }
  | { readonly resolved?: undefined; readonly error: ClientError }

/** The content of a signature: bytes, text in UTF-8, or the SHA-256 of a large file in hex. */
export type SignedContent = Uint8Array | string | { readonly sha256: string }

/** The options of `verify`. */
export interface VerifyOptions extends ResolveOptions {
  /** The name that must have signed. Without it any name passes, so check the result. */
  readonly name?: string
}

/** The signer of a valid signature. */
export interface VerifiedSigner {
  readonly name: string
  readonly namespace: string
  /** The fingerprint of the name's present owner key. */
  readonly owner: string
  /** The fingerprint of the device that has signed. */
  readonly device: string
}

/** The calls that need no name of the user's own. Each checks its result against a confirmed lookup. */
export interface NameQueries {
  /**
   * Returns the latest records of a name.
   * @throws ClientError `unknown-name`, `unconfirmed`, `suspended`, `retired`, `key-changed`, `no-records`, `expired`,
   *   `signer-removed`, `unsupported`, `misbehaviour`, `timeout`
   */
  resolve(name: string, options?: ResolveOptions): Promise<ResolvedName>
  /** Yields the state of a name, and again whenever its records, its owner or the code of its error have changed. */
  watch(name: string, options?: WatchOptions): AsyncGenerator<WatchedName, void, undefined>
  /**
   * Checks that a present device of a name has signed this content, in this namespace and federation.
   * @throws ClientError `bad-signature`, `signer-removed`, `unknown-name`, `unconfirmed`, `suspended`, `retired`, `key-changed`
   */
  verify(
    content: SignedContent,
    signature: string,
    namespace: string,
    options?: VerifyOptions,
  ): Promise<VerifiedSigner>
}

/** The options of a change of records. */
export interface PublishOptions extends CallOptions {
  /** How long the set is valid without a renewal, from an hour to 90 days. The default is that of the last set, or a week. */
  readonly lifetimeMs?: number
}

/**
 * Changes the public records of the active name. A change resolves when a home node has stored it, and is renewed while this
 * Rookery is open. A Nym address reveals its gateway.
 */
export interface OwnRecords {
  /**
   * Replaces all records of one type: `nym`, `ssh`, `age`, `url`, `text`, or your own type that begins with `x-`.
   * @throws ClientError `invalid-input`, `not-owner`, `unsupported`, `unconfirmed`, `suspended`, `refused`, `timeout`
   */
  set(
    type: string,
    values: string | readonly string[],
    options?: PublishOptions,
  ): Promise<ResolvedName>
  /** Adds records, and keeps the others of their type. */
  add(
    type: string,
    values: string | readonly string[],
    options?: PublishOptions,
  ): Promise<ResolvedName>
  /** Removes all records of one type. @throws ClientError `no-records` if there is none */
  remove(type: string, options?: PublishOptions): Promise<ResolvedName>
  /** Signs the present records again. This device renews them from then on. @throws ClientError `no-records` */
  renew(options?: PublishOptions): Promise<ResolvedName>
}
