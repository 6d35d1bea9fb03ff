/** The table of JSON-RPC methods of an open home. docs/serve.md lists them. */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import {
  ClientError,
  fingerprintOf,
  historyPageMax,
  normalName,
  parseDeviceCode,
} from '../../library/helpers.js'
import { listedDevices, loginKeyOf } from '../../library/home.js'
import type { FileProgress, Message } from '../../library/index.js'
import {
  contactData,
  deviceData,
  historyData,
  homeNodeData,
  settledHomeData,
} from '../answers/answer-data.js'
import { conversationData, joiningData, messageData } from '../answers/message-data.js'
import { certificateData } from '../answers/name-data.js'
import { ownStates } from '../answers/own-states.js'
import { chatRequests } from './chat-requests.js'
import { fileAt, fileToSend, saveFileOf } from './files.js'
import { groupLinkRequests, groupRoleRequests } from './group-requests.js'
import { nameRequests } from './name-requests.js'
import {
  bytes,
  oneOf,
  optional,
  type Parameters,
  text,
  texts,
  timeoutMs,
  wholeNumber,
  yesOrNo,
} from './parameters.js'
import {
  addDevice,
  addHomeNodes,
  changeDevices,
  clientOf,
  moveHomeNode,
  otherDevice,
  removeDevice,
  removeHomeNode,
} from './place-changes.js'
import { pollRequests } from './poll-requests.js'
import { changeProfile, ownProfileData, pictureData, profileDataOf } from './profiles.js'
import { request } from './request.js'
import { trafficRequests } from './traffic-requests.js'

const waitWords = ['written', 'stored', 'delivered'] as const
const group = text
const pixels = optional(wholeNumber(1, 1_000_000))
const attaching = {
  path: text,
  name: optional(text),
  text: optional(text),
  preview: optional(bytes),
  width: pixels,
  height: pixels,
  durationMs: optional(wholeNumber(0, 2 ** 32 - 1)),
  keepDetails: optional(yesOrNo),
  original: optional(yesOrNo),
  replyTo: optional(text),
  wait: optional(oneOf(waitWords)),
  timeoutMs,
}
const place = wholeNumber(0, Number.MAX_SAFE_INTEGER)
const leaving = { leaveSilent: optional(yesOrNo), timeoutMs }
const writing = { text, wait: optional(oneOf(waitWords)), replyTo: optional(text), timeoutMs }

export const requests = {
  ...nameRequests,
  ...chatRequests,
  ...groupLinkRequests,
  ...groupRoleRequests,
  ...pollRequests,
  ...trafficRequests,
  whoami: request({}, async (_, { rookery, home }) => ({
    home: home.folder,
    name: rookery.name,
    isOnline: rookery.client !== undefined,
    ...(await ownStates(home)),
  })),
  report: request({ timeoutMs }, async (options, { rookery }) => ({
    ...(await rookery.report(options)),
  })),
  words: request({ passphrase: text }, async ({ passphrase }, { rookery, home }) => {
    await home.keys.expectPassphrase(passphrase)
    return { name: rookery.name, words: await rookery.words() }
  }),
  recover: request(
    { words: text, name: optional(text), timeoutMs },
    async ({ words, ...options }, { rookery }) => {
      const { certificate, changed, homes } = await rookery.recover(words, options)
      const shown = certificateData(certificate, clientOf(rookery).manifests)
      return { ...shown, changed, homes: homes.map(settledHomeData) }
    },
  ),
  'devices.list': request({ name: text, timeoutMs }, async (said, { rookery, home }) => {
    const { name: asked, ...options } = said
    const { name, sequence, devices } = await listedDevices(
      home,
      await rookery.lookup(asked, options),
    )
    return { name, sequence, devices: devices.map(deviceData) }
  }),
  'devices.request': request({ name: text }, async ({ name: asked }, { rookery }) => {
    const code = await rookery.devices.request(asked)
    const { name, key } = parseDeviceCode(code, hexToBytes(rookery.federationId))
    return { name, code, key: bytesToHex(key), fingerprint: fingerprintOf(key) }
  }),
  'devices.add': request({ code: text, timeoutMs }, async ({ code, ...options }, { rookery }) =>
    addDevice(rookery, code, options),
  ),
  'devices.remove': request(
    { device: text, timeoutMs },
    async ({ device, ...options }, { rookery }) => removeDevice(rookery, device, options),
  ),
  'devices.lost': request(
    { backup: optional(text), passphrase: optional(text), timeoutMs },
    async ({ backup: file, ...options }, { rookery }) => {
      const backup = file === undefined ? {} : { backup: fileAt(file) }
      return changeDevices((told) => rookery.devices.lost({ ...options, ...backup, ...told }))
    },
  ),
  'devices.toBring': request({}, async (_, { rookery }) => ({
    ...(await rookery.devices.toBring()),
  })),
  'devices.bring': request(
    { device: text, timeoutMs },
    async ({ device, ...options }, { rookery }) => {
      const key = await otherDevice(rookery, device, options)
      return historyData(await rookery.devices.bring(key))
    },
  ),
  'devices.bringing': request({}, async (_, { rookery }) => ({
    transfers: (await rookery.devices.bringing()).map(historyData),
  })),
  'devices.stopBringing': request(
    { device: text, timeoutMs },
    async ({ device, ...options }, { rookery }) => {
      await rookery.devices.stopBringing(await otherDevice(rookery, device, options))
      return {}
    },
  ),
  'homeNodes.list': request({ timeoutMs }, async (options, { rookery }) => ({
    name: rookery.name,
    homes: (await rookery.homeNodes.list(options)).map(homeNodeData),
  })),
  'homeNodes.add': request(
    { nodes: optional(texts), timeoutMs },
    async ({ nodes = [], ...options }, { rookery }) => addHomeNodes(rookery, nodes, options),
  ),
  'homeNodes.remove': request({ node: text, ...leaving }, async (said, { rookery }) => {
    const { node, leaveSilent = false, ...options } = said
    return removeHomeNode(rookery, node, { ...options, leaveSilent: () => leaveSilent })
  }),
  'homeNodes.move': request(
    { from: text, to: optional(text), ...leaving },
    async ({ from, to, leaveSilent = false, ...options }, { rookery }) =>
      moveHomeNode(rookery, { from, to }, { ...options, leaveSilent: () => leaveSilent }),
  ),
  login: request({ timeoutMs }, async (options, { rookery, home }) => {
    const homes = (await rookery.login(options)).map(settledHomeData)
    const { name = '' } = rookery
    const device = await loginKeyOf(home, name)
    return { name, device: bytesToHex(device ?? new Uint8Array()), homes }
  }),
  fetch: request({}, async ({ signal }, { rookery }) => {
    const left = await rookery.fetch({ signal })
    return { left, homes: rookery.homes.map(settledHomeData) }
  }),
  unsent: request({}, async (_, { rookery }) => ({ unsent: await rookery.unsent() })),

  send: request({ to: text, ...writing }, async ({ to, text, ...options }, { rookery }) =>
    sentData(await rookery.send(to, text, options)),
  ),
  sendFile: request({ to: text, ...attaching }, async ({ to, ...file }, { rookery }) =>
    sentData(await rookery.sendFile(to, ...(await fileToSend(file)))),
  ),
  saveFile: request({ key: text, path: text, timeoutMs }, async (said, { rookery }) =>
    saveFileOf(rookery, said),
  ),
  retryFile: request({ key: text }, async ({ key }, { rookery }) => {
    await rookery.retryFile(key)
    return {}
  }),
  stopFile: request({ key: text }, async ({ key }, { rookery }) => {
    await rookery.stopFile(key)
    return {}
  }),
  filesUnderWay: request({}, async (_, { rookery }) => ({
    files: (await rookery.filesUnderWay()).map(progressData),
  })),
  react: request({ key: text, emoji: text }, async ({ key, emoji }, { rookery }) =>
    placedData(await rookery.react(key, emoji)),
  ),
  edit: request({ key: text, text }, async ({ key, text }, { rookery }) =>
    placedData(await rookery.edit(key, text)),
  ),
  deleteForAll: request({ key: text }, async ({ key }, { rookery }) =>
    placedData(await rookery.deleteForAll(key)),
  ),
  message: request({ key: text }, async ({ key }, { rookery }) => {
    const message = await rookery.message(key)
    if (message !== undefined) return placedData(message)
    throw new ClientError('unknown-name', 'Message not found.')
  }),
  conversations: request({}, async (_, { rookery }) => {
    const counted = (await rookery.conversations()).map(async (conversation) => {
      const unread = await rookery.unread(conversation.key)
      return { ...conversationData(conversation), unread }
    })
    return { conversations: await Promise.all(counted) }
  }),
  archive: request(
    { conversation: text, stays: optional(yesOrNo) },
    async ({ conversation, signal: _, ...options }, { rookery }) =>
      conversationData(await rookery.archive(conversation, options)),
  ),
  unarchive: request({ conversation: text }, async ({ conversation }, { rookery }) =>
    conversationData(await rookery.unarchive(conversation)),
  ),
  mark: request(
    { conversation: text, isMuted: optional(yesOrNo), isPinned: optional(yesOrNo) },
    async ({ conversation, signal: _, ...marks }, { rookery }) =>
      conversationData(await rookery.mark(conversation, marks)),
  ),
  setLifetime: request(
    { conversation: text, lifetimeMs: wholeNumber(0, Number.MAX_SAFE_INTEGER) },
    async ({ conversation, lifetimeMs }, { rookery }) =>
      conversationData(await rookery.setLifetime(conversation, lifetimeMs)),
  ),
  deleteConversation: request({ conversation: text }, async ({ conversation }, { rookery }) => {
    await rookery.deleteConversation(conversation)
    return {}
  }),
  history: request(
    {
      conversation: text,
      before: optional(place),
      limit: optional(wholeNumber(1, historyPageMax)),
    },
    async ({ conversation, ...page }, { rookery }) => ({
      messages: (await rookery.history(conversation, page)).map(placedData),
    }),
  ),

  newMessages: request(
    { conversation: text, after: optional(place), limit: optional(wholeNumber(1, historyPageMax)) },
    async ({ conversation, ...page }, { rookery }) => ({
      messages: (await rookery.newMessages(conversation, page)).map(placedData),
    }),
  ),
  markRead: request({ keys: texts }, async ({ keys }, { rookery }) => {
    await rookery.markRead(keys.map((key) => ({ key, direction: 'in' })))
    return {}
  }),
  attend: request({}, async (_, { rookery }) => {
    rookery.traffic?.noteActivity()
    await (await rookery.messenger()).attend()
    return {}
  }),
  checkDeliveries: request({ conversation: text }, async ({ conversation }, { rookery }) => {
    await (await rookery.messenger()).checkDeliveries(conversation)
    return {}
  }),

  'groups.list': request({}, async (_, { rookery }) => ({
    groups: (await rookery.groups.list()).map(conversationData),
    joining: (await rookery.groups.joining()).map(joiningData),
  })),
  'groups.create': request(
    { title: text, members: texts, hasAdmins: optional(yesOrNo) },
    async ({ title, members, hasAdmins }, { rookery }) =>
      conversationData(await rookery.groups.create(title, members, { hasAdmins })),
  ),
  'groups.send': request({ group, ...writing }, async ({ group, text, ...options }, { rookery }) =>
    sentData(await rookery.groups.send(group, text, options)),
  ),
  'groups.sendFile': request({ group, ...attaching }, async (said, { rookery }) => {
    const { group, ...file } = said
    return sentData(await rookery.groups.sendFile(group, ...(await fileToSend(file))))
  }),
  'groups.invite': request({ group, names: texts, timeoutMs }, async (said, { rookery }) => {
    const { group, names, ...options } = said
    return conversationData(await rookery.groups.invite(group, names, options))
  }),
  'groups.remove': request({ group, name: text, timeoutMs }, async (said, { rookery }) => {
    const { group, name, ...options } = said
    return conversationData(await rookery.groups.remove(group, name, options))
  }),
  'groups.rename': request({ group, title: text, timeoutMs }, async (said, { rookery }) => {
    const { group, title, ...options } = said
    return conversationData(await rookery.groups.rename(group, title, options))
  }),
  'groups.leave': request({ group, timeoutMs }, async ({ group, ...options }, { rookery }) =>
    conversationData(await rookery.groups.leave(group, options)),
  ),
  'groups.accept': request({ group }, async ({ group }, { rookery }) =>
    conversationData(await rookery.groups.accept(group)),
  ),
  'groups.dismiss': request({ group }, async ({ group }, { rookery }) => {
    await rookery.groups.dismiss(group)
    return {}
  }),
  'groups.recreate': request({ group, reason: text }, async ({ group, reason }, { rookery }) =>
    conversationData(await rookery.groups.recreate(group, reason)),
  ),

  'contacts.list': request({}, async (_, { rookery }) => {
    // Use the list of conversations instead of the messenger, so that this also works in a restored home without an
    // active name.
    const conversations = await rookery.conversations()
    const conversation = (key: string) => conversations.find((one) => one.key === key)
    const contacts = await rookery.contacts.list()
    const profileOf = await profileDataOf(rookery)
    return {
      contacts: contacts.map((contact) => ({
        ...contactData({ conversation }, contact),
        ...profileOf(contact),
      })),
    }
  }),
  'contacts.check': request(
    { name: text, timeoutMs },
    async ({ name, ...options }, { rookery }) => {
      const contact = await rookery.contacts.check(name, options)
      const safetyNumber = await rookery.contacts.safetyNumber(name)
      const profile = (await profileDataOf(rookery))(contact)
      return { ...contactData(await rookery.messenger(), contact), ...profile, safetyNumber }
    },
  ),
  'contacts.show': request({ name: text }, async ({ name }, { rookery }) => {
    const contact = (await rookery.contacts.list()).find((one) => one.name === normalName(name))
    if (contact === undefined) {
      throw new ClientError('unknown-name', `'${name}' is not a contact yet. Send a message first.`)
    }
    const safetyNumber = await rookery.contacts.safetyNumber(name)
    const profile = (await profileDataOf(rookery))(contact)
    return { ...contactData(await rookery.messenger(), contact), ...profile, safetyNumber }
  }),
  'contacts.lookAlikes': request({ name: text }, async ({ name }, { rookery }) => ({
    names: await rookery.contacts.lookAlikes(name),
  })),
  'contacts.accept': request({ name: text }, async ({ name }, { rookery }) => {
    const contact = await rookery.contacts.accept(name)
    return contactData(await rookery.messenger(), contact)
  }),
  'contacts.dismiss': request({ name: text }, async ({ name }, { rookery }) => {
    await rookery.contacts.dismiss(name)
    return {}
  }),
  'contacts.block': request({ name: text }, async ({ name }, { rookery }) =>
    contactData(await rookery.messenger(), await rookery.contacts.block(name)),
  ),
  'contacts.unblock': request({ name: text }, async ({ name }, { rookery }) =>
    contactData(await rookery.messenger(), await rookery.contacts.unblock(name)),
  ),

  'profile.show': request({}, async (_, { rookery }) =>
    ownProfileData(rookery, await rookery.profiles.own()),
  ),
  'profile.set': request(
    { displayName: optional(text), picture: optional(text) },
    async ({ displayName, picture }, { rookery }) =>
      changeProfile(rookery, { displayName, picture }),
  ),
  'profile.picture': request({ name: text }, async ({ name }, { rookery }) =>
    pictureData(rookery, name),
  ),
}

export type Method = keyof typeof requests
export type ParametersOf<Name extends Method> = Parameters<(typeof requests)[Name]['kinds']>
export type AnswerOf<Name extends Method> = Awaited<ReturnType<(typeof requests)[Name]['answer']>>

/** Converts a message to JSON, including its position `place`, which `history` accepts as `before`. */
export function placedData(message: Message) {
  return { ...messageData(message), place: message.place }
}

export function progressData({ kind, ...progress }: FileProgress) {
  return progress
}

function sentData({ reason, ...message }: Message & { readonly reason?: string }) {
  return { ...placedData(message), ...(reason !== undefined && { reason }) }
}
