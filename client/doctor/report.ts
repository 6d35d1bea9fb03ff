/** Turns findings into the report that people read. */
import { adviceFor, type Program } from './advice.js'
import type { Finding } from './findings.js'

/** The result of one check of the connection. */
export interface ConnectionCheck extends Finding {
  /** The English explanation of `code`. */
  readonly cause?: string | undefined
  readonly remedy?: string | undefined
}

/** The result of a connection check. It has no names, keys, paths or addresses, so it can be published. */
export interface Diagnosis {
  /** Whether no check has failed. */
  readonly ok: boolean
  readonly checks: readonly ConnectionCheck[]
  /** The checks and the summary as English text. */
  readonly text: string
  /** The conclusion in one sentence. */
  readonly summary: string
}

const labels: Readonly<Record<Finding['step'], string>> = {
  clock: 'clock',
  'nym-api': 'nym-api',
  gateway: 'gateway login',
  bandwidth: 'bandwidth',
  loop: 'packet to self',
  node: 'nodes',
  lookup: 'confirmed lookup',
}
const statusWidth = 9
const labelWidth = 18

export function withAdvice(finding: Finding, program: Program): ConnectionCheck {
  return { ...finding, ...(finding.code && adviceFor(finding.code, program)) }
}

function labelOf({ step, number, isMirror, isOwnNode }: Finding): string {
  if (isOwnNode) return 'this node'
  if (number === undefined) return labels[step]
  if (step !== 'node') return `${labels[step]} ${number}`
  return `${isMirror ? 'mirror' : 'member'} ${number}`
}

export function formatCheck(check: ConnectionCheck): readonly string[] {
  const { status, ms, detail, cause, remedy } = check
  const measured = [ms === undefined ? '' : `${ms} ms`, detail].filter(Boolean).join(', ')
  const head =
    (status === 'failed' ? 'FAILED' : status).padEnd(statusWidth) +
    labelOf(check).padEnd(labelWidth)
  const [first = '', ...others] = [measured, cause, remedy].filter(Boolean)
  return [head + first, ...others.map((line) => ' '.repeat(head.length) + line)]
}

export function buildDiagnosis(checks: readonly ConnectionCheck[]): Diagnosis {
  const summary = summarise(checks)
  const text = [...checks.flatMap(formatCheck), summary].join('\n')
  return { ok: checks.every(({ status }) => status !== 'failed'), checks, text, summary }
}

function summarise(checks: readonly ConnectionCheck[]): string {
  const labelsWith = (wanted: Finding['status']): string =>
    checks
      .filter(({ status }) => status === wanted)
      .map(labelOf)
      .join(', ')
  if (labelsWith('failed')) return `Failed: ${labelsWith('failed')}.`
  if (labelsWith('warning')) return `No check failed. Warnings: ${labelsWith('warning')}.`
  return labelsWith('skipped')
    ? `No check failed. Skipped: ${labelsWith('skipped')}.`
    : 'All checks passed.'
}
