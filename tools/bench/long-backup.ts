/** Creates a backup with a long conversation, to check that operations stay fast with it. */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import type { Rookery } from '../../client/library/index.js'
import { type BackupPart, decodeBackup, encodeBackup } from '../../client/store/backup-content.js'
import { readBackupWith, sealBackupWith } from '../../client/store/backup-format.js'
import { nativeCipher } from '../../client/store/sealing.js'

interface LongBackup {
  readonly passphrase: string
  /** The number of messages. The newest is `newestText`; the one before it has `, number 1` appended, and so on. */
  readonly texts: number
}

export const newestText = 'the newest of many'

/**
 * Writes a backup of `user` in which the only conversation is padded to the length that months of use would give it.
 */
export async function writeLongBackup(
  user: Rookery,
  to: string,
  file: string,
  { passphrase, texts }: LongBackup,
): Promise<void> {
  await user.send(to, newestText)
  const backup = await readBackupWith(nativeCipher, user.backup(passphrase), 'The backup')
  const parts = decodeBackup(backup.format, await backup.open(passphrase), 'The backup')
  const chunks: Uint8Array[] = []
  const sealed = sealBackupWith(
    nativeCipher,
    encodeBackup(withManyMessages(parts, texts)),
    passphrase,
  )
  for await (const chunk of sealed) chunks.push(chunk)
  writeFileSync(file, Buffer.concat(chunks))
}

async function* withManyMessages(
  parts: AsyncIterable<BackupPart>,
  texts: number,
): AsyncGenerator<BackupPart, void, undefined> {
  for await (const part of parts) {
    yield part
    if (!('said' in part) || part.said.row.kind !== 'text') continue
    const { row: original } = part.said
    for (let i = 1; i < texts; i++) {
      const id = randomBytes(16)
      const ageMs = i * 60_000
      const copy = {
        ...original,
        id,
        key: `${original.key}-${i}`,
        text: `${original.text}, number ${i}`,
        place: (original.place ?? 0) - ageMs * 1_000,
        arrivedAtMs: original.arrivedAtMs - ageMs,
      }
      yield { said: { ...part.said, row: copy } }
    }
  }
}
