/** Lets a test act as a member whose client ignores the rules. */
import { type Content, encodeContent } from '../../../client/messaging/content/content.js'
import { encodeInner } from '../../../client/messaging/content/envelope-content.js'
import { seal } from '../../../client/messaging/envelope/envelope.js'
import { openEngine } from '../../../client/messaging/mls/engine.js'
import { decodeGroup } from '../../../client/messaging/mls/group.js'
import { encrypt } from '../../../client/messaging/mls/messages.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { type Device, federationId } from './people.js'

/** Sends any content, and resolves when the victim has processed it. `storedAtMs` is its arrival in the victim's mailbox. */
export type Forger = (victim: Device, content: Content, storedAtMs?: number) => Promise<void>

/**
 * Stops the device's own client, and takes over the keys that it has for a conversation. The forger never follows a commit, like
 * an old copy of a home.
 */
export async function takeOver(device: Device, conversation: string): Promise<Forger> {
  const { random, office, clock } = device.world
  await device.messenger.close()
  const key = (await device.memory.get('conversations', conversation))?.groups[0] ?? ''
  const row = await device.memory.get('states', key)
  if (row === undefined) throw new Error(`${device.name} has no keys for ${conversation}.`)
  const engine = await openEngine({
    name: device.name,
    signer: device.signer,
    signatures: portableSignatures,
    random,
    isCertified: () => true,
  })
  let group = decodeGroup(engine, row.state)
  return async (victim, content, storedAtMs = clock.nowMs()) => {
    const encrypted = await encrypt(engine, group, encodeContent(content))
    group = encrypted.group
    const envelope = await seal({
      federationId,
      name: victim.name,
      deviceKeys: [victim.signer.publicKey],
      inner: encodeInner(encrypted.message),
      random,
    })
    const deliver = office.direct.get(victim.address)
    if (deliver === undefined) throw new Error(`${victim.name} is not online.`)
    await deliver({ messageId: random(16), envelope, storedAtMs })
    await clock.pass(1_000)
  }
}

/** Returns everything that the user sees of a conversation. */
export async function shown({ messenger }: Device, key: string) {
  const history = await messenger.history(key, { limit: 200 })
  const messages = history.map(({ state: _, deliveries: __, ...message }) => message)
  return { conversation: messenger.conversation(key), messages, profiles: messenger.profiles() }
}
