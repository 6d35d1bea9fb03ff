/** The commands of `rookery-server`, which the services of tools/docker/server/compose.yml run. */
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { createSiteServer } from '../../client/web/serve-site.js'
import { UsageError } from '../../node/cli/options.js'
import { type ExitCode, exitCodes, type Terminal } from '../../node/cli/terminal.js'
import { createNightlyBackup, describeBackupProblem } from './backups.js'
import { publishInvite, readPublishedInvite } from './published-invite.js'
import { passphraseFileOf } from './secrets.js'
import { readBackupsKept, type ServerFolders } from './settings.js'
import { createCurrentSite } from './site.js'

type Command = (
  terminal: Terminal,
  folders: ServerFolders,
  args: readonly string[],
) => Promise<ExitCode>

/** How often the services look for a new invite and a due backup. Each look reads only a few small files. */
const pollMs = 2_000

/** These modules load libp2p, which the services that keep running do not need. */
const setUpModule = () => import('./set-up.js')
const nodeProgram = () => import('../../node/cli/program.js')

const commands = new Map<string, Command>([
  ['setup', runSetUp],
  ['restore', runRestore],
  ['jobs', runJobs],
  ['web', runWeb],
  ['check-backups', runCheckBackups],
])

/** Runs one command, prints any error in one line, and returns the exit code. */
export async function runServerCommand(
  [name = '', ...args]: readonly string[],
  terminal: Terminal,
  folders: ServerFolders,
): Promise<ExitCode> {
  try {
    const command = commands.get(name)
    if (command === undefined) {
      throw new UsageError(`The commands are: ${[...commands.keys()].join(', ')}.`)
    }
    return await command(terminal, folders, args)
  } catch (error) {
    if (!(error instanceof Error) || error instanceof TypeError) throw error
    terminal.notice(`rookery-server: ${error.message}`)
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed
  }
}

async function runSetUp(terminal: Terminal, folders: ServerFolders): Promise<ExitCode> {
  const { setUpServer } = await setUpModule()
  for (const line of setUpServer(terminal.environment, folders)) terminal.notice(line)
  return exitCodes.done
}

/** Runs `rookery-node restore` with the passphrase from the settings. */
async function runRestore(
  terminal: Terminal,
  folders: ServerFolders,
  args: readonly string[],
): Promise<ExitCode> {
  const { prepareRestore } = await setUpModule()
  prepareRestore(terminal.environment, folders)
  const { runCommandLine } = await nodeProgram()
  const where = ['--data', folders.data, '--passphrase-file', passphraseFileOf(folders)]
  const notice = (line: string) =>
    terminal.notice(line.replace('Start it: rookery-node start', 'Start it: docker compose up -d'))
  return runCommandLine(['restore', ...args, ...where], { ...terminal, notice })
}

/** Publishes the invite and makes the backups. Each has its own loop, because a backup can take long. */
async function runJobs(terminal: Terminal, folders: ServerFolders): Promise<ExitCode> {
  const signal = stopSignalOf(terminal)
  const log = terminal.notice
  const kept = readBackupsKept(terminal.environment)
  const backUpIfDue = createNightlyBackup({ folders, kept, clock: Date.now, log, signal })
  let lastProblem: string | undefined
  const publish = async () => {
    try {
      if (await publishInvite(folders)) log('Published a new invite.')
      lastProblem = undefined
    } catch (error) {
      if (!(error instanceof Error)) throw error
      if (error.message !== lastProblem) log(`Waiting for the invite. ${error.message}`)
      lastProblem = error.message
    }
  }
  // The first backup waits for the first invite, so that it contains the mixnet identity that the invite names.
  const backUp = async () => {
    if (readPublishedInvite(folders) !== undefined) await backUpIfDue()
  }
  await Promise.all([repeatUntilAborted(publish, signal), repeatUntilAborted(backUp, signal)])
  return exitCodes.done
}

/** Serves the site. It listens only once there is an invite, because a page without one would ask its user. */
async function runWeb(terminal: Terminal, folders: ServerFolders): Promise<ExitCode> {
  const signal = stopSignalOf(terminal)
  const site = createCurrentSite(terminal.environment, folders)
  const server = createSiteServer(site.files)
  rmSync(folders.webSocket, { force: true })
  await repeatUntilAborted(async () => {
    site.refresh()
    if (server.listening || site.files.size === 0) return
    await once(server.listen(folders.webSocket), 'listening')
    terminal.notice('Serving the chat page and the invite.')
  }, signal)
  server.close()
  server.closeAllConnections()
  return exitCodes.done
}

async function runCheckBackups(terminal: Terminal, folders: ServerFolders): Promise<ExitCode> {
  const problem = describeBackupProblem(folders, Date.now())
  terminal.data(problem ?? 'The backups are current.')
  return problem === undefined ? exitCodes.done : exitCodes.failed
}

function stopSignalOf(terminal: Terminal): AbortSignal {
  const stopping = new AbortController()
  void terminal.stopRequested().then(() => stopping.abort())
  return stopping.signal
}

async function repeatUntilAborted(step: () => Promise<void>, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await step()
    await setTimeout(pollMs, undefined, { signal }).catch(() => {})
  }
}
