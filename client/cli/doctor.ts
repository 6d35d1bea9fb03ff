/** The `doctor` command: checks each step of the connection. It needs no home, name or passphrase. */
import {
  ClientError,
  type FederationInvite,
  parseEnteredInvite,
  parseInvite,
  RefusedError,
} from '../library/helpers.js'
import { defaultHome, diagnoseConnection, hasHome, parseStoredMixnet } from '../library/home.js'
import { describeSystem } from '../platform/system/describe-system.js'
import { UsageError } from '../rpc/failures.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { fetchInvite, parseInviteUrl } from './invite-site.js'
import { siteTimeoutMsMax } from './limits.js'
import { mergeMixnetConfiguration } from './mixnet.js'
import { readHomeSettings } from './open-home.js'

export async function runDoctor(
  context: CommandContext,
  typedInvite: string | undefined,
): Promise<ExitCode> {
  const { options, feedback, signal, version } = context
  const stored = hasHome(options.home) ? await readHomeSettings(context) : undefined
  const mixnet = mergeMixnetConfiguration(
    options,
    stored?.mixnet ? parseStoredMixnet(stored.mixnet) : undefined,
  )
  const isOpenElsewhere = stored !== undefined && 'holder' in stored
  if (mixnet.kind === 'nym-client' && isOpenElsewhere) {
    throw new UsageError(
      'A nym-client serves one program at a time. Stop the program that has this home open, or run: rookery nodes --ask',
    )
  }
  const storedInvite = stored?.invite ? parseInvite(stored.invite) : undefined
  const invite = typedInvite === undefined ? storedInvite : await readInvite(context, typedInvite)
  const system = describeSystem()
  const printProgress = (lines: readonly string[]): void => {
    if (options.json) return
    context.print({}, lines)
    // In a file or a pipe, progress lines would end up between the results.
    if (context.terminal.screen !== undefined) feedback.doing('Checking')
  }
  printProgress([`rookery ${version}, ${system}, --mixnet ${mixnet.kind}`])
  const { ok, checks, summary } = await diagnoseConnection({
    mixnet,
    home: stored && (options.home ?? defaultHome()),
    invite,
    timeoutMs: options.timeoutMs,
    signal,
    onCheck: (_check, lines) => printProgress(lines),
  }).finally(() => feedback.done())
  context.print({ ok, version, system, mixnet: mixnet.kind, checks, summary }, [summary])
  return ok ? exitCodes.ok : exitCodes.failed
}

/** Reads an invite as `init` does. Its error does not quote the input, which may contain an invitation code. */
async function readInvite(
  { options, signal }: CommandContext,
  typed: string,
): Promise<FederationInvite> {
  const site = parseInviteUrl(typed)
  if (site !== undefined) {
    const timeout = AbortSignal.timeout(Math.min(siteTimeoutMsMax, options.timeoutMs))
    return fetchInvite(site, { fetch, signal: AbortSignal.any([signal, timeout]) }).catch(
      (error: unknown) => {
        throw signal.aborted ? new ClientError('aborted', 'Stopped.') : error
      },
    )
  }
  try {
    return parseEnteredInvite(typed)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new UsageError(
      'This is not a complete invite. Copy all of it, from rookery: to its end, or leave it out.',
    )
  }
}
