/**
 * Measures groups and outages in a model: real nodes and clients run on a simulated clock, with the product's pacer in
 * Balanced. Clients compute in no time, and their connections are never congested.
 */

import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { buildReleaseFromHistory } from '../../../release/installed-release.js'
import { createResultRow, type Row } from '../../measure.js'
import type { SceneFigures, SceneName } from './scenes.js'

export interface ModelOptions<Name extends SceneName> {
  /** A built clone, of `cc07c4f` or later. Both the nodes and the clients come from it. */
  readonly folder: string
  /** The size of the group, at least 4. Each person has two devices. */
  readonly people: number
  readonly scenes: readonly Name[]
  readonly seed?: number
}

type GroupFigures = Record<
  | 'fifthMessageSeconds'
  | 'livelyMedianSeconds'
  | 'livelyLastSeconds'
  | 'packetsFromNodes'
  | 'joinInUseSeconds'
  | 'joinIdleSeconds'
  | 'restartSeconds'
  | 'returnMedianSeconds'
  | 'returnLastSeconds'
  | keyof SceneFigures['outage'],
  number
>

export async function runModel<Name extends SceneName>(
  options: ModelOptions<Name>,
): Promise<Pick<SceneFigures, Name>> {
  const program = fileURLToPath(new URL('model-process.js', import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, [program, JSON.stringify(options)])
  return JSON.parse(stdout)
}

/** Measures a group of 50, and outages in a group of 12, where the writer's own delay is small. */
async function measureGroups({ folder }: { readonly folder: string }): Promise<GroupFigures> {
  const { joinInUse, join, burst, lively, packets } = await runModel({
    folder,
    people: 50,
    scenes: ['joinInUse', 'join', 'burst', 'lively', 'packets'],
  })
  const { restart, reconnect, outage } = await runModel({
    folder,
    people: 12,
    scenes: ['restart', 'reconnect', 'outage'],
  })
  return {
    fifthMessageSeconds: burst.lastSeconds,
    livelyMedianSeconds: lively.medianSeconds,
    livelyLastSeconds: lively.lastSeconds,
    packetsFromNodes: packets.fromNodes,
    joinInUseSeconds: joinInUse.storedSeconds,
    joinIdleSeconds: join.storedSeconds,
    restartSeconds: restart.medianSeconds,
    returnMedianSeconds: reconnect.received.medianSeconds,
    returnLastSeconds: reconnect.received.lastSeconds,
    ...outage,
  }
}

export async function benchGroups(current: { readonly folder: string }): Promise<Row[]> {
  const folder = await buildReleaseFromHistory('cc07c4f')
  if (folder === undefined)
    process.stderr.write('    The comparison with cc07c4f needs the git history.\n')
  const [figures, release] = await Promise.all([
    measureGroups(current),
    folder === undefined ? undefined : measureGroups({ folder }),
  ])
  const row = (what: string, key: keyof GroupFigures, atMost?: number, unit = 's'): Row =>
    createResultRow(what, figures[key], unit, {
      ...(atMost !== undefined && { target: { of: 'value', atMost } }),
      ...(release && { beside: { what: 'with cc07c4f', value: release[key] } }),
    })
  return [
    row('A home node restarts, until a message is shown, p50', 'restartSeconds', 20),
    row('A return at another gateway, until a message is shown, p50', 'returnMedianSeconds'),
    row('  the last one', 'returnLastSeconds'),
    row('12 people in 40 minutes', 'normal', undefined, 'packets'),
    row('  with one node down', 'oneDown', figures.normal, 'packets'),
    row('  with all nodes down', 'allDown', figures.normal, 'packets'),
    row('50 people: the last of five quick messages is shown to all', 'fifthMessageSeconds', 20),
    row('  a lively chat, p50', 'livelyMedianSeconds', 10),
    row('  its slowest message', 'livelyLastSeconds', 20),
    row('  one message with its receipts, from nodes', 'packetsFromNodes', 400, 'packets'),
    row('  from an invitation until the first message is stored', 'joinInUseSeconds', 30),
    row('  the same on an idle device', 'joinIdleSeconds', 30),
  ]
}
