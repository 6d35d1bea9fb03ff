/** Defines the interfaces that a client needs from its environment: transport, clock, randomness and storage. */

import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import type { SuspensionReason } from '../../proto/orders/entry.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { ClientTransport, TransportEvents } from '../mixnet/transport.js'
import type { Opener } from './hpke.js'
import type { CheckpointMemory } from './names/checkpoint-memory.js'

/** Opens the transport into the mixnet (`carrier` in public names). The client closes it. */
export type OpenCarrier = (events: TransportEvents) => Promise<ClientTransport>

/**
 * Opens a lane: a transport with new sender tags, whose address may equal that of the main transport.
 * @param ownAddress The address of the main transport.
 */
export type OpenSeparateCarrier = (
  events: TransportEvents,
  ownAddress: string,
) => Promise<ClientTransport>

/** Returns `length` cryptographically secure random bytes. */
export type RandomBytes = (length: number) => Uint8Array

export interface Clock {
  /** Returns the wall-clock time, in milliseconds since 1970. */
  nowMs(): number
  /** Returns the time of a monotonic clock, in milliseconds since an arbitrary origin. */
  elapsedMs(): number
  /** Calls `callback` once after the delay. Returns a function that cancels the timer. */
  startTimer(delayMs: number, callback: () => void): () => void
}

export type KeyPurpose = 'owner' | 'device'

export interface KeyLabel {
  readonly purpose: KeyPurpose
  /** The name for which the key was created. */
  readonly name: string
}

export interface KeyEntry extends KeyLabel {
  readonly publicKey: Uint8Array
}

/** The store of the user's private keys. `signer` and `opener` may prompt the user for a passphrase. */
export interface Keys {
  /**
   * Generates a P-256 key. Resolves only when the key is stored durably, so that its signatures can be sent
   * immediately.
   */
  create(label: KeyLabel): Promise<Signer>
  /** Returns the signer for a public key, or undefined if the store does not have the private key. */
  signer(publicKey: Uint8Array): Promise<Signer | undefined>
  /** Returns the HPKE decryption function for a public key, or undefined if the store does not have the private key. */
  opener(publicKey: Uint8Array): Promise<Opener | undefined>
  /**
   * Returns a raw private key, or undefined if the store does not have it. If a store omits this method, the other
   * devices of a name cannot tell that a change came from this one, and warn about it.
   */
  privateKey?(publicKey: Uint8Array): Promise<Uint8Array | undefined>
  /** Lists the public keys and their labels, oldest first. Never prompts for a passphrase. */
  list(): Promise<readonly KeyEntry[]>
}

/**
 * The store for verified data that a client keeps between runs. Every `save…` method resolves when the data is durable.
 * The client verifies loaded data again where that matters, so that it does not trust damaged data.
 */
export interface Memory extends CheckpointMemory {
  /** Returns the stored manifests, genesis first, or an empty list if there are none yet. */
  loadManifests(): Promise<readonly CertifiedManifest[]>
  /** Replaces the stored manifests. After a federation recovery, the new chain can be shorter than the stored one. */
  saveManifests(chain: readonly CertifiedManifest[]): Promise<void>
  /** Returns the stored presences of known nodes. */
  loadNodes(): Promise<readonly Presence[]>
  saveNodes(nodes: readonly Presence[]): Promise<void>
  /**
   * Returns the time of each node's last unanswered request, in milliseconds since 1970, by mixnet address. If a store
   * omits this method, each run waits for those nodes again.
   */
  loadSilences?(): Promise<Readonly<Record<string, number>>>
  saveSilences?(silences: Readonly<Record<string, number>>): Promise<void>
  /** Returns the newest verified certificate of a name, if any. */
  loadCertificate(name: string): Promise<Certificate | undefined>
  /**
   * Stores a certificate, unless one with the same or a higher sequence number is stored: concurrent lookups may finish
   * out of order.
   */
  saveCertificate(certificate: Certificate): Promise<void>
  /**
   * Replaces a certificate from before a federation recovery, whatever the sequence numbers, or deletes it if `next` is
   * undefined. It does nothing unless `pinned` is still the stored one. If a store omits this method, its user cannot
   * accept a name that a recovery has set back.
   */
  replaceCertificate?(pinned: Certificate, next: Certificate | undefined): Promise<void>
  /**
   * Returns the newest verified order about each name that has one. If a store omits this method or `saveNameOrders`,
   * orders are kept only until the program ends.
   */
  loadNameOrders?(): Promise<readonly StoredNameOrder[]>
  saveNameOrders?(orders: readonly StoredNameOrder[]): Promise<void>
  /**
   * Returns the name's draft, a signed registration that is not decided yet. The client saves it before sending it, and
   * resends the same bytes until the outcome is known, since two different claims by one owner would compete with each
   * other.
   */
  loadDraft(name: string): Promise<Registration | undefined>
  saveDraft(draft: Registration): Promise<void>
  dropDraft(name: string): Promise<void>
  /**
   * Returns the invitation that is stored until a name is registered with it. This applies only to federations that
   * require invitations. If a store omits this method or `saveInvitation`, the invitation is kept only until the program ends.
   */
  loadInvitation?(): Promise<KeptInvitation | undefined>
  /**
   * Stores the invitation.
   * @param kept Undefined deletes the invitation, because it is used up.
   */
  saveInvitation?(kept: KeptInvitation | undefined): Promise<void>
}

/** The suspension of a name, or its lifting. It can be stored as JSON. */
export interface StoredNameOrder {
  readonly name: string
  readonly epoch: number
  readonly issuedAtMs: number
  /** The id of the order, in hex. */
  readonly id: string
  /** The id of the newest recovery when the order was verified, in hex. Absent if there was none. */
  readonly recoveryId?: string
  /** Absent if the order lifts the suspension. */
  readonly reason?: SuspensionReason
}

export interface KeptInvitation {
  /** The invitation code in its printed form. */
  readonly code: string
  /**
   * The registrations for which the code was presented, newest first. The issuing member requires the previous one
   * before it vouches for another.
   */
  readonly shown: readonly Registration[]
}

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  elapsedMs: () => performance.now(),
  startTimer: (delayMs, callback) => {
    // A deadline may have just passed, and Node.js prints a warning for a negative delay.
    const timer = setTimeout(callback, Math.max(0, delayMs))
    return () => clearTimeout(timer)
  },
}

export const systemRandom: RandomBytes = (length) =>
  globalThis.crypto.getRandomValues(new Uint8Array(length))
