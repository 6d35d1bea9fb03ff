/** Fixture of a nymCHAT client whose transport and clock the test controls. */
import { randomBytes } from 'node:crypto'
import type { SenderTag } from '../../client/mixnet/transport.js'
import {
  createNymchatClient,
  generateMessageSecrets,
  type NymchatClient,
} from '../../client/nymchat/client.js'
import { createInMemoryContacts } from '../../client/nymchat/in-memory-stores.js'
import type {
  NymchatClientDeps,
  NymchatMessage,
  NymchatProblem,
} from '../../client/nymchat/ports.js'
import { p256Signer, portableSignatures } from '../../proto/signatures/portable-signatures.js'

export const randomSecrets = () =>
  generateMessageSecrets((length) => new Uint8Array(randomBytes(length)))

/** Returns an in-memory contact store that also records every name for which a key was pinned. */
function watchedContacts() {
  const contacts = createInMemoryContacts()
  const pinned = new Set<string>()
  return {
    ...contacts,
    pinned,
    pin(name: string, key: Uint8Array) {
      pinned.add(name)
      return contacts.pin(name, key)
    },
  }
}

export interface Sent {
  readonly address: string
  readonly text: string
  readonly replySurbs: number
}

/**
 * Creates a client that appends its frames to the list `sent`, and whose timers fire only when the test calls
 * `passTime`.
 */
export function rig(
  name: string,
  privateKey: Uint8Array,
  changes: Partial<NymchatClientDeps> = {},
) {
  const sent: Sent[] = []
  const messages: NymchatMessage[] = []
  const problems: NymchatProblem[] = []
  const faults: unknown[] = []
  const timers = new Set<() => void>()
  const contacts = watchedContacts()
  const client = createNymchatClient({
    name,
    privateKey,
    contacts,
    signatures: portableSignatures,
    secrets: randomSecrets,
    server: 'server',
    signer: p256Signer(privateKey),
    asker: {
      address: `${name}@gateway`,
      async send(address, bytes, replySurbs) {
        sent.push({ address, text: Buffer.from(bytes).toString(), replySurbs })
      },
    },
    clock: {
      startTimer(_delayMs, callback) {
        timers.add(callback)
        return () => timers.delete(callback)
      },
    },
    timeoutMs: 1_000,
    firstContact: 'look-up',
    onMessage: (message) => void messages.push(message),
    onProblem: (problem) => void problems.push(problem),
    onFault: (fault) => void faults.push(fault),
    ...changes,
  })
  const passTime = () => {
    for (const timer of [...timers]) {
      timers.delete(timer)
      timer()
    }
  }
  return { client, sent, messages, problems, faults, contacts, passTime }
}

export async function until(condition: () => boolean): Promise<void> {
  for (let i = 0; i < 10_000 && !condition(); i++) await new Promise(setImmediate)
  if (!condition()) throw new Error('It never came')
}

/** Waits until the client has done all work that needs no outside input. */
export async function idle(client: NymchatClient): Promise<void> {
  for (let i = 0; i < 20; i++) await new Promise(setImmediate)
  await client.settled()
}

export function deliverFrame(client: NymchatClient, text: string, senderTag?: string): void {
  const tag = senderTag === undefined ? {} : { senderTag: senderTag as SenderTag }
  client.hear({ bytes: new Uint8Array(Buffer.from(text)), ...tag })
}
