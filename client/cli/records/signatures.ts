/** The commands `sign` and `verify`. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { resolve } from 'node:path'
import { ClientError } from '../../library/helpers.js'
import { FileError } from '../../platform/files/errors.js'
import { expandTilde } from '../../platform/files/folders.js'
import { describeReadError } from '../../platform/files/read-bytes.js'
import { readTextFile } from '../../platform/files/text-file.js'
import { UsageError } from '../../rpc/failures.js'
import { requiringCurrentHome } from '../../rpc/older-home.js'
import { assertWritableTarget, writeTextFile } from '../../rpc/server/write-backup.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { recordFileBytesMax } from '../limits.js'
import { parseQueryTarget, withQueryCalls } from '../query-calls.js'

const defaultNamespace = 'file'

interface FileArguments {
  readonly file: string
  readonly namespace: string | undefined
}

interface SignArguments extends FileArguments {
  readonly as: string | undefined
  readonly out: string | undefined
  readonly force: boolean
}

interface VerifyArguments extends FileArguments {
  readonly signature: string | undefined
  readonly signer: string | undefined
  readonly invite: string | undefined
  readonly owner: string | undefined
}

export async function signFile(
  context: CommandContext,
  { file, namespace = defaultNamespace, as, out = `${file}.sig`, force }: SignArguments,
): Promise<ExitCode> {
  const target = out === '-' ? undefined : { path: pathOf(context, out), replace: force }
  if (target?.path === pathOf(context, file))
    throw new UsageError('The signature would overwrite the file. Give another --out.')
  const sha256 = await hashFile(context, file)
  if (target) assertWritableTarget(target)
  return withHomeCalls(context, { as, uses: 'home' }, async ({ ask, name }) => {
    const { signature } = await requiringCurrentHome(ask('sign', { sha256, namespace }))
    if (target) await writeTextFile(target, `${signature}\n`)
    context.print({ ok: true, name, namespace, signature, file: target?.path }, [
      target ? `Signed as '${name}'. Wrote ${target.path}` : signature,
    ])
    return exitCodes.ok
  })
}

export async function verifyFile(
  context: CommandContext,
  given: VerifyArguments,
): Promise<ExitCode> {
  const { file, namespace = defaultNamespace, signer, invite, owner } = given
  const expected = signer === undefined ? undefined : parseQueryTarget(signer, invite)
  const path = pathOf(context, given.signature ?? `${file}.sig`)
  const params = {
    signature: readTextFile(path, { what: `The signature ${path}`, bytesMax: recordFileBytesMax }),
    sha256: await hashFile(context, file),
    namespace,
    ...(expected && { name: expected.name }),
    ...(owner !== undefined && { owner }),
  }
  return withQueryCalls(context, expected?.federation ?? invite, async (calls) => {
    context.feedback.doing('Looking up the signer')
    const verified = await requiringCurrentHome(calls.ask('verify', params))
    context.print({ ok: true, ...verified }, [
      `The signature is valid: '${verified.name}' has signed this file.`,
      ...formatLabelValueTable([
        ['namespace', verified.namespace],
        ['owner key', verified.owner],
        ['device', verified.device],
      ]),
    ])
    return exitCodes.ok
  })
}

function pathOf({ terminal }: CommandContext, typed: string): string {
  return resolve(terminal.folder, expandTilde(typed))
}

/** Returns the SHA-256 of a file of any size, in hex. @throws FileError */
async function hashFile(context: CommandContext, typed: string): Promise<string> {
  const { feedback, signal } = context
  const [path, hash] = [pathOf(context, typed), createHash('sha256')]
  feedback.doing('Reading the file')
  try {
    for await (const chunk of createReadStream(path, { signal })) hash.update(chunk)
    return hash.digest('hex')
  } catch (cause) {
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    const sentence = `${path} cannot be read: ${describeReadError(cause)}`
    throw new FileError('unreadable', sentence, { cause })
  } finally {
    feedback.done()
  }
}
