/** The dependencies, callbacks and errors of a nymCHAT client. */
import { truncateErrorMessage } from '../../proto/basics/truncate.js'
import type { MessageSecrets } from '../../proto/nymchat/encryption.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'
import type { Clock } from '../core/ports.js'
import type { ClientTransport } from '../mixnet/transport.js'

/** The store of contacts: the key that was first verified for each, and whether messages were exchanged with them. */
export interface NymchatContacts {
  /** Returns the pinned key of a name, SEC1 compressed, or undefined if there is none. */
  keyOf(name: string): Promise<Uint8Array | undefined>
  /** Pins a key for a name that has none yet. */
  pin(name: string, key: Uint8Array): Promise<void>
  /** Replaces the pinned key of a name, and deletes the address that the holder of the old key has shared. */
  replace(name: string, key: Uint8Array): Promise<void>
  /** Whether a message was exchanged with this name, in either direction. */
  hasHistory(name: string): Promise<boolean>
  noteHistory(name: string): Promise<void>
  /** Returns the mixnet address that a contact has last shared, in printable ASCII. */
  addressOf(name: string): Promise<string | undefined>
  noteAddress(name: string, address: string): Promise<void>
}

/** The store of the ids of received messages, so that duplicates are not shown again. */
export interface NymchatSeen {
  /**
   * Whether a message was already received.
   * @param id The hash of its ciphertext, in hex.
   */
  has(id: string): Promise<boolean>
  /** Records a message as received. It is called after `onMessage` has resolved. */
  add(id: string): Promise<void>
}

export interface NymchatMessage {
  readonly sender: string
  readonly text: string
  /** Whether the message came straight from the sender, not through the server. */
  readonly isDirect: boolean
  /** False if the only evidence for the sender's key is the message itself. */
  readonly isVerified: boolean
}

/** A received frame that failed a check, and was ignored. */
export interface NymchatProblem {
  readonly code: /** The sender has no pinned key, and the server does not know the name. */
    | 'unknown-sender'
    /** The sender's key differs from the pinned one, or from the one that the server has. */
    | 'key-changed'
    /** The message is not signed by its sender, is for another recipient, or does not decrypt. */
    | 'bad-message'
    /** The message is a duplicate. */
    | 'repeated'
    /** An answer that matches no request, or is not signed with the server's key. */
    | 'foreign-reply'
  /** The sender that the message claims, which is not verified. */
  readonly sender?: string | undefined
}

/** The reasons for which a request to a nymCHAT server fails. */
export type NymchatErrorCode =
  /** The server did not answer in time. The request may or may not have taken effect. */
  | 'timeout'
  /** The server refused the request. The error message is the server's text. */
  | 'refused'
  | 'unknown-name'
  /** The server returned another key for a name than the pinned one. */
  | 'key-changed'
  /** The contact has not shared a mixnet address. */
  | 'no-address'
  | 'closed'

/** A request to a nymCHAT server has failed. `code` says why. */
export class NymchatError extends Error {
  override readonly name = 'NymchatError'
  constructor(
    readonly code: NymchatErrorCode,
    message: string,
  ) {
    super(truncateErrorMessage(message))
  }
}

export interface NymchatClientDeps {
  /** The server's mixnet address. */
  readonly server: string
  readonly asker: Pick<ClientTransport, 'send' | 'address'>
  readonly name: string
  readonly signer: Signer
  /** The private key of `signer`, 32 bytes. It is needed for decryption. */
  readonly privateKey: Uint8Array
  readonly contacts: NymchatContacts
  /** The store for detecting duplicates. Defaults to one in memory, which lasts as long as the client. */
  readonly seen?: NymchatSeen | undefined
  readonly signatures: SignatureVerifier
  /** Returns fresh random secrets for each message. See `generateMessageSecrets`. */
  readonly secrets: () => MessageSecrets
  readonly clock: Pick<Clock, 'startTimer'>
  /** How long to wait for an answer of the server. */
  readonly timeoutMs: number
  /**
   * How the key of an unknown sender is verified. `look-up` asks the server. `trust` accepts the key in the message, as
   * the original client does.
   */
  readonly firstContact: 'look-up' | 'trust'
  /**
   * The candidates for the server's signing key, as last passed to `onServerKeys`. Undefined on the first connection to
   * a server.
   */
  readonly serverKeys?: readonly Uint8Array[] | undefined
  readonly onServerKeys?: (keys: readonly Uint8Array[]) => void
  readonly onMessage: (message: NymchatMessage) => void | Promise<void>
  readonly onProblem: (problem: NymchatProblem) => void
  /**
   * Called with an error that `contacts`, `seen` or `onMessage` has thrown. The message is lost, unless it is delivered
   * again.
   */
  readonly onFault: (fault: unknown) => void
}
