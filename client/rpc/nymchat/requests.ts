/** The JSON-RPC methods for an account at a nymCHAT server. docs/serve.md lists them. */
import { setTimeout as pause } from 'node:timers/promises'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { NymchatError, registrationErrors, showable, showTime } from '../../library/helpers.js'
import type {
  NymchatAccount,
  NymchatContact,
  NymchatMemory,
  NymchatText,
  OnlineAccount,
} from '../../library/home.js'
import {
  listOf,
  optional,
  type Parameters,
  text,
  wholeNumber,
  yesOrNo,
} from '../server/parameters.js'
import { requestsTo } from '../server/request.js'
import { nameAtServer, nameMeant } from './names.js'

/** The account of the home that a request acts on. */
export interface NymchatAsked {
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
  /**
   * Returns the account's connection to the server.
   * @throws HomeError `locked` if the home is open for another account or for the federation
   */
  online(): OnlineAccount
}

/** A server does not report how many messages are waiting, so a fetch ends after this long without one. */
const silenceMs = 4_000

const request = requestsTo<NymchatAsked>()
const named = { name: text }
const place = wholeNumber(1, Number.MAX_SAFE_INTEGER)

export const nymchatRequests = {
  'nymchat.register': request({}, async (_, asked) => {
    const online = actingOnline(asked)
    const changed = await registerOrOwn(online)
    online.registered()
    const { name, publicKey } = asked.account
    return { name, ownerKey: bytesToHex(publicKey), changed }
  }),
  'nymchat.login': request({}, async (_, asked) => {
    const { client, serverKeys } = actingOnline(asked)
    await client.login()
    return { serverKeys: hexOf(serverKeys()) }
  }),
  'nymchat.fetch': request({}, async ({ signal }, asked) => {
    await untilSilent(asked.online(), signal)
    return {}
  }),
  'nymchat.confirm': request({}, async (_, asked) => ({
    isConfirmed: await asked.online().client.confirmed(),
  })),
  'nymchat.noteActivity': request({}, async (_, asked) => {
    actingOnline(asked)
    return {}
  }),
  'nymchat.server': request({}, async (_, { account: { name, serverKeys } }) => ({
    name,
    serverKeys: hexOf(serverKeys),
  })),
  'nymchat.lookup': request(named, async ({ name }, asked) => {
    const key = await actingOnline(asked).client.lookUp(nameAtServer(name))
    return { ownerKey: key && bytesToHex(key) }
  }),
  'nymchat.send': request(
    { to: text, text, isDirect: optional(yesOrNo) },
    async ({ to, text, isDirect }, asked) => {
      const online = actingOnline(asked)
      const name = await recipientMeant(online, nameAtServer(to))
      return textData(await sendText(online, name, text, isDirect))
    },
  ),
  'nymchat.recipient': request(named, async ({ name }, asked) => ({
    name: await recipientMeant(actingOnline(asked), nameAtServer(name)),
  })),
  'nymchat.texts': request(
    {
      name: optional(text),
      isExact: optional(yesOrNo),
      isNew: optional(yesOrNo),
      limit: optional(place),
    },
    async ({ name, isExact = false, isNew = false, limit }, { memory }) => {
      const isMeant = name === undefined || isExact
      const peer = isMeant ? name : nameMeant(nameAtServer(name), namesKnown(memory))
      const found = memory
        .texts()
        .filter((one) => (peer === undefined || one.peer === peer) && !(isNew && one.isShown))
      return { texts: (limit === undefined ? found : found.slice(-limit)).map(textData) }
    },
  ),
  'nymchat.markRead': request({ places: listOf(place) }, async ({ places }, { memory }) => {
    for (const one of places.flatMap((place) => memory.text(place) ?? [])) {
      if (!one.isShown) memory.change({ ...one, isShown: true })
    }
    return {}
  }),
  'nymchat.greet': request(named, async ({ name: asked }, { online }) => {
    const { client, memory, address } = actingOnline({ online })
    const name = await recipientMeant({ client, memory }, nameAtServer(asked))
    await client.greet(name)
    return { name, address }
  }),
  'nymchat.contacts.list': request({}, async (_, { memory }) => ({
    contacts: memory.contactList().map(contactData),
  })),
  'nymchat.contacts.check': request(named, async ({ name: asked }, { online }) => {
    const { client, memory } = actingOnline({ online })
    const name = nameMeant(nameAtServer(asked), namesKnown(memory))
    const contact = memory.contactList().find((one) => one.name === name)
    if (contact?.key === undefined) {
      throw new NymchatError(
        'unknown-name',
        `'${name}' is not a contact yet. Send a message first.`,
      )
    }
    const now = await client.keyAtServer(name)
    const state = now === undefined ? 'gone' : equalBytes(now, contact.key) ? 'known' : 'changed'
    return {
      ...contactData(contact),
      trustedKey: bytesToHex(contact.key),
      state: state as 'gone' | 'known' | 'changed',
      ...(now !== undefined && { keyNow: bytesToHex(now) }),
    }
  }),
  'nymchat.contacts.accept': request(named, async ({ name: asked }, { online }) => {
    const { client, memory } = actingOnline({ online })
    const name = await recipientMeant({ client, memory }, nameAtServer(asked))
    const { key, former } = await client.accept(name)
    return {
      name,
      changed: former === undefined || !equalBytes(former, key),
      trustedKey: bytesToHex(key),
      ...(former !== undefined && { formerKey: bytesToHex(former) }),
    }
  }),
}

export type NymchatMethod = keyof typeof nymchatRequests
export type NymchatParameters<Name extends NymchatMethod> = Parameters<
  (typeof nymchatRequests)[Name]['kinds']
>
export type NymchatAnswer<Name extends NymchatMethod> = Awaited<
  ReturnType<(typeof nymchatRequests)[Name]['answer']>
>
export type TextData = ReturnType<typeof textData>

/** Converts a nymCHAT message to JSON. */
export function textData(one: NymchatText) {
  const { place, peer, direction, text, atMs, isDirect, isVerified, outcome, isShown } = one
  const at = showTime(atMs)
  return { place, peer, direction, text, at, isDirect, isVerified, outcome, isNew: !isShown }
}

/** Returns the online account for a request that acts for the user, which counts as activity. */
function actingOnline(asked: Pick<NymchatAsked, 'online'>): OnlineAccount {
  const online = asked.online()
  online.noteActivity()
  return online
}

function contactData({ name, key, hasHistory, address }: NymchatContact) {
  return {
    name,
    hasHistory,
    ...(key !== undefined && { trustedKey: bytesToHex(key) }),
    ...(address !== undefined && { address }),
  }
}

function hexOf(keys: readonly Uint8Array[] | undefined): string[] {
  return (keys ?? []).map(bytesToHex)
}

/**
 * Registers the name. If it is taken, the answer to an earlier attempt may have been lost, so a login checks whether it
 * belongs to this account.
 * @returns False if this account already had the name.
 */
async function registerOrOwn({ client }: OnlineAccount): Promise<boolean> {
  try {
    await client.register()
    return true
  } catch (error) {
    const isTaken = error instanceof NymchatError && error.message === registrationErrors.taken
    if (!isTaken) throw error
    await client.login().catch((reason: unknown) => {
      if (reason instanceof NymchatError && reason.code === 'refused') throw error
      throw reason
    })
    return false
  }
}

/**
 * Stores a message, sends it, and records the server's answer.
 * @param isDirect Whether to send straight to the recipient. There is no answer then.
 * @throws NymchatError
 */
export async function sendText(
  { client, memory }: OnlineAccount,
  peer: string,
  written: string,
  isDirect = false,
): Promise<NymchatText> {
  const text = showable(written, 'paragraphs')
  const kept = memory.add({
    peer,
    direction: 'out',
    text,
    atMs: Date.now(),
    isDirect,
    isVerified: true,
    isShown: true,
  })
  try {
    if (isDirect) await client.sendDirect(peer, { kind: 'chat', text })
    else await client.send(peer, { kind: 'chat', text })
  } catch (error) {
    // After a timeout the outcome is unknown, so it is not recorded as refused.
    const isRefused = error instanceof NymchatError && error.code !== 'timeout'
    if (isRefused) memory.change({ ...kept, outcome: 'refused' })
    throw error
  }
  if (isDirect) return kept
  const sent = { ...kept, outcome: 'accepted' } as const
  memory.change(sent)
  return sent
}

/** Returns the names of all contacts and of all peers in the message history. */
function namesKnown(memory: NymchatMemory): string[] {
  const contacts = memory.contactList().map(({ name }) => name)
  return [...new Set([...contacts, ...memory.texts().map(({ peer }) => peer)])]
}

/**
 * Resolves the name that the user typed to a recipient. A stranger could register `Bob` beside `bob` and write to the
 * user first. So a known name in another letter case is used only if the typed name is not registered.
 * @throws NymchatError in the same cases as `keyAtServer`
 */
export async function recipientMeant(
  { client, memory }: Pick<OnlineAccount, 'client' | 'memory'>,
  typed: string,
): Promise<string> {
  const known = nameMeant(typed, namesKnown(memory))
  if (known === typed) return typed
  return (await client.keyAtServer(typed)) === undefined ? known : typed
}

/** Resolves when no message has arrived for `silenceMs`, or when the signal aborts. */
async function untilSilent(online: OnlineAccount, signal: AbortSignal): Promise<void> {
  let lastMs = performance.now()
  const stop = online.onText(() => {
    lastMs = performance.now()
  })
  while (!signal.aborted && performance.now() - lastMs < silenceMs) await pause(100)
  stop()
}
