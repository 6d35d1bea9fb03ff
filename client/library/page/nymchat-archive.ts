/**
 * Stores the nymCHAT accounts that came with a backup. A web page cannot use them, so it only keeps them, encrypted,
 * for its next backup.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { NymchatBackup } from '../../store/backup-content.js'
import { decodeBytesJson, encodeBytesJson } from '../../store/bytes-json.js'
import { HomeError } from '../../store/errors.js'
import type { NymchatText } from '../../store/nymchat-store.js'
import type { NymchatArchive } from '../../store/portable-home.js'
import type { Vault } from '../../store/vault.js'
import {
  type MessageRow,
  type PageDatabase,
  runReadRequest,
  runWriteTransaction,
} from './database.js'
import type { RowCopier } from './message-store.js'

const accountsList = 'nymchat accounts'
const textsList = ({ server, name }: { readonly server: string; readonly name: string }) =>
  `nymchat texts ${name} ${server}`
const labelOf = (list: string, key: string) => `rookery ${list} ${key}`

export function pageNymchatArchive(database: PageDatabase, vault: Vault): NymchatArchive {
  const accounts = createSealedList<NymchatBackup>(database, vault, accountsList)
  /** Returns the list of an account's messages. Each entry is a batch, as it was added. */
  const textsOf = (account: { readonly server: string; readonly name: string }) =>
    createSealedList<readonly NymchatText[]>(database, vault, textsList(account))
  return {
    async accounts() {
      const all: NymchatBackup[] = []
      for await (const account of accounts.each()) all.push(account)
      return all
    },
    async *texts(name) {
      for await (const part of textsOf(name).each()) yield* part
    },
    putAccount: (account) => accounts.add(account),
    addTexts: (name, texts) => textsOf(name).add(texts),
  }
}

export async function createNymchatReencryptor(
  database: PageDatabase,
  from: Vault,
  to: Vault,
): Promise<RowCopier> {
  const accounts = await pageNymchatArchive(database, from).accounts()
  const lists = [accountsList, ...accounts.map(textsList)]
  const origins = new Map(lists.map((list) => [bytesToHex(from.blind(list)), list]))
  return ({ space, key, sealed }) => {
    const list = origins.get(space)
    if (list === undefined) return undefined
    const content = from.unseal(sealed, labelOf(list, key))
    if (content === undefined) throw new HomeError('damaged', 'A saved message is damaged.')
    return {
      space: bytesToHex(to.blind(list)),
      key,
      sealed: to.seal(content, labelOf(list, key)),
    }
  }
}

interface SealedList<Content> {
  add(content: Content): Promise<void>
  /** Yields the entries in the order in which they were added, reading each on demand. */
  each(): AsyncGenerator<Content, void, undefined>
}

/** Creates an append-only list of encrypted entries. The keys of its rows are the indexes, from 0. */
function createSealedList<Content>(
  database: PageDatabase,
  vault: Vault,
  name: string,
): SealedList<Content> {
  const space = bytesToHex(vault.blind(name))
  return {
    async add(content) {
      // Keys are decimal digits, which all sort before 'a'.
      const all = IDBKeyRange.bound([space, ''], [space, 'a'])
      const key = `${await runReadRequest(database, 'messages', (store) => store.count(all))}`
      const row: MessageRow = {
        space,
        key,
        sealed: vault.seal(encodeBytesJson(content), labelOf(name, key)),
      }
      await runWriteTransaction(database, 'messages', (store) => store.put(row))
    },
    async *each() {
      for (let number = 0; ; number++) {
        const row = await runReadRequest<MessageRow | undefined>(database, 'messages', (store) =>
          store.get([space, `${number}`]),
        )
        if (row === undefined) return
        const content = vault.unseal(row.sealed, labelOf(name, row.key))
        if (content === undefined) throw new HomeError('damaged', 'A saved message is damaged.')
        yield decodeBytesJson(content) as Content
      }
    },
  }
}
