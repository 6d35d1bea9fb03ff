/** The table of JSON-RPC methods of an open home. docs/serve.md lists them. */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import {
  ClientError,
  createRecoveryPhrase,
  fingerprintOf,
  normalizeName,
  parseDeviceCode,
} from '../../library/helpers.js'
import { devicesFromLookup, loginPublicKeyOf } from '../../library/home.js'
import {
  contactToJson,
  deviceToJson,
  historyTransferData,
  homeNodeData,
  settledHomeData,
} from '../answers/json-results.js'
import { conversationToJson, joinRequestData, sentMessageToJson } from '../answers/message-data.js'
import { certificateToJson } from '../answers/name-data.js'
import { loadNameStatuses } from '../answers/own-states.js'
import { chatRequests } from './chat-requests.js'
import { newKeyParameters, ownerParameters } from './common-parameters.js'
import { defineMethod } from './define-method.js'
import { deviceLabelRequests } from './device-label-requests.js'
import { federationRecoveryRequests } from './federation-recovery-requests.js'
import { streamFileLazily } from './files.js'
import { groupLinkRequests, groupPictureRequests, groupRoleRequests } from './group-requests.js'
import { messageRequests, wait } from './message-requests.js'
import { nameRequests } from './name-requests.js'
import { noticeRequests } from './notice-requests.js'
import {
  optionalParameter,
  type Parameters,
  text,
  texts,
  timeoutMs,
  wholeNumberParameter,
  yesOrNo,
} from './parameters.js'
import { pollRequests } from './poll-requests.js'
import {
  changeProfile,
  loadProfileLookup,
  ownProfileData,
  readProfilePictureAsBase64,
} from './profiles.js'
import { queryRequests } from './query-requests.js'
import { recordRequests } from './record-requests.js'
import {
  addDevice,
  addHomeNodes,
  moveHomeNode,
  removeDevice,
  removeHomeNode,
  requireClient,
  resolveOwnDevice,
  runDeviceChangeAndSummarise,
} from './registration-changes.js'
import { trafficRequests } from './traffic-requests.js'

const group = text
const removalParameters = { leaveSilent: optionalParameter(yesOrNo), ...ownerParameters }

export const requests = {
  ...nameRequests,
  ...queryRequests,
  ...recordRequests,
  ...messageRequests,
  ...chatRequests,
  ...groupLinkRequests,
  ...groupRoleRequests,
  ...groupPictureRequests,
  ...deviceLabelRequests,
  ...pollRequests,
  ...trafficRequests,
  ...federationRecoveryRequests,
  ...noticeRequests,
  whoami: defineMethod({}, async (_, { rookery, home }) => ({
    home: home.folder,
    name: rookery.name,
    isOnline: rookery.client !== undefined,
    ...(await loadNameStatuses(home)),
  })),
  report: defineMethod({ timeoutMs }, async (options, { rookery }) => ({
    ...(await rookery.report(options)),
  })),
  words: defineMethod({ passphrase: text }, async ({ passphrase }, { rookery, home }) => {
    await home.keys.verifyPassphrase(passphrase)
    return { name: rookery.name, words: await rookery.words() }
  }),
  newWords: defineMethod({}, async () => ({ newWords: await createRecoveryPhrase() })),
  recover: defineMethod(
    { words: text, name: optionalParameter(text), ...newKeyParameters, timeoutMs },
    async ({ words, ...options }, { rookery }) => {
      const { certificate, changed, homes } = await rookery.recover(words, options)
      const shown = certificateToJson(certificate, requireClient(rookery).manifests)
      return { ...shown, changed, homes: homes.map(settledHomeData) }
    },
  ),
  'devices.list': defineMethod({ name: text, timeoutMs }, async (params, { rookery, home }) => {
    const { name: nameInput, ...options } = params
    const { name, sequence, devices } = await devicesFromLookup(
      home,
      await rookery.lookup(nameInput, options),
    )
    return { name, sequence, devices: devices.map(deviceToJson) }
  }),
  'devices.request': defineMethod({ name: text }, async ({ name: nameInput }, { rookery }) => {
    const code = await rookery.devices.request(nameInput)
    const { name, key } = parseDeviceCode(code, hexToBytes(rookery.federationId))
    return { name, code, key: bytesToHex(key), fingerprint: fingerprintOf(key) }
  }),
  'devices.add': defineMethod(
    { code: text, ...ownerParameters },
    async ({ code, ...options }, { rookery }) => addDevice(rookery, code, options),
  ),
  'devices.remove': defineMethod(
    { device: text, ...ownerParameters },
    async ({ device, ...options }, { rookery }) => removeDevice(rookery, device, options),
  ),
  'devices.lost': defineMethod(
    {
      backup: optionalParameter(text),
      passphrase: optionalParameter(text),
      ...newKeyParameters,
      ...ownerParameters,
    },
    async ({ backup: file, ...options }, { rookery }) => {
      const backup = file === undefined ? {} : { backup: streamFileLazily(file) }
      return runDeviceChangeAndSummarise((callbacks) =>
        rookery.devices.lost({ ...options, ...backup, ...callbacks }),
      )
    },
  ),
  'devices.toBring': defineMethod({}, async (_, { rookery }) => ({
    ...(await rookery.devices.toBring()),
  })),
  'devices.bring': defineMethod(
    { device: text, timeoutMs },
    async ({ device, ...options }, { rookery }) => {
      const key = await resolveOwnDevice(rookery, device, options)
      return historyTransferData(await rookery.devices.bring(key))
    },
  ),
  'devices.bringing': defineMethod({}, async (_, { rookery }) => ({
    transfers: (await rookery.devices.bringing()).map(historyTransferData),
  })),
  'devices.stopBringing': defineMethod(
    { device: text, timeoutMs },
    async ({ device, ...options }, { rookery }) => {
      await rookery.devices.stopBringing(await resolveOwnDevice(rookery, device, options))
      return {}
    },
  ),
  'homeNodes.list': defineMethod({ timeoutMs }, async (options, { rookery }) => ({
    name: rookery.name,
    homes: (await rookery.homeNodes.list(options)).map(homeNodeData),
  })),
  'homeNodes.add': defineMethod(
    { nodes: optionalParameter(texts), ...ownerParameters },
    async ({ nodes = [], ...options }, { rookery }) => addHomeNodes(rookery, nodes, options),
  ),
  'homeNodes.remove': defineMethod(
    { node: text, ...removalParameters },
    async (params, { rookery }) => {
      const { node, leaveSilent = false, ...options } = params
      return removeHomeNode(rookery, node, { ...options, leaveSilent: () => leaveSilent })
    },
  ),
  'homeNodes.move': defineMethod(
    { from: text, to: optionalParameter(text), ...removalParameters },
    async ({ from, to, leaveSilent = false, ...options }, { rookery }) =>
      moveHomeNode(rookery, { from, to }, { ...options, leaveSilent: () => leaveSilent }),
  ),
  login: defineMethod({ timeoutMs }, async (options, { rookery, home }) => {
    const homes = (await rookery.login(options)).map(settledHomeData)
    const { name = '' } = rookery
    const device = await loginPublicKeyOf(home, name)
    return { name, device: bytesToHex(device ?? new Uint8Array()), homes }
  }),
  fetch: defineMethod({}, async ({ signal }, { rookery }) => {
    const left = await rookery.fetch({ signal })
    return { left, homes: rookery.homes.map(settledHomeData) }
  }),
  unsent: defineMethod({}, async (_, { rookery }) => ({ unsent: await rookery.unsent() })),

  conversations: defineMethod({}, async (_, { rookery }) => {
    const counted = (await rookery.conversations()).map(async (conversation) => {
      const unread = await rookery.unread(conversation.key)
      return { ...conversationToJson(conversation), unread }
    })
    return { conversations: await Promise.all(counted) }
  }),
  archive: defineMethod(
    { conversation: text, stays: optionalParameter(yesOrNo) },
    async ({ conversation, signal: _, ...options }, { rookery }) =>
      conversationToJson(await rookery.archive(conversation, options)),
  ),
  unarchive: defineMethod({ conversation: text }, async ({ conversation }, { rookery }) =>
    conversationToJson(await rookery.unarchive(conversation)),
  ),
  mark: defineMethod(
    {
      conversation: text,
      isMuted: optionalParameter(yesOrNo),
      isPinned: optionalParameter(yesOrNo),
    },
    async ({ conversation, signal: _, ...marks }, { rookery }) =>
      conversationToJson(await rookery.mark(conversation, marks)),
  ),
  setLifetime: defineMethod(
    { conversation: text, lifetimeMs: wholeNumberParameter(0, Number.MAX_SAFE_INTEGER) },
    async ({ conversation, lifetimeMs }, { rookery }) =>
      conversationToJson(await rookery.setLifetime(conversation, lifetimeMs)),
  ),
  deleteConversation: defineMethod(
    { conversation: text },
    async ({ conversation }, { rookery }) => {
      await rookery.deleteConversation(conversation)
      return {}
    },
  ),
  markRead: defineMethod({ keys: texts }, async ({ keys }, { rookery }) => {
    await rookery.markRead(keys.map((key) => ({ key, direction: 'in' })))
    return {}
  }),
  attend: defineMethod({}, async (_, { rookery }) => {
    rookery.traffic?.noteActivity()
    await (await rookery.messenger()).attend()
    return {}
  }),
  checkDeliveries: defineMethod({ conversation: text }, async ({ conversation }, { rookery }) => {
    await (await rookery.messenger()).checkDeliveries(conversation)
    return {}
  }),

  'groups.list': defineMethod({}, async (_, { rookery }) => ({
    groups: (await rookery.groups.list()).map(conversationToJson),
    joining: (await rookery.groups.joining()).map(joinRequestData),
  })),
  'groups.create': defineMethod(
    { title: text, members: texts, hasAdmins: optionalParameter(yesOrNo) },
    async ({ title, members, hasAdmins }, { rookery }) =>
      conversationToJson(await rookery.groups.create(title, members, { hasAdmins })),
  ),
  'groups.notes': defineMethod({}, async (_, { rookery }) =>
    conversationToJson(await rookery.groups.notes()),
  ),
  'groups.invite': defineMethod({ group, names: texts, timeoutMs }, async (params, { rookery }) => {
    const { group, names, ...options } = params
    return conversationToJson(await rookery.groups.invite(group, names, options))
  }),
  'groups.remove': defineMethod({ group, name: text, timeoutMs }, async (params, { rookery }) => {
    const { group, name, ...options } = params
    return conversationToJson(await rookery.groups.remove(group, name, options))
  }),
  'groups.rename': defineMethod({ group, title: text, timeoutMs }, async (params, { rookery }) => {
    const { group, title, ...options } = params
    return conversationToJson(await rookery.groups.rename(group, title, options))
  }),
  'groups.leave': defineMethod({ group, timeoutMs }, async ({ group, ...options }, { rookery }) =>
    conversationToJson(await rookery.groups.leave(group, options)),
  ),
  'groups.accept': defineMethod({ group }, async ({ group }, { rookery }) =>
    conversationToJson(await rookery.groups.accept(group)),
  ),
  'groups.dismiss': defineMethod({ group }, async ({ group }, { rookery }) => {
    await rookery.groups.dismiss(group)
    return {}
  }),
  'groups.recreate': defineMethod({ group, reason: text }, async ({ group, reason }, { rookery }) =>
    conversationToJson(await rookery.groups.recreate(group, reason)),
  ),

  'contacts.list': defineMethod({}, async (_, { rookery }) => {
    // Use the list of conversations instead of the messenger, so that this also works in a restored home without an
    // active name.
    const conversations = await rookery.conversations()
    const conversation = (key: string) => conversations.find((one) => one.key === key)
    const contacts = await rookery.contacts.list()
    const profileOf = await loadProfileLookup(rookery)
    return {
      contacts: contacts.map((contact) => ({
        ...contactToJson({ conversation }, contact),
        ...profileOf(contact),
      })),
    }
  }),
  'contacts.check': defineMethod(
    { name: text, timeoutMs },
    async ({ name, ...options }, { rookery }) => {
      const contact = await rookery.contacts.check(name, options)
      const safetyNumber = await rookery.contacts.safetyNumber(name)
      const profile = (await loadProfileLookup(rookery))(contact)
      return { ...contactToJson(await rookery.messenger(), contact), ...profile, safetyNumber }
    },
  ),
  'contacts.show': defineMethod({ name: text }, async ({ name }, { rookery }) => {
    const contact = (await rookery.contacts.list()).find((one) => one.name === normalizeName(name))
    if (contact === undefined) {
      throw new ClientError('unknown-name', `'${name}' is not a contact yet. Send a message first.`)
    }
    const safetyNumber = await rookery.contacts.safetyNumber(name)
    const profile = (await loadProfileLookup(rookery))(contact)
    return { ...contactToJson(await rookery.messenger(), contact), ...profile, safetyNumber }
  }),
  'contacts.lookAlikes': defineMethod({ name: text }, async ({ name }, { rookery }) => ({
    names: await rookery.contacts.lookAlikes(name),
  })),
  'contacts.accept': defineMethod({ name: text }, async ({ name }, { rookery }) => {
    const contact = await rookery.contacts.accept(name)
    return contactToJson(await rookery.messenger(), contact)
  }),
  'contacts.dismiss': defineMethod({ name: text }, async ({ name }, { rookery }) => {
    await rookery.contacts.dismiss(name)
    return {}
  }),
  'contacts.block': defineMethod({ name: text }, async ({ name }, { rookery }) =>
    contactToJson(await rookery.messenger(), await rookery.contacts.block(name)),
  ),
  'contacts.unblock': defineMethod({ name: text }, async ({ name }, { rookery }) =>
    contactToJson(await rookery.messenger(), await rookery.contacts.unblock(name)),
  ),
  'contacts.reportRecipient': defineMethod({ timeoutMs }, async (options, { rookery }) => ({
    name: await rookery.contacts.reportRecipient(options),
  })),
  'contacts.report': defineMethod(
    {
      name: text,
      to: text,
      messages: optionalParameter(texts),
      comment: optionalParameter(text),
      wait,
      timeoutMs,
    },
    async ({ name, to, ...options }, { rookery }) =>
      sentMessageToJson(await rookery.contacts.report(name, to, options)),
  ),

  'profile.show': defineMethod({}, async (_, { rookery }) =>
    ownProfileData(rookery, await rookery.profiles.own()),
  ),
  'profile.set': defineMethod(
    { displayName: optionalParameter(text), picture: optionalParameter(text) },
    async ({ displayName, picture }, { rookery }) =>
      changeProfile(rookery, { displayName, picture }),
  ),
  'profile.picture': defineMethod({ name: text }, async ({ name }, { rookery }) =>
    readProfilePictureAsBase64(rookery, name),
  ),
}

export type Method = keyof typeof requests
export type ParametersOf<Name extends Method> = Parameters<(typeof requests)[Name]['kinds']>
export type ResultOf<Name extends Method> = Awaited<ReturnType<(typeof requests)[Name]['answer']>>
