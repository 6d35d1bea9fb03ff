/** The output of `up` while a cluster runs: either a table that is redrawn, or one line for each event. */

import type { Cluster, ClusterOverview } from './cluster.js'
import { formatPathForShell } from './cluster-plan.js'
import { createLiveRegion, type TerminalOutput } from './live-region.js'
import { formatGroups } from './node-names.js'
import { isConnectedToQuorum, type NodeOverview, nodeTableRowOf } from './node-status.js'
import { tableLines } from './table.js'

export interface UpDisplay {
  /** Reports an event of a node, the mixnet or the network. */
  onEvent(source: string, text: string): void
  /** Starts showing the status of this cluster. */
  show(cluster: Cluster): void
  say(text: string): void
  close(): void
}

const redrawMs = 1_000

/** Returns the display for a terminal: a table that is redrawn every second and at each event. */
export function createLiveTableDisplay(screen: TerminalOutput): UpDisplay {
  const lines = createLiveRegion(screen)
  let shown: Cluster | undefined
  let isFetching = false
  const draw = async (): Promise<void> => {
    if (shown === undefined || isFetching) return
    isFetching = true
    const overview = await shown.overview()
    isFetching = false
    if (shown !== undefined) lines.draw(overviewLines(overview))
  }
  const timer = setInterval(() => void draw(), redrawMs)
  return {
    onEvent: () => void draw(),
    show: (cluster) => {
      shown = cluster
      void draw()
    },
    say: lines.say,
    close: () => {
      clearInterval(timer)
      shown = undefined
      lines.leave()
    },
  }
}

/** Returns the display for pipes and files: a line for each event, and for each change of a node's health. */
export function createLinePerEventDisplay(write: (line: string) => void): UpDisplay {
  const startedMs = performance.now()
  const printEvent = (source: string, text: string): void => {
    const atSeconds = ((performance.now() - startedMs) / 1_000).toFixed(1)
    write(`${atSeconds.padStart(7)} s  ${source.padEnd(9)} ${text}`)
  }
  const reportedHealth = new Map<string, string>()
  let shown: Cluster | undefined
  let isFetching = false
  const timer = setInterval(async () => {
    if (shown === undefined || isFetching) return
    isFetching = true
    const { nodes } = await shown.overview()
    isFetching = false
    for (const node of nodes) {
      const health = describeHealthIfRunning(node)
      if (health !== undefined && reportedHealth.get(node.name) !== health)
        printEvent(node.name, health)
      if (health === undefined) reportedHealth.delete(node.name)
      else reportedHealth.set(node.name, health)
    }
  }, redrawMs)
  return {
    onEvent: printEvent,
    show: (cluster) => {
      shown = cluster
    },
    say: write,
    close: () => {
      clearInterval(timer)
      shown = undefined
    },
  }
}

/** Describes a node's health. Returns undefined if it is not running, because its events already report that. */
function describeHealthIfRunning({ role, state, status }: NodeOverview): string | undefined {
  if (state !== 'running') return undefined
  if (status === undefined) return 'does not answer status requests'
  const synced = status.synced === false ? ', not synced' : ''
  const isNotVoting = role === 'member' && typeof status.voting === 'string'
  const voting = isNotVoting ? `, not voting: ${status.voting}` : ''
  const alone = isConnectedToQuorum(status) ? '' : ', reaches too few members to decide'
  return `${status.state}${synced}${alone}${voting}`
}

/** Formats the overview: a few lines about the cluster, then the table of nodes, then their warnings. */
export function overviewLines(overview: ClusterOverview, width?: number): string[] {
  const { nodes, partition, mixnet, web, dashboard, data, pid } = overview
  const nowMs = Date.now()
  const rows = nodes.map((node) => nodeTableRowOf(node, nodes.length - 1, nowMs))
  return [
    `cluster  ${formatPathForShell(data)}, process ${pid}; mixnet ${mixnet.apiUrl}`,
    `network  ${partition === null ? 'whole' : `cut: ${formatGroups(partition)}`}`,
    ...(web === undefined ? [] : [`chat     ${web}`]),
    ...(dashboard === undefined ? [] : [`nodes    ${dashboard}`]),
    '',
    ...tableLines(rows, width),
    ...nodes.flatMap(formatNodeWarnings),
  ]
}

function formatNodeWarnings({ name, status }: NodeOverview): string[] {
  const { warnings } = status ?? {}
  if (!Array.isArray(warnings)) return []
  return warnings
    .filter((one) => !isFaultInjectionWarning(one))
    .map((warning) => `! ${name}: ${warning}`)
}

/**
 * Recognises the warning about fault injection. It is hidden, because a cluster enables that on every node on purpose.
 */
const isFaultInjectionWarning = (warning: unknown) =>
  String(warning).startsWith('Fault injection is on')
