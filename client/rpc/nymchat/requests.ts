/** The JSON-RPC methods for an account at a nymCHAT server. docs/serve.md lists them. */
import { setTimeout as pause } from 'node:timers/promises'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import { NymchatError, registrationErrors, toShowable } from '../../library/helpers.js'
import type {
  NymchatAccount,
  NymchatContact,
  NymchatMemory,
  NymchatText,
  OnlineAccount,
} from '../../library/home.js'
import { nymchatSilenceMs } from '../limits.js'
import { createMethodDefiner } from '../server/define-method.js'
import {
  listParameter,
  optionalParameter,
  type Parameters,
  text,
  wholeNumberParameter,
  yesOrNo,
} from '../server/parameters.js'
import { matchKnownName, parseNymchatName } from './names.js'

/** The account of the home that a request acts on. */
export interface NymchatRequestContext {
  readonly account: NymchatAccount
  readonly memory: NymchatMemory
  /**
   * Returns the account's connection to the server.
   * @throws HomeError `locked` if the home is open for another account or for the federation
   */
  online(): OnlineAccount
}

const defineNymchatMethod = createMethodDefiner<NymchatRequestContext>()
const nameParameter = { name: text }
const place = wholeNumberParameter(1, Number.MAX_SAFE_INTEGER)

export const nymchatRequests = {
  'nymchat.register': defineNymchatMethod({}, async (_, asked) => {
    const online = useOnlineAccount(asked)
    const changed = await registerOrLogIn(online)
    online.registered()
    const { name, publicKey } = asked.account
    return { name, ownerKey: bytesToHex(publicKey), changed }
  }),
  'nymchat.login': defineNymchatMethod({}, async (_, asked) => {
    const { client, serverKeys } = useOnlineAccount(asked)
    await client.login()
    return { serverKeys: keysToHex(serverKeys()) }
  }),
  'nymchat.fetch': defineNymchatMethod({}, async ({ signal }, asked) => {
    await waitForSilence(asked.online(), signal)
    return {}
  }),
  'nymchat.confirm': defineNymchatMethod({}, async (_, asked) => ({
    isConfirmed: await asked.online().client.waitForDeliveryConfirmation(),
  })),
  'nymchat.noteActivity': defineNymchatMethod({}, async (_, asked) => {
    useOnlineAccount(asked)
    return {}
  }),
  'nymchat.server': defineNymchatMethod({}, async (_, { account: { name, serverKeys } }) => ({
    name,
    serverKeys: keysToHex(serverKeys),
  })),
  'nymchat.lookup': defineNymchatMethod(nameParameter, async ({ name }, asked) => {
    const key = await useOnlineAccount(asked).client.lookUp(parseNymchatName(name))
    return { ownerKey: key && bytesToHex(key) }
  }),
  'nymchat.send': defineNymchatMethod(
    { to: text, text, isDirect: optionalParameter(yesOrNo) },
    async ({ to, text, isDirect }, asked) => {
      const online = useOnlineAccount(asked)
      const name = await resolveRecipient(online, parseNymchatName(to))
      return nymchatMessageData(await storeAndSendMessage(online, name, text, isDirect))
    },
  ),
  'nymchat.recipient': defineNymchatMethod(nameParameter, async ({ name }, asked) => ({
    name: await resolveRecipient(useOnlineAccount(asked), parseNymchatName(name)),
  })),
  'nymchat.texts': defineNymchatMethod(
    {
      name: optionalParameter(text),
      isExact: optionalParameter(yesOrNo),
      isNew: optionalParameter(yesOrNo),
      limit: optionalParameter(place),
    },
    async ({ name, isExact = false, isNew = false, limit }, { memory }) => {
      const isLiteral = name === undefined || isExact
      const peer = isLiteral ? name : matchKnownName(parseNymchatName(name), listKnownNames(memory))
      const found = memory
        .texts()
        .filter((one) => (peer === undefined || one.peer === peer) && !(isNew && one.isShown))
      return { texts: (limit === undefined ? found : found.slice(-limit)).map(nymchatMessageData) }
    },
  ),
  'nymchat.markRead': defineNymchatMethod(
    { places: listParameter(place) },
    async ({ places }, { memory }) => {
      for (const one of places.flatMap((place) => memory.text(place) ?? [])) {
        if (!one.isShown) memory.change({ ...one, isShown: true })
      }
      return {}
    },
  ),
  'nymchat.greet': defineNymchatMethod(nameParameter, async ({ name: asked }, { online }) => {
    const { client, memory, address } = useOnlineAccount({ online })
    const name = await resolveRecipient({ client, memory }, parseNymchatName(asked))
    await client.greet(name)
    return { name, address }
  }),
  'nymchat.contacts.list': defineNymchatMethod({}, async (_, { memory }) => ({
    contacts: memory.contactList().map(nymchatContactToJson),
  })),
  'nymchat.contacts.check': defineNymchatMethod(
    nameParameter,
    async ({ name: asked }, { online }) => {
      const { client, memory } = useOnlineAccount({ online })
      const name = matchKnownName(parseNymchatName(asked), listKnownNames(memory))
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
        ...nymchatContactToJson(contact),
        trustedKey: bytesToHex(contact.key),
        state: state as 'gone' | 'known' | 'changed',
        ...(now !== undefined && { keyNow: bytesToHex(now) }),
      }
    },
  ),
  'nymchat.contacts.accept': defineNymchatMethod(
    nameParameter,
    async ({ name: asked }, { online }) => {
      const { client, memory } = useOnlineAccount({ online })
      const name = await resolveRecipient({ client, memory }, parseNymchatName(asked))
      const { key, former } = await client.accept(name)
      return {
        name,
        changed: former === undefined || !equalBytes(former, key),
        trustedKey: bytesToHex(key),
        ...(former !== undefined && { formerKey: bytesToHex(former) }),
      }
    },
  ),
}

export type NymchatMethod = keyof typeof nymchatRequests
export type NymchatParameters<Name extends NymchatMethod> = Parameters<
  (typeof nymchatRequests)[Name]['kinds']
>
export type NymchatAnswer<Name extends NymchatMethod> = Awaited<
  ReturnType<(typeof nymchatRequests)[Name]['answer']>
>
export type NymchatMessageData = ReturnType<typeof nymchatMessageData>

/** Converts a nymCHAT message to JSON. */
export function nymchatMessageData(one: NymchatText) {
  const { place, peer, direction, text, atMs, isDirect, isVerified, outcome, isShown } = one
  const at = showTime(atMs)
  return { place, peer, direction, text, at, isDirect, isVerified, outcome, isNew: !isShown }
}

/** Returns the online account for a request that acts for the user, which counts as activity. */
function useOnlineAccount(asked: Pick<NymchatRequestContext, 'online'>): OnlineAccount {
  const online = asked.online()
  online.noteActivity()
  return online
}

function nymchatContactToJson({ name, key, hasHistory, address }: NymchatContact) {
  return {
    name,
    hasHistory,
    ...(key !== undefined && { trustedKey: bytesToHex(key) }),
    ...(address !== undefined && { address }),
  }
}

function keysToHex(keys: readonly Uint8Array[] | undefined): string[] {
  return (keys ?? []).map(bytesToHex)
}

/**
 * Registers the name. If it is taken, the answer to an earlier attempt may have been lost, so a login checks whether it
 * belongs to this account.
 * @returns False if this account already had the name.
 */
async function registerOrLogIn({ client }: OnlineAccount): Promise<boolean> {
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
export async function storeAndSendMessage(
  { client, memory }: OnlineAccount,
  peer: string,
  written: string,
  isDirect = false,
): Promise<NymchatText> {
  const text = toShowable(written, 'paragraphs')
  const stored = memory.add({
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
    if (isRefused) memory.change({ ...stored, outcome: 'refused' })
    throw error
  }
  if (isDirect) return stored
  const sent = { ...stored, outcome: 'accepted' } as const
  memory.change(sent)
  return sent
}

/** Returns the names of all contacts and of all peers in the message history. */
function listKnownNames(memory: NymchatMemory): string[] {
  const contacts = memory.contactList().map(({ name }) => name)
  return [...new Set([...contacts, ...memory.texts().map(({ peer }) => peer)])]
}

/**
 * Resolves the name that the user typed to a recipient. A stranger could register `Bob` beside `bob` and write to the
 * user first. So a known name in another letter case is used only if the typed name is not registered.
 * @throws NymchatError in the same cases as `keyAtServer`
 */
export async function resolveRecipient(
  { client, memory }: Pick<OnlineAccount, 'client' | 'memory'>,
  typed: string,
): Promise<string> {
  const known = matchKnownName(typed, listKnownNames(memory))
  if (known === typed) return typed
  return (await client.keyAtServer(typed)) === undefined ? known : typed
}

/** Resolves when no message has arrived for `nymchatSilenceMs`, or when the signal aborts. */
async function waitForSilence(online: OnlineAccount, signal: AbortSignal): Promise<void> {
  let lastMs = performance.now()
  const stop = online.onText(() => {
    lastMs = performance.now()
  })
  while (!signal.aborted && performance.now() - lastMs < nymchatSilenceMs) await pause(100)
  stop()
}
