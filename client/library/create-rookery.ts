/**
 * Assembles a Rookery from its storage and its client, both in Node.js and in browsers. rookery.ts documents the
 * methods.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CallOptions } from '../core/connect.js'
import { ClientError } from '../core/errors.js'
import { fingerprintOf } from '../core/fingerprint.js'
import { normalName } from '../core/names/lookup.js'
import type { Conversation } from '../messaging/events.js'
import type { HomeState } from '../messaging/mail/mail.js'
import type { Messenger } from '../messaging/messenger.js'
import { historyPageMax } from '../messaging/runtime/limits.js'
import { contactsOf } from './chats/contacts.js'
import { fileCallsOf } from './chats/file-calls.js'
import { groupsOf } from './chats/groups.js'
import { profilesOf } from './chats/profiles.js'
import { TextSender } from './chats/text-sender.js'
import { checkedMessage, withChecks } from './checked-calls.js'
import { devicesOf } from './devices/devices.js'
import { nameOfKey, ownerWords, recoverName } from './devices/recovery.js'
import { replaceDevices } from './devices/replace-devices.js'
import { homeNodesOf } from './home-nodes/home-nodes.js'
import { homesSettled, isPassing } from './home-nodes/homes.js'
import { ActiveName, type ActiveNameParts } from './messenger/active-name.js'
import { fetchWaiting } from './messenger/fetching.js'
import type { InHand } from './messenger/incoming.js'
import { ownNames } from './messenger/own-names.js'
import { passesOf } from './polls/passes-of.js'
import { pollsOf } from './polls/polls-of.js'
import type { IncomingMessage, Rookery } from './rookery.js'
import { trafficOf } from './traffic.js'

/** Creates a Rookery. Closing it also closes the client and the storage. */
export async function createRookery(parts: ActiveNameParts): Promise<Rookery> {
  return rookeryOf(parts, await ownNames(parts.place))
}

const activeNames = new WeakMap<Rookery, ActiveName>()

/**
 * Returns the internal state of a Rookery. The commands of `rookery` use it; it is not part of the public interface.
 */
export function activeNameOf(rookery: Rookery): ActiveName {
  const activeName = activeNames.get(rookery)
  if (activeName === undefined) throw new TypeError('This is no Rookery of `createRookery`')
  return activeName
}

/**
 * Builds the Rookery object synchronously.
 * @param names The user's names that the storage has at this time.
 */
export function rookeryOf(parts: ActiveNameParts, names: readonly string[]): Rookery {
  const { place, client, federationId, listeners, trafficControl } = parts
  const noteActivity = () => trafficControl?.noteActivity()
  const activeName = new ActiveName(parts, names)
  const { timeoutMs } = activeName
  const sender = new TextSender(activeName, client)
  const { sendGroupFile, ...files } = fileCallsOf(activeName, sender)
  const messenger = () => activeName.messenger()
  const reading = async () => (await activeName.reading()).messenger
  const { companion, whileOpen, ...polls } = pollsOf({
    activeName,
    place,
    client,
    federationId,
    tell: listeners.tell,
    checks: parts.countChecks,
  })
  activeName.accompany(companion)
  const rookery: Rookery = {
    get name() {
      return activeName.name
    },
    federationId: bytesToHex(federationId),
    client,
    messenger,
    get homes() {
      return activeName.openMessenger?.homes ?? []
    },
    async login(call) {
      return homesSettled(await messenger(), activeName.untilOf(call))
    },
    async start() {
      await messenger()
    },
    requestCopies: async () => (await messenger()).attend(),
    flush: async () => (await messenger()).hurry(0),
    async fetch({ signal = activeName.signal } = {}) {
      return fetchWaiting(await messenger(), { signal, onProgress: () => {} })
    },
    unsent: async () => (await activeName.messaging()).pending.untried,
    async register(text, call = {}) {
      const name = normalName(text)
      const registering = activeName.expectClient().register(name, { timeoutMs, ...call })
      const { certificate, changed } = await registering
      return {
        name,
        changed,
        certificate,
        fingerprint: fingerprintOf(certificate.registration.ownerKey),
        homes: activeName.registered(name) ? await becomeReachable(rookery, call) : [],
      }
    },
    lookup: async (name, call) => activeName.expectClient().lookup(name, { timeoutMs, ...call }),
    send: (to, text, call) => sender.send(to, text, call),
    ...files,
    react: async (key, emoji) => (await messenger()).react(key, emoji),
    edit: async (key, text) => (await messenger()).edit(key, text),
    deleteForAll: async (key) => (await messenger()).deleteForAll(key),
    retry: async (key) => (await messenger()).retry(key),
    checkDeliveries: async (typed) => (await messenger()).checkDeliveries(conversationKey(typed)),
    acceptRequest: async (typed) => (await messenger()).acceptRequest(conversationKey(typed)),
    async *messages({ notes = false, signal } = {}) {
      activeName.expectOpen()
      const { messenger: one, incoming } = await activeName.messaging()
      for await (const inHand of incoming.each(signal)) {
        if (!notes && inHand.message.kind !== 'text') continue
        yield checkedMessage(incomingMessageOf(inHand, one, sender), noteActivity)
      }
    },
    groups: groupsOf({
      messenger,
      reading,
      sendGroup: (group, text, call) => sender.sendGroup(group, text, call),
      sendFile: sendGroupFile,
      untilOf: (call) => activeName.untilOf(call),
    }),
    contacts: contactsOf(messenger, reading),
    profiles: profilesOf(messenger, reading),
    devices: devicesOf({ activeName, place, federationId, tell: listeners.tell }),
    homeNodes: homeNodesOf(activeName, place.keys),
    polls,
    passes: passesOf({ activeName, place, whileOpen }),
    traffic: trafficControl && trafficOf(trafficControl),
    conversations: async () => (await reading()).conversations(),
    async archive(typed, { stays = false } = {}) {
      const one = await reading()
      const key = conversationKey(typed)
      return archived(one, key, stays || one.conversation(key)?.isMuted ? 'always' : 'until-text')
    },
    unarchive: async (typed) => archived(await reading(), conversationKey(typed), undefined),
    async mark(typed, marks = {}) {
      const one = await reading()
      const key = conversationKey(typed)
      await one.mark(key, marks)
      return conversationIn(one, key)
    },
    async setLifetime(typed, lifetimeMs) {
      const one = await messenger()
      const key = conversationKey(typed)
      await one.setLifetime(key, lifetimeMs)
      return conversationIn(one, key)
    },
    deleteConversation: async (typed) =>
      (await reading()).deleteConversation(conversationKey(typed)),
    history: async (typed, page) => (await reading()).history(conversationKey(typed), page),
    texts: async (typed, page) => (await reading()).texts(conversationKey(typed), page),
    message: async (key) => (await reading()).message(key),
    unread: async (typed) => (await activeName.reading()).marks.count(conversationKey(typed)),
    async newMessages(typed, { after, limit = 50 } = {}) {
      const { marks } = await activeName.reading()
      return marks.unshown(conversationKey(typed), Math.min(limit, historyPageMax), after)
    },
    markRead: async (messages) => (await activeName.reading()).marks.add(messages),
    async *backup(passphrase) {
      activeName.expectOpen()
      try {
        const { backupFile } = await import('./homes/backing-up.js')
        yield* backupFile(place, passphrase)
      } catch (error) {
        // If the Rookery was closed during the backup, throw `closed` instead of the resulting read error.
        activeName.expectOpen()
        throw error
      }
    },
    async words() {
      activeName.expectOpen()
      return ownerWords(place, activeName.expectName())
    },
    async recover(words, { name: typed, ...call } = {}) {
      const asked = activeName.expectClient()
      const { keyOfWords } = await import('./devices/owner-words.js')
      const privateKey = keyOfWords(words)
      const name = typed === undefined ? await nameOfKey(place, privateKey) : normalName(typed)
      if (name === undefined)
        throw new ClientError('no-name', 'Missing name: which name do these words belong to?')
      await recoverName(place, asked, { name, privateKey }, { timeoutMs, ...call })
      return { ...(await rookery.register(name, call)), changed: true }
    },
    async replaceDevices(call) {
      const asked = activeName.expectClient()
      const name = activeName.expectName()
      await replaceDevices(place, asked, name, { timeoutMs, ...call })
      activeName.registered(name)
    },
    async report(call) {
      const { makeReport } = await import('./report/make-report.js')
      return makeReport({ activeName, place, client }, call)
    },
    onEvent: listeners.add,
    close: () => activeName.close(),
    [Symbol.asyncDispose]: () => activeName.close(),
  }
  activeNames.set(rookery, activeName)
  return withChecks(rookery, noteActivity)
}

function conversationKey(typed: string): string {
  return typed.startsWith('@') ? `@${normalName(typed)}` : typed
}

async function archived(
  one: Messenger,
  key: string,
  how: Parameters<Messenger['archive']>[1],
): Promise<Conversation> {
  await one.archive(key, how)
  return conversationIn(one, key)
}

/**
 * Returns the conversation with this key.
 * @throws ClientError `unknown-name`
 */
function conversationIn(one: Messenger, key: string): Conversation {
  const conversation = one.conversation(key)
  if (conversation !== undefined) return conversation
  throw new ClientError('unknown-name', 'This conversation no longer exists.')
}

/**
 * Logs in after a registration, and returns the state of the home nodes. It ignores temporary failures, because the
 * name is registered in any case.
 */
async function becomeReachable(rookery: Rookery, call: CallOptions): Promise<readonly HomeState[]> {
  try {
    return await rookery.login(call)
  } catch (error) {
    if (isPassing(error)) return rookery.homes
    throw error
  }
}

function incomingMessageOf(
  { message, done }: InHand,
  messenger: Messenger,
  sender: TextSender,
): IncomingMessage {
  const { conversation: key, id, sender: writer } = message
  const conversation = messenger.conversation(key)
  const group = conversation?.kind === 'group' ? conversation : undefined
  return {
    ...message,
    ...(group && { group }),
    done,
    reply(text, call) {
      const answer = { ...call, replyTo: id }
      return group ? sender.sendGroup(key, text, answer) : sender.send(writer, text, answer)
    },
  }
}
