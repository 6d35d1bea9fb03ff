/**
 * Stores nymCHAT accounts, contacts and messages in the home's database. Each row is encrypted under the home's key,
 * and its row key is blinded. The accounts' private keys are stored here too, because these accounts are separate from
 * the home's names in the federation.
 */
import { randomBytes } from 'node:crypto'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { NymchatContacts, NymchatSeen } from '../nymchat/ports.js'
import type { HomeDatabase } from './database.js'
import { openSealedTable, type SealedTable } from './sealed-table.js'
import type { Vault } from './vault.js'

/** An account at a nymCHAT server: its name and key pair. */
export interface NymchatAccount {
  readonly name: string
  readonly publicKey: Uint8Array
  /** The 32-byte private key. Undefined in homes of an older version, which store it among their owner keys. */
  readonly privateKey?: Uint8Array | undefined
  /** Whether the server has confirmed the registration. */
  readonly isRegistered: boolean
  /** The candidates for the server's signing key, one of which is right. Undefined before the server's first answer. */
  readonly serverKeys: readonly Uint8Array[] | undefined
}

/** A message that was sent or received through a nymCHAT server. */
export interface NymchatText {
  /** The message's position in the account's history, counted from 1. */
  readonly place: number
  readonly peer: string
  readonly direction: 'in' | 'out'
  readonly text: string
  /** Milliseconds since 1970 by this computer's clock, because nymCHAT messages carry no timestamp. */
  readonly atMs: number
  readonly isDirect: boolean
  /** Whether the sender's key was confirmed. False if only the message itself claims that the key is the sender's. */
  readonly isVerified: boolean
  /**
   * The server's answer to a sent message. Undefined until the server answers, and for a message that was sent
   * directly.
   */
  readonly outcome?: 'accepted' | 'refused' | undefined
  readonly isShown: boolean
}

/** A contact of an account at a nymCHAT server. */
export interface NymchatContact {
  readonly name: string
  /**
   * The pinned key in compressed SEC1 form. Undefined if the user has only sent to this contact, or its message could
   * not be verified.
   */
  readonly key: Uint8Array | undefined
  readonly hasHistory: boolean
  /** The mixnet address that the contact has announced for direct messages. */
  readonly address?: string | undefined
}

export interface NymchatAccounts {
  /** Returns the accounts at this server. */
  list(): readonly NymchatAccount[]
  /** Creates an account with a new key. It is durable when the call returns. */
  create(name: string): NymchatAccount
  save(account: NymchatAccount): void
  memory(name: string): NymchatMemory
}

/** The contacts and messages that a home keeps for one account at a nymCHAT server. */
export interface NymchatMemory {
  readonly contacts: NymchatContacts
  readonly seen: NymchatSeen
  /** Returns the contacts, sorted by name. */
  contactList(): readonly NymchatContact[]
  putContact(contact: NymchatContact): void
  /** Returns all messages, oldest first. */
  texts(): readonly NymchatText[]
  /** Yields all messages, oldest first, and reads them lazily. */
  eachText(): Generator<NymchatText, void, undefined>
  /** Returns the message at a position, or undefined if there is none. */
  text(place: number): NymchatText | undefined
  add(text: Omit<NymchatText, 'place'>): NymchatText
  /** Appends messages atomically, and assigns each a new position. */
  addAll(texts: readonly Omit<NymchatText, 'place'>[]): void
  change(text: NymchatText): void
}

/** A stored contact. Rows of an older version do not contain the contact's name. */
type ContactContent = Omit<NymchatContact, 'name'> & Partial<Pick<NymchatContact, 'name'>>

/**
 * The number of message ids that an account keeps to detect duplicates. The oldest are dropped first. A Rookery node
 * redelivers at most the 10,000 messages that a mailbox holds.
 */
const seenMaxDefault = 10_000

/** The number of messages that are read at a time. */
const pageRows = 200

const serversTable = 'nymchat servers'

/** Returns the mixnet addresses of all servers at which the home has an account. */
export function listNymchatServerAddresses(
  database: HomeDatabase,
  vault: Vault,
): readonly string[] {
  return openSealedTable<string>(database, vault, serversTable).all().sort()
}

export interface NymchatServer {
  /** The server's mixnet address. */
  readonly server: string
  readonly seenMax?: number
}

export function openNymchatAccountStore(
  database: HomeDatabase,
  vault: Vault,
  { server, seenMax = seenMaxDefault }: NymchatServer,
): NymchatAccounts {
  const accounts = openSealedTable<NymchatAccount>(database, vault, `nymchat ${server} accounts`)
  const servers = openSealedTable<string>(database, vault, serversTable)

  function addServerToKnownList(): void {
    if (servers.get(server) === undefined) servers.put(server, server)
  }

  function saveAccount(account: NymchatAccount): void {
    accounts.put(account.name, account)
    addServerToKnownList()
  }

  return {
    list() {
      const all = accounts.all()
      if (all.length > 0) addServerToKnownList()
      return all
    },
    create(name) {
      const privateKey = p256PrivateKey(randomBytes(48))
      const { publicKey } = p256Signer(privateKey)
      const account = { name, publicKey, privateKey, isRegistered: false, serverKeys: undefined }
      saveAccount(account)
      return account
    },
    save: saveAccount,
    memory: (name) => openAccountStore(database, vault, `nymchat ${server} ${name}`, seenMax),
  }
}

function openAccountStore(
  database: HomeDatabase,
  vault: Vault,
  account: string,
  seenMax: number,
): NymchatMemory {
  const contacts = openSealedTable<ContactContent>(database, vault, `${account} contacts`)
  const seen = openSealedTable<true>(database, vault, `${account} seen`)
  const texts = openSealedTable<NymchatText>(database, vault, `${account} texts`)

  function* iterateAllMessages(): Generator<NymchatText, void, undefined> {
    for (let last = 0; ;) {
      const page = texts.after(last, pageRows)
      yield* page
      if (page.length < pageRows) return
      last = page.at(-1)?.place ?? last
    }
  }

  function appendMessage(text: Omit<NymchatText, 'place'>): NymchatText {
    const place = texts.lastPosition() + 1
    const placed = { ...text, place }
    texts.put(String(place), placed, place)
    return placed
  }

  return {
    contacts: createContactStore(contacts),
    seen: {
      has: async (id) => seen.get(id) !== undefined,
      async add(id) {
        const place = seen.lastPosition() + 1
        seen.put(id, true, place)
        seen.dropUpTo(place - seenMax)
      },
    },
    contactList() {
      const peers = new Set<string>()
      for (const { peer } of iterateAllMessages()) peers.add(peer)
      const named = contacts.all().flatMap(({ name }) => name ?? [])
      const names = [...new Set([...named, ...peers])].sort()
      return names.flatMap((name) => {
        const contact = contacts.get(name)
        return contact === undefined ? [] : [{ ...contact, name }]
      })
    },
    putContact: (contact) => contacts.put(contact.name, contact),
    texts: () => texts.all(),
    text: (place) => texts.get(String(place)),
    eachText: iterateAllMessages,
    add: appendMessage,
    addAll(all) {
      database.transaction(() => {
        for (const text of all) appendMessage(text)
      })()
    },
    change: (text) => texts.put(String(text.place), text, text.place),
  }
}

function createContactStore(contacts: SealedTable<ContactContent>): NymchatContacts {
  const known = (name: string): NymchatContact => {
    return { key: undefined, hasHistory: false, ...contacts.get(name), name }
  }
  const change = (name: string, changes: Partial<NymchatContact>) =>
    contacts.put(name, { ...known(name), ...changes })
  return {
    keyOf: async (name) => known(name).key,
    async pin(name, key) {
      if (known(name).key === undefined) change(name, { key })
    },
    async replace(name, key) {
      change(name, { key, address: undefined })
    },
    hasHistory: async (name) => known(name).hasHistory,
    async noteHistory(name) {
      change(name, { hasHistory: true })
    },
    addressOf: async (name) => known(name).address,
    async noteAddress(name, address) {
      change(name, { address })
    },
  }
}
