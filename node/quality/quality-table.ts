/**
 * Collects the members' reports on how well they reach each other through the mixnet. A node is rated by the median of
 * all reports, so a dishonest minority has little effect.
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { type QualityReport, verifyQualityReport } from '../../proto/members/quality-report.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'

/** The maximum age of a report. One from a node that has fallen silent says nothing about the present. */
const ageMsMax = 10 * 60_000
/** How far a report may be ahead of this node's clock. A clock that is further ahead is broken. */
const aheadMsMax = 10 * 60_000
/** The minimum interval between two verified reports of one member. An honest member sends one a minute. */
const reportIntervalMsMin = 10_000

export interface QualityTableDeps {
  readonly federationId: Uint8Array
  readonly manifest: () => Manifest
  readonly signatures: SignatureVerifier
  /** Returns the time in milliseconds since 1970. */
  readonly clock: () => number
}

/** The measured quality of the path from one member to another. */
export interface MeasuredPath {
  /** The node keys of the measuring and the measured member, in hex. */
  readonly from: string
  readonly to: string
  /** The fraction of probes that were lost, from 0 to 1. */
  readonly lost: number
  /** The median round-trip time, or undefined if no probe was answered. */
  readonly roundTripMs: number | undefined
}

/** The combined measurements of one node by the members. */
export interface NodeQuality {
  readonly nodeKey: string
  /** The number of members that have probed the node. */
  readonly reports: number
  /** The medians of the reported losses and round-trip times. */
  readonly lost: number
  readonly roundTripMs: number | undefined
}

export type Verdict = 'accept' | 'ignore' | 'reject'

export class QualityTable {
  readonly #deps: QualityTableDeps
  readonly #reports = new Map<string, { readonly report: QualityReport; readonly cameMs: number }>()

  constructor(deps: QualityTableDeps) {
    this.#deps = deps
  }

  /** Handles an incoming report, and returns the gossip verdict. It rejects only what an honest node never sends. */
  take(report: QualityReport): Verdict {
    const { federationId, manifest, signatures, clock } = this.#deps
    if (!equalBytes(report.federationId, federationId)) return 'reject'
    const nowMs = clock()
    const { issuedAtMs } = report
    if (issuedAtMs > nowMs + aheadMsMax || issuedAtMs < nowMs - ageMsMax) return 'ignore'
    const isMember = manifest().members.some(({ nodeKey }) => equalBytes(nodeKey, report.nodeKey))
    if (!isMember) return 'ignore'
    const key = bytesToHex(report.nodeKey)
    const last = this.#reports.get(key)
    // Use the absolute difference, because the clock may have been set since.
    const before = last && Math.abs(nowMs - last.cameMs) < ageMsMax ? last : undefined
    const isTooSoon = before !== undefined && Math.abs(nowMs - before.cameMs) < reportIntervalMsMin
    if (isTooSoon || (before && before.report.issuedAtMs >= issuedAtMs)) return 'ignore'
    if (catchRefusal(() => verifyQualityReport(report, signatures)) !== undefined) return 'reject'
    this.#reports.set(key, { report, cameMs: nowMs })
    return 'accept'
  }

  /** All paths between members that were measured recently. */
  get ways(): readonly MeasuredPath[] {
    const members = this.#members
    return this.#recentReports.flatMap(({ from, report }) => {
      return report.nodes.flatMap(({ nodeKey, asked, answered, roundTripMs }) => {
        const to = bytesToHex(nodeKey)
        if (!members.has(to) || asked === 0) return []
        const lost = 1 - answered / asked
        return [{ from, to, lost, roundTripMs: answered === 0 ? undefined : roundTripMs }]
      })
    })
  }

  /**
   * The median fraction of checks, from 0 to 1, that each mix node and gateway has answered. The key is its identity in
   * hex.
   */
  get nymNodes(): ReadonlyMap<string, number> {
    const losses = new Map<string, number[]>()
    for (const { report } of this.#recentReports) {
      for (const { nodeKey, asked, answered } of report.nymNodes) {
        const key = bytesToHex(nodeKey)
        if (asked > 0) losses.set(key, [...(losses.get(key) ?? []), 1 - answered / asked])
      }
    }
    return new Map([...losses].map(([key, lost]) => [key, 1 - (lowerMedian(lost) ?? 1)]))
  }

  get #members(): ReadonlySet<string> {
    return new Set(this.#deps.manifest().members.map(({ nodeKey }) => bytesToHex(nodeKey)))
  }

  /** The recent reports of current members. */
  get #recentReports(): readonly { readonly from: string; readonly report: QualityReport }[] {
    const members = this.#members
    const nowMs = this.#deps.clock()
    return [...this.#reports].flatMap(([from, { report, cameMs }]) => {
      const counts = Math.abs(nowMs - cameMs) <= ageMsMax && members.has(from)
      return counts ? [{ from, report }] : []
    })
  }
}

/**
 * Combines the measured paths into one result for each node. A node's measurement of itself counts only if there is no
 * other.
 */
export function qualityOfNodes(paths: readonly MeasuredPath[]): readonly NodeQuality[] {
  const keys = [...new Set(paths.map(({ to }) => to))].sort()
  return keys.map((nodeKey) => {
    const all = paths.filter(({ to }) => to === nodeKey)
    const ofOthers = all.filter(({ from }) => from !== nodeKey)
    const counted = ofOthers.length === 0 ? all : ofOthers
    return {
      nodeKey,
      reports: counted.length,
      lost: lowerMedian(counted.map(({ lost }) => lost)) ?? 1,
      roundTripMs: lowerMedian(counted.flatMap(({ roundTripMs }) => roundTripMs ?? [])),
    }
  })
}

/** Returns the median, or the lower of the two middle values, so that one bad report out of two has no effect. */
function lowerMedian(values: readonly number[]): number | undefined {
  return [...values].sort((a, b) => a - b)[(values.length - 1) >> 1]
}
