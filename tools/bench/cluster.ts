/** Benchmarks a federation without a mixnet: four members as four processes that share this machine's cores. */
import { createProcessCluster, type MemberProcess, pollUntil } from './cluster-processes.js'
import { createResultRow, quantile, type Row } from './measure.js'

const members = 4
const sustainedRegistrations = 6_000
export const inFlightPerMember = 256
const idleCount = 200
/**
 * The number of warm-up registrations before idle latency is measured. The median still falls during these, because the
 * preceding load makes V8 compile little of the code that a single registration needs.
 */
const idleWarmUpCount = 1_500
const racedNames = 100
const racersPerMember = 25

export async function benchCluster(): Promise<Row[]> {
  const cluster = await createProcessCluster(members)
  try {
    const processes = await cluster.startAll()
    const load = await measureSustainedLoad(processes)
    // Idle latency is measured after the load, because compilation takes much of the time of the first few thousand
    // registrations.
    const idle = await measureIdleRegistrations(processes)
    const race = await raceForNames(processes)
    return [
      createResultRow('Cluster of 4, certified registrations', load.perSecond, 'per s', {
        beside: {
          what: 'P-256 verifications with key import per s on two cores, by 4 members',
          value: load.verifications / members,
        },
        target: { of: 'ratio', atLeast: 0.25 },
      }),
      createResultRow('  CPU of one member for one of them', load.cpuUs, 'us'),
      createResultRow('  latency under that load, p50', quantile(load.latenciesMs, 0.5), 'ms'),
      createResultRow(
        'Cluster of 4, idle: submit to certificate, p50',
        quantile(idle.latenciesMs, 0.5),
        'ms',
        {
          target: { of: 'value', atMost: 10 },
        },
      ),
      createResultRow('  the same, p99', quantile(idle.latenciesMs, 0.99), 'ms', {
        target: { of: 'value', atMost: 60 },
      }),
      createResultRow('  CPU of all members for one of them', idle.cpuMs, 'ms'),
      createResultRow(
        '100 clients race for each of 100 names, p99',
        quantile(race.latenciesMs, 0.99),
        'ms',
        {
          target: { of: 'value', atMost: 3_000 },
        },
      ),
      createResultRow('  names with one winner', race.winners, `of ${racedNames}`, {
        target: { of: 'value', atLeast: racedNames },
      }),
    ]
  } finally {
    await cluster.close()
  }
}

async function verificationsOnTwoCores(processes: readonly MemberProcess[]): Promise<number> {
  const rates = await Promise.all(
    processes.slice(0, 2).map((one) => one.ask('verifications', { ms: 2_000 })),
  )
  return rates.reduce((sum, one) => sum + one, 0)
}

/** Measures the latency of sequential registrations at one member. */
async function measureIdleRegistrations(processes: readonly MemberProcess[]) {
  const [first] = processes
  if (first === undefined) throw new RangeError('No members')
  await first.ask('prepare', { prefix: 'idle', count: idleWarmUpCount + idleCount, owners: 1 })
  const submit = (from: number, count: number) =>
    first.ask('submit', { prefix: 'idle', from, count, width: 1 })
  await submit(0, idleWarmUpCount)
  const cpuBefore = await totalCpuMsOf(processes)
  const { latenciesMs } = await submit(idleWarmUpCount, idleCount)
  return { latenciesMs, cpuMs: ((await totalCpuMsOf(processes)) - cpuBefore) / idleCount }
}

async function measureSustainedLoad(processes: readonly MemberProcess[]) {
  const each = sustainedRegistrations / processes.length
  const warm = each / 4
  await askAll(processes, (one, i) =>
    one.ask('prepare', { prefix: `load${i}-`, count: each + warm, owners: 1 }),
  )
  const submit = (from: number, count: number) =>
    askAll(processes, (one, i) =>
      one.ask('submit', { prefix: `load${i}-`, from, count, width: inFlightPerMember }),
    )
  await submit(0, warm)
  const verificationsBefore = await verificationsOnTwoCores(processes)
  const cpuBefore = await totalCpuMsOf(processes)
  const started = performance.now()
  const results = await submit(warm, each)
  const seconds = (performance.now() - started) / 1_000
  const cpuUs =
    (((await totalCpuMsOf(processes)) - cpuBefore) * 1_000) /
    sustainedRegistrations /
    processes.length
  const verificationsAfter = await verificationsOnTwoCores(processes)
  for (const { outcomes } of results) {
    if (outcomes.certified !== each) throw new Error(`Not certified: ${JSON.stringify(outcomes)}`)
  }
  return {
    perSecond: sustainedRegistrations / seconds,
    // Averages the rates before and after the load, because the speed of a shared machine varies.
    verifications: (verificationsBefore + verificationsAfter) / 2,
    cpuUs,
    latenciesMs: results.flatMap(({ latenciesMs }) => latenciesMs),
  }
}

/** Lets 25 clients at every member claim each name, all at the same time. */
async function raceForNames(processes: readonly MemberProcess[]) {
  const prefix = 'race'
  const claims = racedNames * racersPerMember
  await askAll(processes, (one) =>
    one.ask('prepare', { prefix, count: racedNames, owners: racersPerMember }),
  )
  const results = await askAll(processes, (one) =>
    one.ask('submit', { prefix, from: 0, count: claims, width: claims }),
  )
  await waitForEqualRoots(processes)
  const winners = results.reduce((sum, { outcomes }) => sum + (outcomes.certified ?? 0), 0)
  return { latenciesMs: results.flatMap(({ latenciesMs }) => latenciesMs), winners }
}

/** Waits until all members have the same names root, and so the same names with the same owners. */
export async function waitForEqualRoots(processes: readonly MemberProcess[]): Promise<void> {
  await pollUntil(async () => {
    const roots = await askAll(processes, (one) => one.ask('root', {}))
    return new Set(roots).size === 1
  })
}

export async function totalCpuMsOf(processes: readonly MemberProcess[]): Promise<number> {
  const each = await askAll(processes, (one) => one.ask('cpuMs', {}))
  return each.reduce((sum, one) => sum + one, 0)
}

export function askAll<Result>(
  processes: readonly MemberProcess[],
  ask: (one: MemberProcess, index: number) => Promise<Result>,
): Promise<Result[]> {
  return Promise.all(processes.map(ask))
}
