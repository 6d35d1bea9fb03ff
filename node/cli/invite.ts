/**
 * The `invite` command. It prints the invite that clients need to connect, shows it as a QR code, or writes it into a
 * website's folder.
 */
import { existsSync, mkdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { FileError } from '../../client/platform/files/errors.js'
import { readTextFile } from '../../client/platform/files/text-file.js'
import { RefusedError } from '../../proto/errors.js'
import { inviteFilePath, parseInvite } from '../../proto/invites/invite.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import { type DataPaths, lastMixnetAddress } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { askOperatorJson } from '../operator/client.js'
import { OperatorError } from '../operator/protocol.js'
import { MemberAddresses } from '../peers/member-addresses.js'
import { invitationFileBytesMax } from './limits.js'
import { requireInitialisedDataPaths, withReadOnlyStore } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { inviteForQrCode } from './qr-invite.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function printOrWriteInvite(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const running = await askOperatorJson(paths.operatorSocket, 'invite')
  const text = running ? String(running.invite) : buildInviteFromStoredAddress(paths)
  const short = formatShortInvite(inviteForQrCode(text))
  const out = cliOptions.text('out')
  const file = out && writeInviteFile(out, text)
  if (json) {
    terminal.data(JSON.stringify({ invite: text, ...(short && { short }), ...(file && { file }) }))
    return exitCodes.done
  }
  terminal.data(text)
  if (file) {
    terminal.notice(
      `Also written to ${file}. If you publish that file at https://YOUR.SITE${inviteFilePath},`,
    )
    terminal.notice('people can join with: rookery init YOUR.SITE')
  } else if (short !== undefined) await showShortInvite(short, terminal)
  return exitCodes.done
}

/** Shows the short invite and its QR code, but only on a terminal. Scripts read the full invite from stdout. */
async function showShortInvite(short: string, { width, notice }: Terminal): Promise<void> {
  if (width === undefined) return
  notice(`Short version:\n${short}`)
  const { qrCodeLines, qrCodeWidth } = await import('../../client/platform/files/qr-code.js')
  if (qrCodeWidth(short) <= width) for (const line of qrCodeLines(short)) notice(line)
}

/**
 * Writes the invite to a file, and returns the file's path.
 * @param out A file, or the root folder of a website.
 * @throws UsageError if the file exists and is not an invite
 */
function writeInviteFile(out: string, text: string): string {
  const isFolder = statSync(out, { throwIfNoEntry: false })?.isDirectory() ?? false
  const file = isFolder ? join(out, inviteFilePath) : out
  if (existsSync(file) && !isEmptyOrInviteFile(file)) {
    throw new UsageError(`${file} already exists and is not an invite. Nothing was changed.`)
  }
  mkdirSync(dirname(file), { recursive: true })
  // The file is world-readable, because the web server may run as another user.
  writeDurably(file, `${text}\n`, { replace: true, mode: 0o644 })
  return file
}

function isEmptyOrInviteFile(file: string): boolean {
  try {
    const text = readTextFile(file, { what: file, bytesMax: invitationFileBytesMax })
    return text.trim() === '' || parseInvite(text) !== undefined
  } catch (error) {
    if (error instanceof RefusedError || error instanceof FileError) return false
    throw error
  }
}

/** Returns the invite without asking the running node. @throws OperatorError if the node has no address yet */
export function buildInviteFromStoredAddress(paths: DataPaths): string {
  const address = lastMixnetAddress(paths)
  if (address === undefined) {
    throw new OperatorError(
      'The node has no mixnet address yet. It gets one when you start it for the first time.',
    )
  }
  const chain = withReadOnlyStore(paths, (store) =>
    verifyStoredChain(store.manifests(), nodeSignatures),
  )
  const saved = new MemberAddresses({
    path: paths.memberAddresses,
    manifest: () => newestManifestOf(chain).manifest,
    recoveryId: newestRecoveryOf(chain)?.recovery.id,
    presenceOf: () => undefined,
  })
  return saved.invite(address)
}
