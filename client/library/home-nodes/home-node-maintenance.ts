/**
 * Notices when the active name has too few home nodes, or one that has left the federation. The check compares lists
 * that are in memory, so a name whose home nodes are in order costs no request.
 */
import { homeNodesMax } from '../../../proto/limits.js'
import { newestManifestOf } from '../../../proto/members/manifest.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { unlessAborted } from '../../core/deadlines.js'
import { firstHomeNodeCheckMs, homeNodeCheckIntervalMs } from '../limits.js'
import type { ActiveName, ActiveNameDeps, BackgroundTask } from '../messenger/active-name.js'
import { recordProblem } from '../report/problems.js'
import { indexInNewestManifest } from './node-info.js'
import type { RepairDeps } from './repair-home-nodes.js'

export interface HomeNodeMaintenance extends BackgroundTask {
  /** Checks the home nodes now, and repairs the list if that is due. It never rejects. */
  check(): Promise<void>
}

export function createHomeNodeMaintenance(
  activeName: ActiveName,
  { client, place: storage, listeners }: ActiveNameDeps,
): HomeNodeMaintenance {
  const { signal } = activeName
  const warned = new Set<string>()
  let running: Promise<void> | undefined
  let cancelTimer = () => {}

  /** Emits a warning, unless it was already emitted for the present home nodes. */
  const warn: RepairDeps['warn'] = (code, sentence) => {
    const key = `${sentence}${activeName.openMessenger?.homes.map(({ node }) => node)}`
    if (!warned.has(key)) listeners.tell({ kind: 'warning', code, sentence })
    warned.add(key)
  }

  async function repairIfNeeded(): Promise<void> {
    const { openMessenger: messenger, isWriting, timeoutMs } = activeName
    if (client === undefined || messenger === undefined || isWriting) return
    // Nodes refuse a suspended name, so its mailboxes could not be emptied before a change.
    if (contextOf(client).suspensions.of(activeName.requireName())) return
    const { manifests } = client
    const wanted = Math.min(homeNodesMax, newestManifestOf(manifests).manifest.members.length)
    const { homes } = messenger
    const hasLeft = homes.some(({ node }) => indexInNewestManifest(node, manifests) === undefined)
    if (homes.length >= wanted && !hasLeft) return
    const { repairHomeNodes } = await import('./repair-home-nodes.js')
    const name = activeName.requireName()
    const call = { timeoutMs, signal }
    await repairHomeNodes({ client, storage, messenger, name, call, warn })
  }

  function check(): Promise<void> {
    running ??= unlessAborted(repairIfNeeded(), signal)
      .catch((error: unknown) => {
        // Messaging continues with the present home nodes, and a later check tries again.
        if (!signal.aborted) recordProblem('homeNodes.repair', error)
      })
      .finally(() => {
        running = undefined
      })
    return running
  }

  function scheduleCheck(online: Client, delayMs: number): void {
    const { clock, closed } = contextOf(online)
    if (signal.aborted || closed.aborted) return
    cancelTimer = clock.startTimer(delayMs, async () => {
      await check()
      scheduleCheck(online, homeNodeCheckIntervalMs)
    })
  }

  return {
    check,
    resume() {
      if (client === undefined || !activeName.isStaying) return
      contextOf(client).closed.addEventListener('abort', () => cancelTimer(), { signal })
      scheduleCheck(client, firstHomeNodeCheckMs)
    },
    async close() {
      cancelTimer()
      await running
    },
  }
}
