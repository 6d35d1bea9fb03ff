/** Loads the archive of nymCHAT accounts on its first use, because only backups need it. */
import type { NymchatArchive } from '../../store/portable-home.js'
import type { Vault } from '../../store/vault.js'
import type { PageDatabase } from './database.js'

export function lazyNymchatArchive(database: PageDatabase, vault: Vault): NymchatArchive {
  const load = async (): Promise<NymchatArchive> =>
    (await import('./nymchat-archive.js')).pageNymchatArchive(database, vault)
  return {
    accounts: async () => (await load()).accounts(),
    async *texts(name) {
      yield* (await load()).texts(name)
    },
    putAccount: async (account) => (await load()).putAccount(account),
    addTexts: async (name, texts) => (await load()).addTexts(name, texts),
  }
}
