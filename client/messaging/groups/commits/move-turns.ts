/**
 * Decides which device acts first when a sequencer is gone. Devices that wake up together are all overdue, and rival commits
 * would fork the group. So they ask another node, the arbiter. Its verdict only delays a device, because a member can fake a claim.
 */

import { uint32BigEndianBytes } from '../../../../proto/basics/bytes.js'
import { sha256OfParts } from '../../../../proto/signatures/sha256.js'
import { sleep } from '../../../core/deadlines.js'
import { loadMlsState, memberNamesOf } from '../../membership/group-states.js'
import { hasPermission } from '../../membership/permissions.js'
import { deriveEpochKeyPair } from '../../mls/epoch-key.js'
import { nextCommitOrder } from '../../mls/order.js'
import {
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from '../../runtime/messenger-deps.js'
import { lookUpIfRegistered } from '../../runtime/step-with-lookups.js'
import { moveClaims, moveTurns } from '../../runtime/timings.js'
import { standbyNodesOf } from '../../send/log-copies.js'
import { outgoingEnvelopeOf, sealEnvelopeFor } from '../../send/outgoing-envelopes.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import { openWinningCommit } from './commit-order.js'
import { mayBypassSequencer } from './unordered-commits.js'

const turnDomain = new TextEncoder().encode('rookery turn to move\n')

/** Returns when it is our turn to commit without the sequencer, or when another device has done so. */
export async function waitForTurnToMove(deps: MessengerDeps, group: GroupRow): Promise<void> {
  const mayMove = hasPermission(group, deps.name, 'manage')
  if (!mayMove && !mayBypassSequencer(deps, deps.transactions, group)) return
  const rivals = group.members.filter(
    ({ name }) => hasPermission(group, name, 'manage') === mayMove,
  )
  const index = rivals.findIndex(({ leafIndex }) => leafIndex === group.ownLeaf) % moveTurns.count
  const isUnchanged = (): boolean =>
    deps.transactions.find('groups', group.key)?.epoch === group.epoch
  const wait = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0 && isUnchanged(); left -= moveTurns.intervalMs)
      await sleep(moveTurns.intervalMs, deps)
  }
  await wait((mayMove ? index : moveTurns.count + index) * moveTurns.intervalMs)
  for (const period of periodsWithValidClaims(deps.timeMs()))
    for (let round = 0; round < moveClaims.rounds; round++) {
      const rivalAtMs = await claimTurn(deps, group, period, round)
      if (rivalAtMs === undefined) break
      await wait(moveClaims.validMs - Math.abs(deps.timeMs() - rivalAtMs))
    }
}

/** Each period has its own rounds. Otherwise claims that led to no commit would use them up for the rest of the epoch. */
function periodsWithValidClaims(nowMs: number): Set<number> {
  const { validMs, periodMs } = moveClaims
  return new Set([nowMs - validMs, nowMs].map((atMs) => Math.floor(atMs / periodMs)))
}

/**
 * Claims a turn of the epoch at the first arbiter that answers. Only members can read a claim.
 * @returns The time of the claim that has come first, unless that is ours and still valid.
 */
async function claimTurn(
  deps: MessengerDeps,
  group: GroupRow,
  period: number,
  round: number,
): Promise<number | undefined> {
  const { engine, transactions, mail } = deps
  const state = await transactions.step(
    async (transaction) =>
      transaction.find('groups', group.key)?.epoch === group.epoch &&
      loadMlsState(deps, transaction, group.key),
  )
  if (!state) return undefined
  const slot = await nextCommitOrder(engine, state)
  const id = sha256OfParts(
    turnDomain,
    slot.group,
    uint32BigEndianBytes(period),
    Uint8Array.of(round),
  )
  const order = { ...slot, group: id }
  const { publicKey } = await deriveEpochKeyPair(engine, state)
  for (const { name, node } of await arbitersOf(deps, group)) {
    const text = `${group.ownLeaf} ${Math.floor(deps.timeMs())}`
    const claim = await sealEnvelopeFor(deps, name, [publicKey], new TextEncoder().encode(text))
    try {
      const answer = await mail.postInOrder(
        outgoingEnvelopeOf(name, claim),
        order,
        node,
        newRequestDeadline(deps),
      )
      if (answer.outcome === 'stored') return undefined
      const winner = await openWinningCommit(deps, state, name, answer.envelope)
      const [leaf, atMs] = new TextDecoder().decode(winner).split(' ').map(Number)
      const isValid = Math.abs(deps.timeMs() - (atMs ?? 0)) < moveClaims.validMs
      return leaf === group.ownLeaf && isValid ? undefined : atMs || 0
    } catch (error) {
      if (deps.signal.aborted) throw error
      rethrowIfFault(error)
    }
  }
  return undefined
}

interface Arbiter {
  readonly name: string
  readonly node: Uint8Array
}

/** Returns the home nodes, other than the sequencer, of the first member by name that has any. */
async function arbitersOf(deps: MessengerDeps, group: GroupRow): Promise<Arbiter[]> {
  for (const name of memberNamesOf(group)) {
    await lookUpIfRegistered(deps, name, newRequestDeadline(deps)).catch(rethrowIfFault)
    const { homeNodes = [] } = deps.mail.remembered(name)?.addressee ?? {}
    const nodes = standbyNodesOf(homeNodes, group.key, group.sequencer)
    if (nodes.length > 0) return nodes.map((node) => ({ name, node }))
  }
  return []
}
