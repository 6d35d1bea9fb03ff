/**
 * Measures what checkpoints cost the members of a federation, under load and when idle. Rounds with and without
 * checkpoints alternate in the same four processes, so that noise affects both alike.
 */
import { setTimeout as pause } from 'node:timers/promises'
import {
  type CheckpointSettings,
  defaultCheckpointSettings,
} from '../../../cluster/checkpoints/settings.js'
import { askAll, inFlightPerMember, totalCpuMsOf, waitForEqualRoots } from '../cluster.js'
import { createProcessCluster, type MemberProcess } from '../cluster-processes.js'
import { createResultRow, type Row } from '../measure.js'

const members = 4
/** The order cancels a steady trend, such as that of a growing store. */
const rounds = ['without', 'with', 'with', 'without', 'with', 'without', 'without', 'with'] as const
const registrationsPerRound = 2_000
const idleRoundMs = 4_000

/** A round is far shorter than a minute, so checkpoints are made more often than by default. */
const underLoad: CheckpointSettings = { ...defaultCheckpointSettings, intervalMs: 5_000 }
/** The members also wake up as often between two checkpoints as they do by default. */
const whenIdle: CheckpointSettings = {
  ...defaultCheckpointSettings,
  intervalMs: 600,
  takeoverMs: 50,
}

export async function measureMembers(): Promise<Row[]> {
  const cluster = await createProcessCluster(members)
  try {
    const processes = await cluster.startAll()
    await askAll(processes, (one) => one.ask('updateRoot', {}))
    const register = await prepareRegistrations(processes)
    await register()
    const busy = await alternate(processes, underLoad, register)
    await waitForEqualRoots(processes)
    const idle = await alternate(processes, whenIdle, () => pause(idleRoundMs))
    const count = (registrationsPerRound * rounds.length) / 2
    const checkpointMs = (idle.with.cpuMs - idle.without.cpuMs) / members / idle.with.checkpoints
    const percentOfCore = (100 * checkpointMs) / defaultCheckpointSettings.intervalMs
    return [
      createResultRow('Registrations with checkpoints', (1_000 * count) / busy.with.ms, 'per s', {
        beside: { what: 'without', value: (1_000 * count) / busy.without.ms },
        target: { of: 'ratio', atLeast: 0.9 },
      }),
      createResultRow('  CPU of all members for one of them', busy.with.cpuMs / count, 'ms', {
        beside: { what: 'without', value: busy.without.cpuMs / count },
      }),
      createResultRow('  one checkpoint in', busy.with.ms / 1_000 / busy.with.checkpoints, 's'),
      createResultRow('CPU of an idle member for a checkpoint a minute', percentOfCore, '%', {
        beside: {
          what: '% of a core for all else',
          value: (100 * idle.without.cpuMs) / members / idle.without.ms,
        },
        target: { of: 'value', atMost: 0.1 },
      }),
    ]
  } finally {
    await cluster.close()
  }
}

/** Signs the claims of all rounds and of a warm-up, and returns a function that submits those of the next one. */
async function prepareRegistrations(processes: readonly MemberProcess[]) {
  const count = registrationsPerRound / members
  await askAll(processes, (one, i) =>
    one.ask('prepare', { prefix: `load${i}-`, count: count * (rounds.length + 1), owners: 1 }),
  )
  let from = 0
  return async (): Promise<void> => {
    const results = await askAll(processes, (one, i) =>
      one.ask('submit', { prefix: `load${i}-`, from, count, width: inFlightPerMember }),
    )
    from += count
    if (results.some(({ outcomes }) => outcomes.certified !== count))
      throw new Error('Not all names were certified')
  }
}

/** Does the work once in each round, and returns the totals of both kinds of rounds. */
async function alternate(
  processes: readonly MemberProcess[],
  settings: CheckpointSettings,
  work: () => Promise<void>,
) {
  const totals = {
    with: { ms: 0, cpuMs: 0, checkpoints: 0 },
    without: { ms: 0, cpuMs: 0, checkpoints: 0 },
  }
  for (const kind of rounds) {
    const total = totals[kind]
    const cpuBeforeMs = await totalCpuMsOf(processes)
    const started = performance.now()
    const working = work()
    // The first proposal is made at once, so it must wait until the work has begun.
    await pause(500)
    await askAll(processes, (one) => one.ask('checkpoints', kind === 'with' ? { settings } : {}))
    await working
    total.ms += performance.now() - started
    total.checkpoints += Math.max(...(await askAll(processes, (one) => one.ask('checkpoints', {}))))
    total.cpuMs += (await totalCpuMsOf(processes)) - cpuBeforeMs
  }
  if (totals.with.checkpoints === 0) throw new Error('The members have made no checkpoint')
  return totals
}
