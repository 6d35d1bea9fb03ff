/**
 * Passphrases, with a fallback for data that older versions encrypted under a different reading of the same passphrase
 * file.
 */
import type { HomeErrorCode } from './errors.js'

const wrongPassphraseCode: HomeErrorCode = 'passphrase'

/** A passphrase read from a file. New data is always encrypted under `text`. */
export interface PassphraseReadings {
  readonly text: string
  /** The passphrases that older versions would have read from the same file. They are tried if `text` is wrong. */
  readonly earlier: readonly string[]
}

/**
 * Calls `open` with the passphrase, and if that is wrong, with each of its older readings.
 * @throws The error of the first attempt, if all are wrong
 */
export async function tryEachPassphraseReading<Opened>(
  passphrase: string | PassphraseReadings,
  open: (text: string) => Promise<Opened>,
): Promise<Opened> {
  if (typeof passphrase === 'string') return open(passphrase)
  try {
    return await open(passphrase.text)
  } catch (error) {
    for (const text of isWrongPassphrase(error) ? passphrase.earlier : []) {
      try {
        return await open(text)
      } catch (other) {
        if (!isWrongPassphrase(other)) throw other
      }
    }
    throw error
  }
}

/** Returns the passphrase under which new data is encrypted. */
export function passphraseForEncryption(passphrase: string | PassphraseReadings): string {
  return typeof passphrase === 'string' ? passphrase : passphrase.text
}

/**
 * Whether an error means a wrong passphrase. It checks only the code, because the error may come from another process.
 */
function isWrongPassphrase(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === wrongPassphraseCode
}
