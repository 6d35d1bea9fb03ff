/** Runs each simulation in its own process (`village-process.ts`), and collects what the nodes can guess there. */
import { spawn } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import type { TimingFindings } from './coalitions.js'
import type { SimulationOptions } from './messaging-simulation.js'
import type { UsagePattern } from './simulated-users.js'
import type { VoteFindings } from './vote-attacks.js'

export type SimulationProcessOptions = Omit<SimulationOptions, 'time' | 'tell' | 'habit'> & {
  /** The users' behaviour. With `votes`, they send no messages and all vote in a poll. */
  readonly habit: UsagePattern | 'votes'
}

export interface TimingCheckOptions extends Omit<SimulationProcessOptions, 'habit'> {
  readonly habits: readonly UsagePattern[]
  readonly signal: AbortSignal
}

const program = fileURLToPath(new URL('./village-process.js', import.meta.url))

/**
 * Runs one simulation for each usage pattern, in parallel, and returns the results of the timing attacks.
 * @throws Error if a simulation fails
 */
export function runTimingAttackSimulations({
  habits,
  signal,
  directory,
  ...options
}: TimingCheckOptions): Promise<TimingFindings[]> {
  return Promise.all(
    habits.map((habit) =>
      runSimulationProcess<TimingFindings>({ ...options, habit, directory }, signal),
    ),
  )
}

/**
 * Runs the voting simulation, and returns the results of the attacks on it.
 * @throws Error if the simulation fails
 */
export function runVoteAttackSimulation({
  signal,
  ...options
}: Omit<TimingCheckOptions, 'habits'>): Promise<VoteFindings> {
  return runSimulationProcess<VoteFindings>({ ...options, habit: 'votes' }, signal)
}

async function runSimulationProcess<Findings>(
  options: SimulationProcessOptions,
  signal: AbortSignal,
): Promise<Findings> {
  const directory = join(options.directory, options.habit)
  mkdirSync(directory, { recursive: true, mode: 0o700 })
  const child = spawn(process.execPath, [program, JSON.stringify({ ...options, directory })], {
    stdio: ['ignore', 'pipe', 'inherit'],
    signal,
  })
  const ended = new Promise<number | null>((resolve, reject) => {
    child.on('error', reject)
    child.on('close', resolve)
  })
  const [printed, exitCode] = await Promise.all([text(child.stdout), ended])
  if (exitCode === 0) return JSON.parse(printed)
  throw new Error(`The village of ${options.habit} has ended with ${exitCode}.`)
}
