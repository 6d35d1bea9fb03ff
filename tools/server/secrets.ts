/** Keeps the node's passphrase and the dashboard's token in files, which is how rookery-node takes secrets. */
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type CliOptions, parseCliOptions } from '../../node/cli/options.js'
import { writeDurably } from '../../node/keys/durable-file.js'
import type { ServerFolders } from './settings.js'

export function passphraseFileOf({ secrets }: ServerFolders): string {
  return join(secrets, 'passphrase')
}

/** Returns the options with which rookery-node finds the data directory and the saved passphrase. */
export function nodeOptionsOf(folders: ServerFolders): CliOptions {
  return parseCliOptions({ data: folders.data, 'passphrase-file': passphraseFileOf(folders) }, {})
}

/** Saves the passphrase, and creates a random token for the dashboard if there is none. */
export function saveSecrets(folders: ServerFolders, passphrase: string): void {
  const file = passphraseFileOf(folders)
  const line = `${passphrase}\n`
  if (!existsSync(file) || readFileSync(file, 'utf8') !== line) {
    writeDurably(file, line, { replace: true })
  }
  const token = join(folders.secrets, 'dashboard-token')
  if (!existsSync(token)) {
    writeDurably(token, `${randomBytes(24).toString('hex')}\n`, { replace: false })
  }
}
