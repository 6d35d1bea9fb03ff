/**
 * Assembles a Rookery from its storage and its client, both in Node.js and in browsers. rookery.ts documents the
 * methods.
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { contextOf } from '../core/client-context.js'
import type { CallOptions } from '../core/connect.js'
import { ClientError } from '../core/errors.js'
import { fingerprintOf } from '../core/fingerprint.js'
import { normalizeName } from '../core/names/lookup.js'
import type { Conversation } from '../messaging/events.js'
import type { HomeState } from '../messaging/mail/mail.js'
import type { Messenger } from '../messaging/messenger.js'
import { historyPageMax } from '../messaging/runtime/limits.js'
import { ownerKeyLocationOf } from '../store/paper-keys.js'
import { createContactsApi } from './chats/contacts.js'
import { createFileApi } from './chats/files.js'
import { createGroupsApi } from './chats/groups.js'
import { MessageSender } from './chats/message-sender.js'
import { createProfilesApi } from './chats/profiles.js'
import { asOwner } from './devices/as-owner.js'
import { createLazyDevicesApi } from './devices/lazy-devices.js'
import { createHomeNodeMaintenance } from './home-nodes/home-node-maintenance.js'
import { createLazyHomeNodesApi } from './home-nodes/lazy-home-nodes.js'
import { isTemporaryError, waitForHomeNodes } from './home-nodes/wait-for-home-nodes.js'
import type { IncomingMessage } from './interface/messages.js'
import type { WordsOptions } from './interface/paper-keys.js'
import { ActiveName, type ActiveNameDeps } from './messenger/active-name.js'
import { withMessengerWithin } from './messenger/call-limits.js'
import { fetchAllWaiting } from './messenger/fetch-all.js'
import type { YieldedMessage } from './messenger/incoming-queue.js'
import { listNamesWithUsableKey } from './messenger/own-names.js'
import { listNameWarnings, loadNameWarnings } from './own-names/watch-own-names.js'
import { createPassesApi } from './polls/passes-api.js'
import { createPollsApi } from './polls/polls-api.js'
import { createLazyRecordsApi } from './records/lazy-records.js'
import { createConfirmationRetry } from './retry-confirmation.js'
import type { Rookery } from './rookery.js'
import { createTrafficApi } from './traffic.js'
import { addArgumentValidation, withMessageValidation } from './validate-calls.js'

/** Creates a Rookery. Closing it also closes the client and the storage. */
export async function createRookery(deps: ActiveNameDeps): Promise<Rookery> {
  return assembleRookeryObject(deps, await listNamesWithUsableKey(deps.place))
}

const activeNames = new WeakMap<Rookery, ActiveName>()

/**
 * Returns the internal state of a Rookery. The commands of `rookery` use it; it is not part of the public interface.
 */
export function activeNameStateOf(rookery: Rookery): ActiveName {
  const activeName = activeNames.get(rookery)
  if (activeName === undefined) throw new TypeError('This is no Rookery of `createRookery`')
  return activeName
}

/**
 * Builds the Rookery object synchronously.
 * @param names The user's names that the storage has at this time.
 */
export function assembleRookeryObject(deps: ActiveNameDeps, names: readonly string[]): Rookery {
  const { place: storage, client, federationId, listeners, trafficControl } = deps
  const noteActivity = () => trafficControl?.noteActivity()
  const activeName = new ActiveName(deps, names)
  const { timeoutMs } = activeName
  const sender = new MessageSender(activeName, client)
  const { sendGroupFile, sendFileTo, ...files } = createFileApi(activeName, sender)
  const messenger = () => activeName.getOrOpenMessenger()
  const readOnlyMessenger = async () => (await activeName.messagingForReading()).messenger
  const {
    backgroundTask: companion,
    whileOpen,
    ...polls
  } = createPollsApi({
    activeName,
    place: storage,
    client,
    federationId,
    tell: listeners.tell,
    checks: deps.countChecks,
  })
  const homeNodeMaintenance = createHomeNodeMaintenance(activeName, deps)
  activeName.addBackgroundTask(companion)
  activeName.addBackgroundTask(homeNodeMaintenance)
  activeName.addBackgroundTask(createConfirmationRetry(activeName, deps))
  const { renewRecords, ...records } = createLazyRecordsApi(activeName, deps)
  const recoveries = async () =>
    (await import('./federation-recovery/recovery-api.js')).createRecoveryApi({
      activeName,
      storage,
      repairHomeNodes: homeNodeMaintenance.check,
    })
  const changeName = (
    action: 'register' | 'rotate' | 'retire',
    text: string,
    call: CallOptions & WordsOptions = {},
  ) =>
    asOwner(
      { storage, client: activeName.requireClient(), name: normalizeName(text) },
      call,
      (owner) => owner.client[action](owner.name, { timeoutMs, ...call }),
    ).then(async (changed) => {
      await renewRecords(changed.name, call)
      return changed
    })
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
    get suspension() {
      return client && contextOf(client).suspensions.of(activeName.name ?? '')
    },
    get freshness() {
      return client?.freshness
    },
    async operators(call = {}) {
      return (await import('./home-nodes/operators.js')).findOperators(activeName, call)
    },
    login: (call) =>
      withMessengerWithin(messenger, { signal: call?.signal }, (opened) =>
        waitForHomeNodes(opened, activeName.waitLimitsFor(call)),
      ),
    async start() {
      await messenger()
    },
    requestCopies: async () => (await messenger()).attend(),
    flush: async () => (await messenger()).hurry(0),
    fetch: ({ signal } = {}) =>
      withMessengerWithin(messenger, { signal }, async (opened) => {
        await homeNodeMaintenance.check()
        return fetchAllWaiting(opened, {
          signal: signal ?? activeName.signal,
          onProgress: () => {},
        })
      }),
    unsent: async () => (await activeName.getOrOpenMessaging()).pending.untried,
    async register(text, call = {}) {
      const { name, certificate, changed } = await changeName('register', text, call)
      return {
        name,
        changed,
        certificate,
        fingerprint: fingerprintOf(certificate.registration.ownerKey),
        homes: activeName.activateIfNoneActive(name)
          ? await loginAfterRegistration(rookery, call)
          : [],
      }
    },
    rotate: (name, call) => changeName('rotate', name, call),
    retire: (name, call) => changeName('retire', name, call),
    async ownerKeyLocation() {
      activeName.assertOpen()
      const name = activeName.requireName()
      const location = await ownerKeyLocationOf(storage, name)
      const conflict = client && contextOf(client).federation.recovery.conflicts.get(name)
      const isUndone =
        conflict &&
        conflict.current?.registration.ownerKey.join() !==
          conflict.pinned.registration.ownerKey.join()
      return location === 'paper' && isUndone ? 'pending' : location
    },
    lookup: async (name, call) => activeName.requireClient().lookup(name, { timeoutMs, ...call }),
    send: (to, text, call) => sender.send(to, text, call),
    ...files,
    ...records,
    react: async (key, emoji) => (await messenger()).react(key, emoji),
    edit: async (key, text) => (await messenger()).edit(key, text),
    deleteForAll: async (key) => (await messenger()).deleteForAll(key),
    deleteForMe: async (keys) => (await readOnlyMessenger()).deleteForMe(keys),
    forward: async (key, input, options = {}) =>
      (await import('./chats/forward.js')).forwardMessage(
        { activeName, sender, sendFileTo },
        key,
        normalConversationKey(input),
        options,
      ),
    retry: async (key) => (await messenger()).retry(key),
    checkDeliveries: async (input) =>
      (await messenger()).checkDeliveries(normalConversationKey(input)),
    acceptRequest: async (input) => (await messenger()).acceptRequest(normalConversationKey(input)),
    async *messages({ notes = false, signal } = {}) {
      activeName.assertOpen()
      const { messenger: activeMessenger, incoming } = await activeName.getOrOpenMessaging()
      for await (const yielded of incoming.iterateMessages(signal)) {
        if (!notes && yielded.message.kind !== 'text') continue
        yield withMessageValidation(
          toIncomingMessage(yielded, activeMessenger, sender),
          noteActivity,
        )
      }
    },
    groups: createGroupsApi({
      messenger,
      reading: readOnlyMessenger,
      sendGroup: (group, text, call) => sender.sendToGroup(group, text, call),
      sendFile: sendGroupFile,
      untilOf: (call) => activeName.waitLimitsFor(call),
    }),
    contacts: createContactsApi(messenger, readOnlyMessenger, { activeName, sender }),
    profiles: createProfilesApi(messenger, readOnlyMessenger),
    devices: createLazyDevicesApi({
      activeName,
      place: storage,
      federationId,
      tell: listeners.tell,
    }),
    nameWarnings: {
      async list() {
        activeName.assertOpen()
        return listNameWarnings(storage)
      },
      async dismiss(id) {
        activeName.assertOpen()
        await (await loadNameWarnings()).dismissWarning(storage, id)
      },
    },
    homeNodes: createLazyHomeNodesApi(activeName, storage),
    federationRecovery: {
      status: async () => (await recoveries()).status(),
      check: async (call) => (await recoveries()).check(call),
      accept: async (fingerprint, call) => (await recoveries()).accept(fingerprint, call),
      acceptName: async (name) => (await recoveries()).acceptName(name),
      repeatChanges: async (name, call) => (await recoveries()).repeatChanges(name, call),
    },
    polls,
    passes: createPassesApi({ activeName, place: storage, whileOpen }),
    traffic: trafficControl && createTrafficApi(trafficControl),
    conversations: async () => (await readOnlyMessenger()).conversations(),
    async archive(input, { stays = false } = {}) {
      const activeMessenger = await readOnlyMessenger()
      const key = normalConversationKey(input)
      return setConversationArchived(
        activeMessenger,
        key,
        stays || activeMessenger.conversation(key)?.isMuted ? 'always' : 'until-text',
      )
    },
    unarchive: async (input) =>
      setConversationArchived(await readOnlyMessenger(), normalConversationKey(input), undefined),
    async mark(input, marks = {}) {
      const activeMessenger = await readOnlyMessenger()
      const key = normalConversationKey(input)
      await activeMessenger.mark(key, marks)
      return requireConversation(activeMessenger, key)
    },
    async setLifetime(input, lifetimeMs) {
      const activeMessenger = await messenger()
      const key = normalConversationKey(input)
      await activeMessenger.setLifetime(key, lifetimeMs)
      return requireConversation(activeMessenger, key)
    },
    deleteConversation: async (input) =>
      (await readOnlyMessenger()).deleteConversation(normalConversationKey(input)),
    async history(input, page) {
      const messaging = await activeName.messagingForReading()
      const messages = await messaging.messenger.history(normalConversationKey(input), page)
      messaging.files.resumeUploadsOf(messages)
      return messages
    },
    texts: async (input, page) =>
      (await readOnlyMessenger()).texts(normalConversationKey(input), page),
    message: async (key) => (await readOnlyMessenger()).message(key),
    unread: async (input) =>
      (await activeName.messagingForReading()).marks.count(normalConversationKey(input)),
    async newMessages(input, { after, limit = 50 } = {}) {
      const { marks } = await activeName.messagingForReading()
      return marks.listUnread(normalConversationKey(input), Math.min(limit, historyPageMax), after)
    },
    markRead: async (messages) => (await activeName.messagingForReading()).marks.add(messages),
    async *backup(passphrase) {
      activeName.assertOpen()
      try {
        const { streamEncryptedBackup } = await import('./homes/backup.js')
        yield* streamEncryptedBackup(storage, passphrase)
      } catch (error) {
        // If the Rookery was closed during the backup, throw `closed` instead of the resulting read error.
        activeName.assertOpen()
        throw error
      }
    },
    async words() {
      activeName.assertOpen()
      const { recoveryPhraseOf } = await import('./devices/recovery.js')
      return recoveryPhraseOf(storage, activeName.requireName())
    },
    async recover(words, { name: input, ...call } = {}) {
      const onlineClient = activeName.requireClient()
      const { parseRecoveryPhrase } = await import('./devices/recovery-phrase.js')
      const { nameOfKey, recoverFromWords } = await import('./devices/recovery.js')
      const privateKey = parseRecoveryPhrase(words)
      const name = input === undefined ? await nameOfKey(storage, privateKey) : normalizeName(input)
      if (name === undefined)
        throw new ClientError('no-name', 'Missing name: which name do these words belong to?')
      const owner = { storage, client: onlineClient, name }
      await recoverFromWords(owner, { words, privateKey }, { timeoutMs, ...call })
      const { newWords = [], storesNewKey: _, ...timed } = call
      return { ...(await rookery.register(name, { ...timed, words: newWords })), changed: true }
    },
    async replaceDevices(call = {}) {
      const onlineClient = activeName.requireClient()
      const name = activeName.requireName()
      const { replaceBackedUpDevices } = await import('./devices/replace-devices.js')
      await asOwner({ storage, client: onlineClient, name }, call, (owner) =>
        replaceBackedUpDevices(owner.storage, owner.client, name, { timeoutMs, ...call }),
      )
      activeName.activateIfNoneActive(name)
    },
    async invite() {
      activeName.assertOpen()
      const { currentInviteOf } = await import('./homes/current-invite.js')
      const invite = await currentInviteOf(storage, client)
      if (invite !== undefined) return invite
      throw new ClientError('unreachable', 'This Rookery was opened offline.')
    },
    async report(call) {
      const { buildProblemReport } = await import('./report/make-report.js')
      return buildProblemReport({ activeName, place: storage, client }, call)
    },
    onEvent: listeners.add,
    close: () => activeName.close(),
    [Symbol.asyncDispose]: () => activeName.close(),
  }
  activeNames.set(rookery, activeName)
  return addArgumentValidation(rookery, noteActivity)
}

function normalConversationKey(input: string): string {
  return input.startsWith('@') ? `@${normalizeName(input)}` : input
}

async function setConversationArchived(
  activeMessenger: Messenger,
  key: string,
  how: Parameters<Messenger['archive']>[1],
): Promise<Conversation> {
  await activeMessenger.archive(key, how)
  return requireConversation(activeMessenger, key)
}

/**
 * Returns the conversation with this key.
 * @throws ClientError `unknown-name`
 */
function requireConversation(activeMessenger: Messenger, key: string): Conversation {
  const conversation = activeMessenger.conversation(key)
  if (conversation !== undefined) return conversation
  throw new ClientError('unknown-name', 'This conversation no longer exists.')
}

/**
 * Logs in after a registration, and returns the state of the home nodes. It ignores temporary failures, because the
 * name is registered in any case.
 */
async function loginAfterRegistration(
  rookery: Rookery,
  call: CallOptions,
): Promise<readonly HomeState[]> {
  try {
    return await rookery.login(call)
  } catch (error) {
    if (isTemporaryError(error)) return rookery.homes
    throw error
  }
}

function toIncomingMessage(
  { message, done }: YieldedMessage,
  messenger: Messenger,
  sender: MessageSender,
): IncomingMessage {
  const { conversation: key, id, sender: writer } = message
  const conversation = messenger.conversation(key)
  const group = conversation?.kind === 'group' ? conversation : undefined
  return {
    ...message,
    ...(group && { group }),
    done,
    reply(text, call) {
      const replyOptions = { ...call, replyTo: id }
      return group
        ? sender.sendToGroup(key, text, replyOptions)
        : sender.send(writer, text, replyOptions)
    },
  }
}
