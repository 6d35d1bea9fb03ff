/** Runs a simulated year or a single scenario, and prints the results. */

import { join } from 'node:path'
import process from 'node:process'
import type { NodeOptions } from '../../node/start-node.js'
import { storeKinds } from './device.js'
import { allEvents } from './events.js'
import { openRowChangeJournal } from './journal.js'
import { mailboxQuota } from './mailbox-quota.js'
import type { YearOptions } from './options.js'
import { watchMailboxes } from './promises/mailbox-watch.js'
import { loadReleasedClient } from './released-client.js'
import { formatCoverage, formatExcuses, formatFindings } from './report.js'
import type { ScenarioName } from './scenario-options.js'
import { scenarios } from './scenarios.js'
import type { SimulatedTime } from './simulated-time.js'
import { Simulation } from './simulation.js'
import { installSpeedUps } from './speed-ups.js'
import { runScenarioAndListFaults } from './stage.js'
import { startSimulatedFederation } from './town.js'

const log = (line: string) => void process.stderr.write(`${line}\n`)

/**
 * Runs the simulation, or the scenario that the options select.
 * @returns The exit code: 0 if no fault was found, and 1 otherwise.
 */
export async function runYear(
  options: YearOptions & { readonly seed: number },
  directory: string,
  time: SimulatedTime,
): Promise<number> {
  installSpeedUps()
  const { scenario } = options
  if (scenario !== undefined) return runScenarioOnEachStore(scenario, options, directory, time)
  const { days, people, texts: textsPerDay, seed, store, often, without, only } = options
  log(`${days} days of ${people} people, --seed ${seed} --store ${store}`)
  const startedMs = time.wallMs()
  const { delay, promises, released } = options
  const mailboxes = promises === 'strict' ? watchMailboxes() : undefined
  const town = await startSimulatedFederation(directory, 4, time, withMailboxQuota, delay)
  const simulation = new Simulation(town, {
    days,
    people,
    messagesPerDay: textsPerDay,
    seed,
    store,
    often,
    buffersRows: options.buffer,
    follow: options.follow,
    journal: options.journal === undefined ? undefined : openRowChangeJournal(options.journal),
    mailboxes,
    released: released === undefined ? undefined : await loadReleasedClient(released),
    tell: log,
    events: allEvents.filter(
      ({ name }) => !without.includes(name) && (only?.includes(name) ?? true),
    ),
  })
  process.on('unhandledRejection', (reason) => {
    const sentence = `nobody caught: ${reason instanceof Error ? reason.stack : String(reason)}`
    simulation.reportFault({ kind: 'not caught', sentence, about: sentence })
  })
  await simulation.runAllDays()
  printResults(simulation, options, (time.wallMs() - startedMs) / 1_000)
  return simulation.faults.size === 0 ? 0 : 1
}

function printResults(simulation: Simulation, options: YearOptions, seconds: number): void {
  const { days, people, texts, seed, store, often, without, only, delay, promises, released } =
    options
  const { judge } = simulation
  const faults = [...simulation.faults.values()]
  for (const line of [...formatFindings(faults), ...(judge ? formatExcuses(judge) : [])])
    process.stdout.write(`${line}\n`)
  const rows: [string, string][] = [
    ['days', `${days}`],
    ['people', `${simulation.people.length}, ${people} of them from the start`],
    ['seed', `${seed}`],
    ['store', store],
    ['promises', judge ? `strict; ${formatCoverage(judge)}` : promises],
    [
      'took',
      `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s, ${(seconds / days).toFixed(1)} s a day`,
    ],
    ['texts', `${simulation.ledger.written} written, ${simulation.ledger.shown} shown`],
    ['amended', `${simulation.updates.count} times, ${simulation.updates.compared} texts compared`],
    ['gone', `${simulation.lifetimes.gone} texts in their time`],
    ['forged', `${simulation.ledger.rights.forged} contents and commits without the right`],
    ['files', simulation.files.summary],
    ['happened', [...simulation.happened].map(([name, times]) => `${name} ${times}`).join(', ')],
    ['faults', `${faults.length}`],
  ]
  for (const [name, value] of rows) process.stdout.write(`${name.padEnd(10)} ${value}\n`)
  if (faults.length === 0) return
  const more =
    ` --delay ${delay} --promises ${promises}` +
    (options.buffer ? '' : ' --no-buffer') +
    (released === undefined ? '' : ` --released ${released}`) +
    (without.length > 0 ? ` --without ${without.join(' ')}` : '') +
    (only ? ` --only ${only.join(' ')}` : '')
  const repeatArgs = `--days ${days} --seed ${seed} --store ${store} --people ${people} --texts ${texts} --often ${often}`
  process.stdout.write(`Again: npm run year -- ${repeatArgs}${more}\n`)
}

function withMailboxQuota({ settings, ...others }: NodeOptions): NodeOptions {
  const mailboxes = { ...settings.mailboxes, ...mailboxQuota }
  return { ...others, settings: { ...settings, mailboxes } }
}

/** Runs a scenario on each requested storage backend in turn. Returns the exit code. */
async function runScenarioOnEachStore(
  name: ScenarioName,
  options: YearOptions,
  directory: string,
  time: SimulatedTime,
): Promise<number> {
  const chosen = scenarios[name]
  const { away = chosen.away } = options
  log(`${name}: ${chosen.describe}; --away ${away}`)
  let exitCode = 0
  const wanted = chosen.store ?? options.store
  for (const store of wanted === 'mixed' ? storeKinds : [wanted]) {
    const town = await startSimulatedFederation(
      join(directory, store),
      chosen.members ?? 4,
      time,
      withMailboxQuota,
    )
    const faults = await runScenarioAndListFaults(chosen, { town, store, away }, log)
    for (const node of town.nodes) await node.stop()
    process.stdout.write(`${name} ${faults.length === 0 ? 'holds' : 'fails'} on ${store}\n`)
    if (faults.length > 0) exitCode = 1
  }
  return exitCode
}
