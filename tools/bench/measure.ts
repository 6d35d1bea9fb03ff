/** Helpers that take benchmark figures and print them. */

import { readFileSync } from 'node:fs'
import { cpus, loadavg, totalmem } from 'node:os'
import process from 'node:process'

/** One row of the result table. */
export interface Row {
  readonly what: string
  readonly value: number
  readonly unit: string
  /** A reference figure from the same run, with which the value is compared. */
  readonly beside?: { readonly what: string; readonly value: number }
  readonly target?: TargetBounds
  /** The same figure at several sizes. The first entry is `value`. */
  readonly sizes?: readonly { readonly size: string; readonly value: number }[]
  /** The machine's one-minute load average when the row was created. */
  readonly load: number
}

/**
 * The bounds that a figure should meet. They apply to the value itself, or to its ratio to the reference figure
 * `beside`.
 */
export interface TargetBounds {
  readonly of: 'value' | 'ratio'
  readonly atMost?: number
  readonly atLeast?: number
}

export function createResultRow(
  what: string,
  value: number,
  unit: string,
  more: Pick<Row, 'beside' | 'target' | 'sizes'> = {},
): Row {
  return { what, value, unit, ...more, load: Math.round((loadavg()[0] ?? 0) * 10) / 10 }
}

export function ratioToReference({ value, beside }: Row): number | undefined {
  return beside === undefined ? undefined : value / beside.value
}

/** Returns whether the row meets its target, or undefined if it has none. */
export function meetsTarget(one: Row): boolean | undefined {
  const { target } = one
  if (target === undefined) return undefined
  const figure = target.of === 'ratio' ? (ratioToReference(one) ?? Number.NaN) : one.value
  return figure <= (target.atMost ?? Infinity) && figure >= (target.atLeast ?? -Infinity)
}

export function describeMachine(): Readonly<Record<string, string | number>> {
  const [first] = cpus()
  return {
    processor: first?.model ?? 'unknown',
    cores: cpus().length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    node: process.version,
    platform: `${process.platform} ${process.arch}`,
  }
}

export function quantile(values: readonly number[], q: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * q))] ?? Number.NaN
}

/**
 * Calls the functions in alternation for many rounds, so that noise affects them equally.
 * @returns the median time of one call of each function, in microseconds
 */
export function timeInterleavedMicroseconds(
  functions: readonly (() => void)[],
  { rounds = 40, callsPerRound = 50 } = {},
): number[] {
  const samples = functions.map((): number[] => [])
  for (const run of functions) for (let i = 0; i < callsPerRound; i++) run()
  for (let round = 0; round < rounds; round++) {
    for (const [i, run] of functions.entries()) {
      const started = process.hrtime.bigint()
      for (let call = 0; call < callsPerRound; call++) run()
      const elapsed = Number(process.hrtime.bigint() - started)
      samples[i]?.push(elapsed / 1000 / callsPerRound)
    }
  }
  return samples.map((one) => quantile(one, 0.5))
}

/** Awaits a promise, and returns its value and how many milliseconds it took. */
export async function timed<Value>(work: Promise<Value>): Promise<{ value: Value; ms: number }> {
  const started = performance.now()
  const value = await work
  return { value, ms: performance.now() - started }
}

/** Calls a function, and returns its value and the processor time that this process has used meanwhile. */
export function processorMsOf<Value>(work: () => Value): { value: Value; ms: number } {
  const before = process.cpuUsage()
  const value = work()
  const { user, system } = process.cpuUsage(before)
  return { value, ms: (user + system) / 1_000 }
}

/**
 * Runs `count` jobs, `concurrency` at a time.
 * @returns the jobs per second, and the duration of each job in ms
 */
export async function runAndTimeConcurrentJobs(
  count: number,
  concurrency: number,
  job: (index: number) => Promise<void>,
): Promise<{ perSecond: number; latenciesMs: number[] }> {
  let next = 0
  const latenciesMs: number[] = []
  const started = performance.now()
  const worker = async (): Promise<void> => {
    for (let i = next++; i < count; i = next++) {
      const { ms } = await timed(job(i))
      latenciesMs.push(ms)
    }
  }
  await Promise.all(Array.from({ length: concurrency }, worker))
  return { perSecond: count / ((performance.now() - started) / 1000), latenciesMs }
}

/** Formats the rows as a human-readable table. */
export function formatTable(rows: readonly Row[]): string {
  const lines = rows.map((one) => {
    const ratio = ratioToReference(one)
    return [
      one.what,
      `${formatRoundedNumber(one.value)} ${one.unit}`,
      one.beside === undefined ? '' : `${formatRoundedNumber(one.beside.value)} ${one.beside.what}`,
      ratio === undefined ? '' : `${ratio.toFixed(2)} x`,
      formatTargetBound(one),
      one.load.toFixed(1),
    ]
  })
  return alignColumns([
    ['what', 'figure', 'beside, in the same run', 'ratio', 'target', 'load'],
    ...lines,
  ])
}

/** Formats rows that have `sizes` as a human-readable table. */
export function formatGrowthTable(rows: readonly Row[]): string {
  const lines = rows.map(({ what, unit, sizes = [], load }) => {
    const [small = '', ...larger] = sizes.map(
      ({ size, value }) => `${size}: ${formatRoundedNumber(value)} ${unit}`,
    )
    return [what, small, larger.join('; '), load.toFixed(1)]
  })
  return alignColumns([['what', 'small', 'ten times', 'load'], ...lines])
}

function alignColumns(table: readonly (readonly string[])[]): string {
  const widths = table[0]?.map((_, i) => Math.max(...table.map((line) => line[i]?.length ?? 0)))
  return table
    .map((line) =>
      line
        .map((cell, i) => cell.padEnd(widths?.[i] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n')
}

function formatTargetBound(one: Row): string {
  const { target } = one
  if (target === undefined) return ''
  const bound =
    target.atMost === undefined
      ? `>= ${formatRoundedNumber(target.atLeast ?? 0)}`
      : `<= ${formatRoundedNumber(target.atMost)}`
  const unit = target.of === 'ratio' ? ' x' : ''
  return `${bound}${unit}: ${meetsTarget(one) ? 'met' : 'MISSED'}`
}

function formatRoundedNumber(value: number): string {
  if (value >= 1000) return Math.round(value).toLocaleString('en-US')
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3)
}

/** Reads the user and system time in the /proc folder of a process or thread, which Linux counts in hundredths of a second. */
export function readProcessorMs(folder: string): number {
  const stat = readFileSync(`${folder}/stat`, 'utf8')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return 10 * (Number(fields[11]) + Number(fields[12]))
}
