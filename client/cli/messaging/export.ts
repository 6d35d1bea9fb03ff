/** The `export` command: writes a backup of the home as one encrypted file. */
import { resolve } from 'node:path'
import { openedBy, type Passphrase, textOf } from '../../library/home.js'
import { expandedPath } from '../../platform/files/folders.js'
import { hereOrThere } from '../../rpc/connection/home-elsewhere.js'
import { backUp, expectFree } from '../../rpc/server/back-up.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHome } from '../open-home.js'
import { knownPassphrase, type Running } from '../running.js'

export interface ExportOptions {
  readonly file: string
  /** Whether to overwrite an existing file. */
  readonly force: boolean
  /** The file with the backup's passphrase. Without a separate passphrase, the backup uses that of the home. */
  readonly backupPassphraseFile: string | undefined
  /** Whether to prompt for a separate passphrase for the backup. */
  readonly askPassphrase: boolean
}

type BackedUp = Awaited<ReturnType<typeof backUp>>

export async function exportHome(running: Running, options: ExportOptions): Promise<ExitCode> {
  const path = resolve(running.terminal.folder, expandedPath(options.file))
  const place = { path, replace: options.force }
  expectFree(place)
  const { feedback, signal } = running
  const done = await hereOrThere(
    running,
    () => {
      let ofHome: string | Passphrase = ''
      const passphrase = async (isNew: boolean) => {
        ofHome = await running.passphrase(isNew)
        return ofHome
      }
      return withHome({ ...running, passphrase }, { create: false }, async (home) => {
        await home.keys.unlock()
        const own = await ownPassphrase(running, options)
        feedback.doing('Writing the backup')
        return backUp(home, place, own ?? textOf(ofHome), { signal, tell: feedback.tell })
      })
    },
    async ({ request }) => {
      const own = await ownPassphrase(running, options)
      // Although the other process has unlocked the home, its passphrase is needed again to encrypt the backup.
      const said = own ?? (await knownPassphrase(running))
      feedback.doing('Writing the backup')
      return openedBy(said, async (passphrase) => {
        const asked = { ...place, passphrase, isNew: own !== undefined }
        return (await request('backup', asked)) as BackedUp
      })
    },
  ).finally(feedback.done)
  show(running, done)
  return exitCodes.ok
}

function show(running: Running, done: BackedUp): void {
  const { file, names, nymchatNames, ownerKeys, contacts, messages, bytes } = done
  running.print({ ok: true, ...done }, [
    ...table([
      ['file', file],
      ['names', names.length === 0 ? 'none' : names],
      ['owner keys', `${ownerKeys}`],
      ...(nymchatNames.length === 0 ? [] : [['at nymCHAT servers', nymchatNames] as const]),
      ['contacts', `${contacts}`],
      ['messages', `${messages}`],
      ['size', `${bytes} bytes`],
    ]),
    'The backup has no device keys and no group state: when you restore it, you get a new device.',
  ])
}

/**
 * Reads or prompts for a separate passphrase for the backup. Returns undefined if the home's passphrase is to be used.
 */
async function ownPassphrase(
  { feedback, terminal }: Running,
  { backupPassphraseFile: file, askPassphrase }: ExportOptions,
): Promise<string | undefined> {
  if (file === undefined && !askPassphrase) return undefined
  feedback.done()
  const newQuestion = 'New passphrase for the backup: '
  return textOf(await terminal.passphrase({ file, newQuestion, isNew: true }))
}
