/** The `web` command: serves the chat page to a local browser, or exports it for a web site. */
import { resolve } from 'node:path'
import { formatInvite, parseEnteredInvite } from '../library/helpers.js'
import { hasHome, parseStoredMixnet } from '../library/home.js'
import { withDiskErrors } from '../platform/files/disk-errors.js'
import { exportSite } from '../web/export-site.js'
import { openUrlInBrowser } from '../web/open-browser.js'
import type { SiteMixnet } from '../web/policies.js'
import { PortError, type ServingOptions, serveSite } from '../web/serve-site.js'
import { loadSiteFiles, type SiteConfiguration } from '../web/site-files.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { mergeMixnetConfiguration } from './mixnet.js'
import { readHomeSettings } from './open-home.js'
import { untilAborted } from './waiting.js'

export interface WebOptions extends Required<ServingOptions> {
  readonly open: boolean
  /** An invite to use instead of the home's. */
  readonly invite: string | undefined
  /** A folder to write the page's files to, instead of serving them. */
  readonly export: string | undefined
}

export async function serveOrExportWebClient(
  context: CommandContext,
  options: WebOptions,
): Promise<ExitCode> {
  const configuration = await resolveSiteConfiguration(context, options.invite)
  return options.export === undefined
    ? serveWebClient(context, configuration, options)
    : exportWebClientToFolder(context, configuration, options.export)
}

async function serveWebClient(
  { print, signal, feedback }: CommandContext,
  configuration: SiteConfiguration,
  { port, host, open }: WebOptions,
): Promise<ExitCode> {
  const server = await serveSite(loadSiteFiles(configuration), { port, host }).catch(
    rethrowWithAdvice,
  )
  const { url } = server
  try {
    const lines = [`Open ${url} in your browser. Press Ctrl-C to stop the server.`]
    if (configuration.invite === undefined) lines.push('The page will ask you for an invite.')
    print({ event: 'ready', url }, lines)
    if (open)
      openUrlInBrowser(url, () => feedback.show(`Could not open a browser. Open ${url} yourself.`))
    await untilAborted(signal)
    return exitCodes.ok
  } finally {
    await server.close()
  }
}

/** Rethrows the error, and adds advice if the port is in use. */
function rethrowWithAdvice(error: unknown): never {
  if (!(error instanceof PortError) || error.code !== 'EADDRINUSE') throw error
  const advice =
    'Stop that program (it may be another rookery web), or choose another port with --port. Your browser stores names separately for each port.'
  throw new PortError(error.code, `${error.message} ${advice}`, { cause: error })
}

async function exportWebClientToFolder(
  { print, feedback, terminal }: CommandContext,
  configuration: SiteConfiguration,
  to: string,
): Promise<ExitCode> {
  const folder = resolve(terminal.folder, to)
  const files = loadSiteFiles(configuration)
  await withDiskErrors(folder, async () => exportSite(files, folder))
  const { invite, mixnet } = configuration
  const hashes = Object.fromEntries([...files].map(([path, { sha256 }]) => [path, sha256]))
  print({ ok: true, folder, invite, mixnet, files: hashes }, [
    `Wrote the chat page to ${folder}.`,
    'Next: upload the files to a website with https. Netlify and Cloudflare Pages read the headers from',
    '_headers; for nginx, include nginx.conf. With SHA256SUMS, others can verify the files of the site.',
  ])
  if (mixnet.kind === 'local') {
    feedback.show(
      `This page uses a local mixnet: it only works for people who can reach ${[mixnet.apiUrl].flat().join(', ')}.`,
    )
  }
  return exitCodes.ok
}

async function resolveSiteConfiguration(
  context: CommandContext,
  inviteInput: string | undefined,
): Promise<SiteConfiguration> {
  const given =
    inviteInput === undefined ? undefined : formatInvite(parseEnteredInvite(inviteInput))
  const isFullyConfigured = given !== undefined && context.options.mixnet !== undefined
  const { home: folder, typedHome } = context.options
  const hasSettings = !isFullyConfigured && (typedHome !== undefined || hasHome(folder))
  const home = hasSettings ? await readHomeSettings(context) : undefined
  const invite = given ?? home?.invite
  return {
    ...(invite !== undefined && { invite }),
    mixnet: resolveSiteMixnet(context, home?.mixnet),
  }
}

function resolveSiteMixnet(
  { options, feedback }: CommandContext,
  stored: string | undefined,
): SiteMixnet {
  const found = mergeMixnetConfiguration(
    options,
    stored === undefined ? undefined : parseStoredMixnet(stored),
  )
  if (found.kind === 'nym-client') {
    feedback.show(
      'The page cannot use your nym-client. It connects to the public network by itself.',
    )
    return { kind: 'nym' }
  }
  if (options.traffic !== undefined) {
    feedback.show('The page ignores --traffic. Each user chooses a traffic mode in its settings.')
  }
  const { kind, apiUrl } = found
  return { kind, ...(apiUrl !== undefined && { apiUrl }) }
}
