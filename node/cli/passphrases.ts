/** Reads the passphrase of the node's keys from the file that `--passphrase-file` names. */

import { existsSync } from 'node:fs'
import { readPassphraseFile } from '../../client/platform/files/passphrase-file.js'
import { dataPaths } from '../keys/data-directory.js'
import { isKeyFileUnencrypted, KeyFileError, openKeyFile } from '../keys/key-file.js'
import { type CliOptions, dataDirectoryOf, UsageError, withFileUsageErrors } from './options.js'

/**
 * Returns the passphrase for new keys, if one is set.
 * @throws UsageError if its file is empty or cannot be used
 */
export function readPassphrase(cliOptions: CliOptions): Uint8Array | undefined {
  const path = cliOptions.text('passphrase-file')
  if (path === undefined) return undefined
  const { text, fault } = withFileUsageErrors(() => readPassphraseFile(path))
  if (text === undefined) throw new UsageError(fault)
  if (text === '') {
    throw new UsageError(`${path}: the first line is empty. It must contain the passphrase.`)
  }
  return encodePassphraseAsNfc(text)
}

/**
 * Returns the passphrase for the existing keys in the data directory, if one is set. Earlier versions read the
 * passphrase file differently, so this picks the reading that opens the node key.
 * @throws UsageError if the passphrase file is empty or cannot be used
 */
export function readExistingPassphrase(cliOptions: CliOptions): Uint8Array | undefined {
  const path = cliOptions.text('passphrase-file')
  const { nodeKey } = dataPaths(dataDirectoryOf(cliOptions))
  if (path === undefined || !existsSync(nodeKey)) return readPassphrase(cliOptions)
  const all = readPassphraseCandidates(cliOptions)
  if (all.length === 1 || isKeyFileUnencrypted(nodeKey, 'node key'))
    return readPassphrase(cliOptions)
  return all.find((one) => isOpenedBy(nodeKey, one)) ?? readPassphrase(cliOptions)
}

/**
 * Returns the passphrase as this version reads its file, followed by the readings of earlier versions. The list is
 * empty if no passphrase is set.
 * @throws UsageError if the passphrase file is empty or cannot be used
 */
export function readPassphraseCandidates(cliOptions: CliOptions): readonly Uint8Array[] {
  const path = cliOptions.text('passphrase-file')
  if (path === undefined) return []
  const { text, earlier } = withFileUsageErrors(() => readPassphraseFile(path))
  // Called only for its error, which explains what is wrong with the file.
  if (earlier.length === 0) readPassphrase(cliOptions)
  return [text ?? '', ...earlier].map(encodePassphraseAsNfc)
}

function isOpenedBy(nodeKey: string, passphrase: Uint8Array): boolean {
  try {
    openKeyFile(nodeKey, 'node key', passphrase)
    return true
  } catch (error) {
    if (error instanceof KeyFileError) return false
    throw error
  }
}

/** Encodes a passphrase in Unicode NFC, so that it gives the same bytes whichever keyboard it was typed on. */
function encodePassphraseAsNfc(text: string): Uint8Array {
  return Buffer.from(text.normalize('NFC'))
}
