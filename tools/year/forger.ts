/** A client that ignores the rules: it encrypts any content with the keys of a device, and posts it to real mailboxes. */
import { createHash, randomBytes } from 'node:crypto'
import { contextOf } from '../../client/core/client-context.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { ClientError } from '../../client/core/errors.js'
import { type Content, encodeContent } from '../../client/messaging/content/content.js'
import { encodeInner } from '../../client/messaging/content/inner-message.js'
import { sealEnvelope } from '../../client/messaging/envelope/envelope.js'
import { createMail } from '../../client/messaging/mail/create-mail.js'
import {
  createPendingMlsCommit,
  type MembershipChange,
} from '../../client/messaging/mls/committing.js'
import { createDeviceMlsEngine, type DeviceMlsEngine } from '../../client/messaging/mls/engine.js'
import { decodeGroup, encodeGroup, membersOf } from '../../client/messaging/mls/group.js'
import { encryptApplicationMessage } from '../../client/messaging/mls/messages.js'
import type { MessageStore } from '../../client/messaging/store/message-store.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { Device } from './device.js'
import { minuteMs } from './simulated-time.js'

export const random = (length: number): Uint8Array => new Uint8Array(randomBytes(length))

/**
 * A copy of a device's MLS state for one conversation. Like an old copy of a data directory, it never applies a commit.
 */
export class Forger {
  readonly #engine: DeviceMlsEngine
  readonly #group: string
  #state: Uint8Array

  private constructor(engine: DeviceMlsEngine, group: string, state: Uint8Array) {
    this.#engine = engine
    this.#group = group
    this.#state = state
  }

  /** Copies a device's MLS state for a conversation. Returns undefined if the device has no active keys for it. */
  static async fromDeviceMlsState(
    { name, signer }: Device,
    messageStore: MessageStore | undefined,
    conversation: string,
  ): Promise<Forger | undefined> {
    const key = (await messageStore?.get('conversations', conversation))?.groups.at(-1) ?? ''
    const row = await messageStore?.get('states', key)
    if (row === undefined || signer === undefined) return undefined
    const signatures = portableSignatures
    const engine = await createDeviceMlsEngine({
      name,
      signer,
      signatures,
      random,
      isCertified: () => true,
    })
    const isActive = decodeGroup(engine, row.state).mls.groupActiveState.kind === 'active'
    return isActive ? new Forger(engine, key, row.state) : undefined
  }

  async encrypt(content: Content): Promise<Uint8Array> {
    const before = decodeGroup(this.#engine, this.#state)
    const { group, message } = await encryptApplicationMessage(
      this.#engine,
      before,
      encodeContent(content),
    )
    this.#state = encodeGroup(group)
    return message
  }

  /**
   * Skips the message keys that the original device may still use. Otherwise recipients would drop a forgery as a
   * replay without checking its content.
   */
  async skipMessageKeys(count: number): Promise<void> {
    const filler = { kind: 'text-state', state: 'wanted', ids: [] } as const
    for (let i = 0; i < count; i++) await this.encrypt(filler)
  }

  /** Creates a commit, which optionally removes a member. The forger does not apply the commit to its own state. */
  async createUnappliedCommit(
    claim: MembershipChange['claim'],
    removedName?: string,
  ): Promise<Uint8Array> {
    const group = decodeGroup(this.#engine, this.#state)
    const leaves = membersOf(group.mls.ratchetTree).filter(({ name }) => name === removedName)
    const remove = leaves.map(({ leafIndex }) => leafIndex)
    const made = await createPendingMlsCommit(this.#engine, group, { claim, remove })
    this.#state = encodeGroup(made.current)
    return made.commit
  }

  /** Stores the advanced state, so that the device's own client can continue. */
  saveMlsState(messageStore: MessageStore): Promise<void> {
    return messageStore.commit([{ table: 'states', put: { key: this.#group, state: this.#state } }])
  }
}

/**
 * Sends MLS messages to the mailboxes of the given names, in order. Envelopes do not name their sender, so any open
 * device with the current client can act as the courier.
 */
export function postToMailboxes(
  courier: Device,
  names: readonly string[],
  messages: readonly Uint8Array[],
): Promise<void> {
  return courier.runInSimulatedTime(async ({ client, federationId: federation }) => {
    if (client === undefined) throw new Error(`${courier.id} is offline.`)
    const context = contextOf(client)
    const mail = createMail(context)
    const federationId = hexToBytes(federation)
    const postTo = async (name: string) => {
      const deadline = deadlineIn(context.clock, 5 * minuteMs, undefined)
      const { devices: deviceKeys } = await mail.addressee(name, deadline, { isFresh: true })
      for (const message of messages) {
        const inner = encodeInner(message)
        const envelope = await sealEnvelope({ federationId, name, deviceKeys, inner, random })
        const receiptHash = new Uint8Array(createHash('sha256').update(random(32)).digest())
        await mail.post({ recipient: name, messageId: random(16), envelope, receiptHash }, deadline)
      }
    }
    await Promise.all(names.map((name) => postTo(name).catch(ignoreClientError)))
  })
}

/**
 * Swallows a `ClientError` and rethrows any other error. An attack is allowed to fail, for example when a mailbox is
 * full or a name is retired.
 */
export function ignoreClientError(error: unknown): undefined {
  if (error instanceof ClientError) return undefined
  throw error
}
