/** The `web` command: serves the chat page to a local browser, or exports it for a web site. */
import { resolve } from 'node:path'
import { formatInvite, givenInvite } from '../library/helpers.js'
import { hasHome, storedMixnet } from '../library/home.js'
import { writingTo } from '../platform/files/disk.js'
import { exportSite } from '../web/export-site.js'
import { openBrowser } from '../web/open-browser.js'
import type { SiteMixnet } from '../web/policies.js'
import { PortError, type ServingOptions, serveSite } from '../web/serve-site.js'
import { readSite, type SiteConfiguration } from '../web/site-files.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { mixnetOf } from './mixnet.js'
import { settingsFor } from './open-home.js'
import type { Running } from './running.js'
import { untilAborted } from './waiting.js'

export interface WebOptions extends Required<ServingOptions> {
  readonly open: boolean
  /** An invite to use instead of the home's. */
  readonly invite: string | undefined
  /** A folder to write the page's files to, instead of serving them. */
  readonly export: string | undefined
}

export async function web(running: Running, options: WebOptions): Promise<ExitCode> {
  const configuration = await configurationFor(running, options.invite)
  return options.export === undefined
    ? serve(running, configuration, options)
    : exportTo(running, configuration, options.export)
}

async function serve(
  { print, signal, feedback }: Running,
  configuration: SiteConfiguration,
  { port, host, open }: WebOptions,
): Promise<ExitCode> {
  const server = await serveSite(readSite(configuration), { port, host }).catch(withAdvice)
  const { url } = server
  try {
    const lines = [`Open ${url} in your browser. Press Ctrl-C to stop the server.`]
    if (configuration.invite === undefined) lines.push('The page will ask you for an invite.')
    print({ event: 'ready', url }, lines)
    if (open)
      openBrowser(url, () => feedback.show(`Could not open a browser. Open ${url} yourself.`))
    await untilAborted(signal)
    return exitCodes.ok
  } finally {
    await server.close()
  }
}

/** Rethrows the error, and adds advice if the port is in use. */
function withAdvice(error: unknown): never {
  if (!(error instanceof PortError) || error.code !== 'EADDRINUSE') throw error
  const advice =
    'Stop that program (it may be another rookery web), or choose another port with --port. Your browser stores names separately for each port.'
  throw new PortError(error.code, `${error.message} ${advice}`, { cause: error })
}

async function exportTo(
  { print, feedback, terminal }: Running,
  configuration: SiteConfiguration,
  to: string,
): Promise<ExitCode> {
  const folder = resolve(terminal.folder, to)
  const files = readSite(configuration)
  await writingTo(folder, async () => exportSite(files, folder))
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

async function configurationFor(
  running: Running,
  said: string | undefined,
): Promise<SiteConfiguration> {
  const given = said === undefined ? undefined : formatInvite(givenInvite(said))
  const isAllSaid = given !== undefined && running.options.mixnet !== undefined
  const { home: folder, typedHome } = running.options
  const hasSettings = !isAllSaid && (typedHome !== undefined || hasHome(folder))
  const home = hasSettings ? await settingsFor(running) : undefined
  const invite = given ?? home?.invite
  return { ...(invite !== undefined && { invite }), mixnet: mixnetFor(running, home?.mixnet) }
}

function mixnetFor({ options, feedback }: Running, stored: string | undefined): SiteMixnet {
  const found = mixnetOf(options, stored === undefined ? undefined : storedMixnet(stored))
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
