/** `npm start`: runs a mixnet, a federation of four nodes and some clients on this machine, and demonstrates them. */
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { quoteForShell } from '../../client/platform/system/processes.js'
import { exitOnOutputError, ignoreOutputErrors } from '../../node/cli/output-errors.js'
import { Cluster } from '../cluster/cluster.js'
import { createInterruptSignal, interruptedExitCode } from '../cluster/interruption.js'
import { waitForShutdown } from '../cluster/wait-for-shutdown.js'
import { withMeanDelay } from './mean-delay-option.js'
import { createNarrator } from './narrator.js'
import { runStartStory, type StoryResult, storyMembers } from './story.js'
import { openWorkDirectory } from './work-directory.js'

exitOnOutputError('npm start')
const program = yargs(hideBin(process.argv))
  .scriptName('npm start --')
  .usage(
    '$0 [options]\n\nRuns Rookery on this machine: starts a local mixnet and four nodes, shows how names work, stops a node, ' +
      'restarts it and cuts it off. Then everything keeps running.',
  )
  .option('once', {
    type: 'boolean',
    default: false,
    describe: 'Stop after the demonstration and delete everything',
  })
  .option('json', {
    type: 'boolean',
    default: false,
    describe: 'Print the result as JSON in the last line',
  })
  .option('data', {
    type: 'string',
    requiresArg: true,
    describe: 'Directory for all data; with --once a temporary one',
    defaultDescription: '.rookery',
  })
const options = await withMeanDelay(program, 15)
  .example('$0', 'Run until Ctrl-C, with data in .rookery/')
  .example('$0 --once --json', 'For scripts')
  .strict()
  .parserConfiguration({ 'duplicate-arguments-array': false })
  .version(false)
  .parseAsync()

const interrupted = createInterruptSignal()
if (!options.once) ignoreOutputErrors()
const printNotice = (text: string): void => {
  process.stderr.write(`${text}\n`)
}

const workDirectory = openWorkDirectory(options.data ?? (options.once ? undefined : '.rookery'))
process.once('exit', () => workDirectory.leave())
let exitCode = 0
try {
  exitCode = await runStartCommand()
} catch (error) {
  const reason = error instanceof Error ? error.message : String(error)
  if (options.json) process.stdout.write(`${JSON.stringify({ ok: false, error: reason })}\n`)
  printNotice(interrupted.aborted ? 'Interrupted.' : reason)
  exitCode = interrupted.aborted ? interruptedExitCode : 1
}
process.exit(exitCode)

async function runStartCommand(): Promise<number> {
  const { meanDelayMs, once } = options
  const storyNarrator = createNarrator(printNotice)
  storyNarrator.say(
    'Starting Rookery on this machine: a mixnet, four nodes, and clients on the Nym SDK.',
  )
  // Cluster events are printed only after the demonstration, which narrates what it does to the nodes itself.
  let isStoryOver = false
  const onEvent = (source: string, text: string): void => {
    if (isStoryOver && !interrupted.aborted) printNotice(`${source}: ${text}`)
  }
  const layout = { members: storyMembers }
  const directory = workDirectory.path
  const clusterOptions = {
    directory,
    wishes: layout,
    founding: {},
    meanDelayMs,
    signal: interrupted,
    onEvent,
    dashboard: !once,
  }
  const { value: cluster, ms: mixnetMs } = await storyNarrator.timed(() =>
    Cluster.open(clusterOptions),
  )
  storyNarrator.tell(
    'mixnet',
    `6 mixes, 2 gateways, ${meanDelayMs} ms a hop; each node is its nym-api`,
  )
  try {
    const story = await runStartStory({
      cluster,
      narrator: storyNarrator,
      meanDelayMs,
      interrupted,
    })
    const isStaying = !once && !interrupted.aborted
    const web = isStaying ? await cluster.serveChatPage(printNotice) : undefined
    if (options.json) {
      process.stdout.write(
        `${JSON.stringify({ ...jsonSummaryOf(story, mixnetMs), web, dashboard: cluster.dashboard })}\n`,
      )
    }
    if (!isStaying) return 0
    isStoryOver = true
    printNotice(formatNextSteps(cluster, web))
    const reason = await waitForShutdown(cluster, interrupted)
    if (reason === undefined) return 0
    printNotice(reason)
    return 1
  } finally {
    if (!once) printNotice('Stopping …')
    await cluster.close()
  }
}

function jsonSummaryOf(story: StoryResult, mixnetMs: number): Readonly<Record<string, unknown>> {
  const { nodes, register, contested, caughtUp, invite } = story
  const lookups = story.lookups.map(({ node, ms, verified }) => ({
    node,
    ms: Math.round(ms),
    verified,
  }))
  const [first] = lookups
  const { name, winner, loser, round, loserVerified } = contested
  return {
    ok: lookups.every(({ verified }) => verified) && caughtUp,
    nodes,
    register: { name: register.name, ms: Math.round(register.ms) },
    lookup: { ms: first?.ms, verified: first?.verified },
    lookups,
    contested: { name, winner, loser, round, loserVerified, ms: Math.round(contested.ms) },
    caughtUp,
    caughtUpMs: Math.round(story.caughtUpMs),
    staleAnswer: { ...story.staleAnswer, ms: Math.round(story.staleAnswer.ms) },
    invite,
    startedMs: {
      mixnet: Math.round(mixnetMs),
      node: Math.round(story.nodesMs),
      client: Math.round(story.clientsMs),
    },
  }
}

function formatNextSteps(
  { mixnet, apiUrls, invite, dashboard }: Cluster,
  web: string | undefined,
): string {
  const home = quoteForShell(workDirectory.shown('home'))
  const data = quoteForShell(workDirectory.shown('.'))
  // The shells of Windows do not agree on how a line continues.
  const lineBreak = process.platform === 'win32' ? ' ' : ' \\\n    '
  const quotedInvite = process.platform === 'win32' ? `"${invite}"` : `'${invite}'`
  const chat = [
    'Open the chat in your browser:',
    '',
    `  ${web}`,
    '',
    'Or use the command line in another terminal:',
  ]
  return [
    '',
    'Everything is running. Press Ctrl-C to stop.',
    ...(web === undefined ? ['Use the command line in another terminal:'] : chat),
    `  npx rookery --home ${home} init --mixnet local --mixnet-api ${quoteForShell(apiUrls.join())}${lineBreak}--invite ${quotedInvite}`,
    `  npx rookery --home ${home} register your-name`,
    `  npx rookery --home ${home} lookup your-name`,
    `  npx rookery-cluster status --data ${data}`,
    `  npx rookery-cluster kill 2 --data ${data}`,
    '  In place of kill 2, also try: start 2, partition 1, heal, load, down',
    ...(dashboard === undefined ? [] : [`Dashboard: ${dashboard}`]),
    `Mixnet counters: ${mixnet.countersUrl}`,
    `Logs: ${workDirectory.shown('log')}`,
  ].join('\n')
}
