/** The public call that copies a home. It loads home-copy.ts on first use, because few visits need that code. */
import type { Vault } from '../../store/vault.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { BrowserHomeOptions } from './browser-home.js'

/** The options of `copyHomeUnderNewKey`. */
export interface CopyHomeOptions {
  /** The original, which must be closed. */
  readonly from: BrowserHomeOptions
  /** The copy, which must not exist yet. */
  readonly to: BrowserHomeOptions
  /** Reports the share of the messages that have been copied, from 0 to 1. */
  readonly onProgress?: ((share: number) => void) | undefined
  /** Runs when the copy is complete and no other tab can open either home. Switch to the copy here. */
  readonly onCopied: (copied: CopiedHome) => Promise<void>
}

/** The vaults and conversation keys with which a client re-encrypts its own data for the copy of a home. */
export interface CopiedHome {
  readonly fromVault: Vault
  readonly toVault: Vault
  /** The keys of all conversations, and `@name` for every name that the home has looked up. A key may occur twice. */
  readonly conversations: readonly string[]
}

/**
 * Copies a home under a new key and passphrase, so that the old passphrase opens nothing in the copy. The original stays.
 * @throws HomeError `locked` (a tab has one of them open), `passphrase`, `damaged`, `exists`; the browser's error if the disk is full
 */
export async function copyHomeUnderNewKey({
  from,
  to,
  onProgress,
  onCopied,
}: CopyHomeOptions): Promise<void> {
  const { copyPageHome } = await import('./home-copy.js')
  await copyPageHome({
    from: { name: from.home, passphrase: from.passphrase },
    to: { name: to.home, passphrase: to.passphrase, scryptCost: to.scryptCost },
    onProgress,
    adopt: async (original, copy, names) =>
      onCopied({
        fromVault: await original.keys.vault(),
        toVault: await copy.keys.vault(),
        conversations: [
          ...names.map((name) => `@${name}`),
          ...(await listConversationKeys(original)),
        ],
      }),
  })
}

async function listConversationKeys(place: HomeStorage): Promise<readonly string[]> {
  const keys: string[] = []
  for (const { name, publicKey } of await place.keys.list()) {
    const rows = await (await place.messages(name, publicKey)).all('conversations')
    keys.push(...rows.map(({ key }) => key))
  }
  return keys
}
