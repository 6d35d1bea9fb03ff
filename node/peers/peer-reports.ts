/** Keeps the newest status report of each connected node. See docs/protocol/peer-wire.md, "Status reports". */
import type { MessageOf } from '../../cluster/messages.js'
import type { NodeId } from '../../cluster/ports.js'
import { memberSilenceGraceMs } from '../settings.js'

export type StatusReport = MessageOf<'status-report'>

export interface PeerReportsDeps {
  /** Returns the connected nodes. The overlay limits their number, and with it the size of the table. */
  readonly connected: () => readonly NodeId[]
  readonly clock: () => number
}

export class PeerReports {
  readonly #deps: PeerReportsDeps
  readonly #received = new Map<NodeId, { readonly report: StatusReport; readonly atMs: number }>()

  constructor(deps: PeerReportsDeps) {
    this.#deps = deps
  }

  /** Stores a report. It may arrive shortly before its sender counts as connected. */
  record(from: NodeId, report: StatusReport): void {
    if (!this.#received.has(from)) this.#dropDisconnected()
    this.#received.set(from, { report, atMs: this.#deps.clock() })
  }

  /** Returns a node's report, unless the node is disconnected or has missed several heartbeats. */
  of(node: NodeId): StatusReport | undefined {
    const received = this.#received.get(node)
    if (received === undefined || !this.#deps.connected().includes(node)) return undefined
    const ageMs = Math.abs(this.#deps.clock() - received.atMs)
    return ageMs < memberSilenceGraceMs ? received.report : undefined
  }

  #dropDisconnected(): void {
    const connected = this.#deps.connected()
    for (const node of this.#received.keys()) {
      if (!connected.includes(node)) this.#received.delete(node)
    }
  }
}
