/** Exports and imports the nymCHAT accounts of a home on disk, in the form that backups use. */
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { NymchatBackup } from './backup-content.js'
import type { HomeDatabase } from './database.js'
import {
  listNymchatServerAddresses,
  type NymchatAccounts,
  openNymchatAccountStore,
} from './nymchat-store.js'
import type { HomeKeys, NymchatArchive } from './portable-home.js'

export function createNymchatArchive(
  database: HomeDatabase,
  keys: Pick<HomeKeys, 'privateKey' | 'vault'>,
): NymchatArchive {
  const accountsAt = async (server: string): Promise<NymchatAccounts> =>
    openNymchatAccountStore(database, await keys.vault(), { server })
  return {
    async accounts() {
      const all: NymchatBackup[] = []
      for (const server of listNymchatServerAddresses(database, await keys.vault())) {
        const accounts = await accountsAt(server)
        for (const { name, publicKey, isRegistered, serverKeys, ...account } of accounts.list()) {
          const privateKey = account.privateKey ?? (await keys.privateKey(publicKey))
          if (privateKey === undefined) continue
          all.push({
            server,
            name,
            privateKey,
            isRegistered,
            ...(serverKeys !== undefined && { serverKeys }),
            // The contacts' direct addresses are left out, because they soon change.
            contacts: accounts
              .memory(name)
              .contactList()
              .map(({ name, key, hasHistory }) => ({ name, key, hasHistory })),
          })
        }
      }
      return all
    },
    async *texts({ server, name }) {
      yield* (await accountsAt(server)).memory(name).eachText()
    },
    async putAccount({ server, name, privateKey, isRegistered, serverKeys, contacts }) {
      const accounts = await accountsAt(server)
      const { publicKey } = p256Signer(privateKey)
      accounts.save({ name, publicKey, privateKey, isRegistered, serverKeys })
      const memory = accounts.memory(name)
      for (const contact of contacts) memory.putContact(contact)
    },
    async addTexts({ server, name }, texts) {
      const accounts = await accountsAt(server)
      accounts.memory(name).addAll(texts)
    },
  }
}
