/**
 * Measures how well the mixnet delivers requests to members, broadcasts the results, and collects those of other
 * members.
 */
import type { Overlay, Timers } from '../../cluster/ports.js'
import { compareBytes } from '../../proto/basics/bytes.js'
import { type MeasuredNode, signQualityReport } from '../../proto/members/quality-report.js'
import type { Federation } from '../membership/federation.js'
import { ownMemberEntry } from '../membership/federation.js'
import { qualityReportIntervalMs } from '../settings.js'
import { createMixnetProbes, type MixnetProbesDeps } from './mixnet-probes.js'
import { QualityTable, type QualityTableDeps } from './quality-table.js'

/** The minimum interval between reports. Other nodes ignore a second report within ten seconds. */
const reportMsMin = 11_000
/** The delay before the first report. It is short, so that a new node shows up soon. */
const firstReportMs = 30_000

export interface QualityServiceDeps extends MixnetProbesDeps, Pick<QualityTableDeps, 'signatures'> {
  readonly federation: Federation
  readonly overlay: Pick<Overlay, 'broadcast'>
  readonly timers: Timers
  /** Returns this node's measurements of the nym-nodes in the federation's own mixnet. */
  readonly nymNodes: () => readonly MeasuredNode[]
}

export interface QualityService {
  readonly table: QualityTable
  /**
   * Sends the next report as early as allowed. Call this when other members should learn of a change within the minute.
   */
  reportSoon(): void
  /** Consumes a response to one of this node's probes. Returns whether it was one. */
  takeAnswer(response: Uint8Array): boolean
  stop(): void
}

export function createQualityService(deps: QualityServiceDeps): QualityService {
  const { federation, overlay, timers, signatures } = deps
  const clock = timers.now
  const table = new QualityTable({
    signatures,
    clock,
    federationId: federation.id,
    manifest: () => federation.current,
  })
  const probes = createMixnetProbes(deps)
  let cancelReport = timers.after(firstReportMs, publishReportAndReschedule)
  let reportedMs = Number.NEGATIVE_INFINITY

  function publishReportAndReschedule(): void {
    cancelReport()
    cancelReport = timers.after(qualityReportIntervalMs, publishReportAndReschedule)
    const nodes = [...probes.measured()].sort((a, b) => compareBytes(a.nodeKey, b.nodeKey))
    const nymNodes = deps.nymNodes()
    const isEmpty = nodes.length + nymNodes.length === 0
    if (isEmpty || ownMemberEntry(federation) === undefined) return
    reportedMs = deps.elapsedMs()
    const { id: federationId, nodeKey } = federation
    const issuedAtMs = clock()
    const content = { federationId, nodeKey: nodeKey.publicKey, issuedAtMs, nodes, nymNodes }
    const signed = signQualityReport(content, nodeKey)
    table.take(signed)
    overlay.broadcast({ kind: 'quality', report: signed })
  }

  return {
    table,
    takeAnswer: (response) => probes.take(response),
    reportSoon() {
      cancelReport()
      cancelReport = timers.after(
        Math.max(0, reportedMs + reportMsMin - deps.elapsedMs()),
        publishReportAndReschedule,
      )
    },
    stop() {
      cancelReport()
      probes.stop()
    },
  }
}
