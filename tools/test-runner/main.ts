/** `npm test`, `npm run test:slow` and `npm run check`. The last line of the output is `N passed, N failed`. */
import { readdirSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { ensureFolderForPrivateFiles } from '../../client/platform/system/private-paths.js'
import { checks, runCheck } from './checks.js'
import { type FileOrCheckResult, formatTotals } from './results.js'
import { root } from './root.js'
import {
  needsOwnProcess,
  needsWholeMachine,
  runsInBackground,
  selectFiles,
  takeNextPreferringSameFolder,
  tiers,
  usesSynchronousCrypto,
} from './selection.js'
import { type Options, TestProcess } from './test-process.js'

const summaryLinesMax = 20

const options = await yargs(hideBin(process.argv))
  .scriptName('npm test --')
  .usage(
    '$0 [path ...] [options]\n\nRuns the linter, the type checks and the fast tests. With paths, runs only the test files ' +
      'whose path below test/ begins with one of them, whether they are fast or slow.',
  )
  .example('$0 proto node/store', 'Run test/proto/ and test/node/store*')
  .option('tier', { choices: tiers, requiresArg: true, describe: 'Run only this tier' })
  .option('jobs', {
    type: 'number',
    requiresArg: true,
    // Most tests wait for timers or other processes for about half of their time.
    default: Math.min(8, 2 * availableParallelism()),
    describe: 'Number of test files that run at the same time',
  })
  .check(({ jobs }) => (Number.isInteger(jobs) && jobs > 0) || '--jobs must be a positive integer.')
  .version(false)
  .strictOptions()
  .parseAsync()

const paths = options._.map(String)
const tier = options.tier ?? (paths.length === 0 ? 'fast' : undefined)
const compiled = readdirSync(join(root, 'dist/test'), { recursive: true, encoding: 'utf8' })
const { files, unmatched } = selectFiles(compiled, tier, paths)
if (unmatched.length > 0) {
  process.stderr.write(`No ${tier ? `${tier} ` : ''}tests match ${unmatched.join(', ')}.\n`)
  process.exit(2)
}
// Tests keep homes in the folders of `t.testdir()`. On Windows these are private only if their parent is.
ensureFolderForPrivateFiles(join(root, '.tap'))
const pendingChecks = paths.length === 0 && tier !== 'slow' ? [...checks] : []
const total = pendingChecks.length + files.length
const results: FileOrCheckResult[] = []
const running = new Set<string>()
const startedMs = performance.now()

let isInterrupted = false
const interrupt = (signal: NodeJS.Signals): void => {
  isInterrupted = true
  TestProcess.killAll(signal)
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, interrupt)
// A closed pipe, as in `npm test | head`, ends the run like Ctrl-C.
process.stdout.on('error', () => interrupt('SIGTERM'))

const soleFiles = files.filter(needsWholeMachine)
const backgroundFiles = soleFiles.length > 0 ? files.filter(runsInBackground) : []
await runJobs(
  options.jobs,
  files.filter((file) => !soleFiles.includes(file) && !backgroundFiles.includes(file)),
)
await Promise.all([
  runJobs(1, soleFiles),
  runJobs(Math.min(options.jobs, availableParallelism()), backgroundFiles, { isBackground: true }),
])
if (process.platform === 'win32') {
  rmSync(join(root, '.tap/fixtures'), { recursive: true, force: true, maxRetries: 5 })
}

const failures = results.filter(({ counts }) => counts.fail > 0)
// The start of each failure is repeated, because a CI service may show only the end of a long log.
for (const { name, lines } of failures) {
  const first = lines.findIndex((line) => /^\s*not ok /.test(line))
  const summary = lines.slice(Math.max(0, first)).slice(0, summaryLinesMax)
  print([`Failed: ${name}`, ...summary.map((line) => `  | ${line}`)].join('\n'))
}
if (isInterrupted) print(`Interrupted after ${results.length} of ${total} files and checks.`)
print(`Finished in ${Math.round((performance.now() - startedMs) / 1_000)} s.`)
print(formatTotals(results))
process.exitCode = failures.length > 0 || isInterrupted ? 1 : 0

async function runJobs(count: number, queue: string[], how: Partial<Options> = {}): Promise<void> {
  await Promise.all(Array.from({ length: count }, () => runChecksThenQueuedFiles(queue, how)))
}

/** Runs the pending checks, and then files from the queue, until none is left. */
async function runChecksThenQueuedFiles(queue: string[], how: Partial<Options>): Promise<void> {
  // Modules cache imported keys, and those of the synchronous WebCrypto do not work with the real one.
  const sharedBySynchronousCrypto = new Map<boolean, TestProcess>()
  let file: string | undefined
  while (!isInterrupted) {
    const check = pendingChecks.shift()
    if (check !== undefined) {
      recordAndPrintResult(await runCheck(check))
      continue
    }
    file = takeNextPreferringSameFolder(queue, file, [...running])
    if (file === undefined) break
    running.add(file)
    if (needsOwnProcess(file)) recordAndPrintResult(await new TestProcess(how).runFileAndExit(file))
    else {
      let shared = sharedBySynchronousCrypto.get(usesSynchronousCrypto(file))
      if (!shared?.isRunning) shared = new TestProcess(how)
      sharedBySynchronousCrypto.set(usesSynchronousCrypto(file), shared)
      recordAndPrintResult(await shared.run(file))
    }
    running.delete(file)
  }
  for (const shared of sharedBySynchronousCrypto.values()) {
    const failure = await shared.close()
    if (failure !== undefined) recordAndPrintResult(failure)
  }
}

function recordAndPrintResult(result: FileOrCheckResult): void {
  results.push(result)
  const { name, counts, lines, wallMs, cpuMs } = result
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`
  const time = seconds(wallMs) + (cpuMs === undefined ? '' : `, processor ${seconds(cpuMs)}`)
  const progress = `[${Math.min(results.length, total)}/${total}]`
  print([...lines, `${progress} ${counts.fail > 0 ? 'FAILED' : 'ok'} ${name} (${time})`].join('\n'))
}

function print(text: string): void {
  process.stdout.write(`${text}\n`)
}
