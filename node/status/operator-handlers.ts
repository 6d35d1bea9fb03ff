/** Maps each kind of operator request to its handler on a running node. */

import type { MixnetAddresses } from '../addresses/mixnet-addresses.js'
import { handleMoveRequest } from '../addresses/move-request.js'
import { generateLoad, type LoadDeps, parseLoadOptions } from '../faults/load-generator.js'
import { handleShiftClockRequest, type SteppedClock } from '../faults/stepped-clock.js'
import {
  handleInvitationsRequest,
  type InvitationAnswersDeps,
  parseStringList,
} from '../invitations/operator-requests.js'
import { type ReservingDeps, reserveNames } from '../invitations/reserve-names.js'
import type { Federation } from '../membership/federation.js'
import { formatGenesisFile } from '../membership/genesis-file.js'
import type { MembershipAnswer, MembershipChangeService } from '../membership/membership.js'
import type { ProposalSummary } from '../membership/proposal-summary.js'
import type { NewNames } from '../names/new-names.js'
import { handleMixnetCommand } from '../nym-api/mixnet-command.js'
import type { MixnetService } from '../nym-api/mixnet-service.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments, OperatorHandler } from '../operator/server.js'
import type { OrderCommands } from '../orders/order-commands.js'
import type { DeferredOverlay } from '../peers/peering.js'
import type { Health } from './health.js'
import type { NodeStatus } from './status.js'

export interface FaultDeps extends LoadDeps {
  readonly overlay: DeferredOverlay
  readonly steppedClock: SteppedClock
}

export interface OperatorQueriesDeps {
  readonly status: () => NodeStatus
  readonly health: () => Health
  /** Returns the node's invite, or undefined if it has never had a mixnet address. */
  readonly invite: () => string | undefined
  /** Returns a snapshot of all names with their certificates. */
  readonly snapshot: () => Iterable<Uint8Array>
  readonly addresses: MixnetAddresses
  readonly federation: Federation
  readonly membership: MembershipChangeService
  readonly orders: OrderCommands
  readonly newNames: Pick<NewNames, 'list'>
  readonly ownMixnet: MixnetService
  readonly invitations: InvitationAnswersDeps & ReservingDeps
  /** The dependencies for fault injection. Undefined if it is off. */
  readonly faults: FaultDeps | undefined
}

export function createOperatorHandlers(
  deps: OperatorQueriesDeps,
): ReadonlyMap<string, OperatorHandler> {
  const { federation, membership, orders, addresses } = deps
  const json = (answer: (args: OperatorArguments) => object | Promise<object>): OperatorHandler => {
    return { kind: 'json', answer }
  }
  return new Map<string, OperatorHandler>([
    ['status', json(deps.status)],
    ['health', json(deps.health)],
    ['invite', json(() => handleInviteRequest(deps))],
    ['move', { kind: 'lines', answer: (args) => handleMoveRequest(addresses, args, deps.invite) }],
    ['export', { kind: 'bytes', answer: deps.snapshot }],
    // The response has the format of the genesis file that the command writes.
    ['manifest', json(() => JSON.parse(formatGenesisFile(federation.chain)))],
    ['mixnet', json((args) => handleMixnetCommand(deps.ownMixnet, args))],
    ['invitations', json((args) => handleInvitationsRequest(deps.invitations, args))],
    [
      'reserve',
      {
        kind: 'lines',
        answer: (args) => reserveNames(deps.invitations, parseStringList(args.names)),
      },
    ],
    ['card', json(() => membership.card())],
    ['propose', json(async (args) => withQuorumReason(await membership.propose(args), deps))],
    [
      'approve',
      json(
        async (args) =>
          orders.approve(args.id) ?? withQuorumReason(await membership.approve(args), deps),
      ),
    ],
    [
      'proposals',
      json(() => ({ proposals: listAllProposals(membership, orders), labels: orders.labels() })),
    ],
    ['propose-order', json((args) => orders.propose(args))],
    ['suspensions', json(() => orders.suspensions())],
    ['new-names', json(() => ({ names: deps.newNames.list() }))],
    ...createFaultHandlers(deps),
  ])
}

export function listAllProposals(
  membership: MembershipChangeService,
  orders: OrderCommands,
): ProposalSummary[] {
  return [...membership.listProposals(), ...orders.listProposals()]
}

/** Adds to the answer about a proposal that is not in effect why no quorum can vote on it, or why that is unknown. */
function withQuorumReason(answer: MembershipAnswer, deps: OperatorQueriesDeps): MembershipAnswer {
  if (answer.outcome === 'decided') return answer
  const { quorumCanVote, quorumReason } = deps.status()
  // Members of older versions never report, so an unknown quorum matters only once the decision is overdue.
  const isRelevant = quorumCanVote === 'no' || answer.outcome === 'undecided'
  return isRelevant && quorumReason !== undefined ? { ...answer, quorumReason } : answer
}

function handleInviteRequest(deps: OperatorQueriesDeps): object {
  const invite = deps.invite()
  if (invite !== undefined) return { invite }
  throw new OperatorError(
    'there is no invite yet, because the node is still connecting to the mixnet.',
  )
}

function createFaultHandlers({ faults }: OperatorQueriesDeps): [string, OperatorHandler][] {
  if (faults === undefined) {
    const answer = () => {
      throw new OperatorError('This node was started without --fault-injection.')
    }
    return ['block', 'clock', 'load'].map((ask) => [ask, { kind: 'json', answer }])
  }
  return [
    ['block', { kind: 'json', answer: (args) => setBlockedNodes(faults.overlay, args) }],
    [
      'clock',
      { kind: 'json', answer: (args) => handleShiftClockRequest(faults.steppedClock, args) },
    ],
    ['load', { kind: 'lines', answer: (args) => generateLoad(faults, parseLoadOptions(args)) }],
  ]
}

/** Blocks exactly these nodes, and unblocks all others. */
function setBlockedNodes({ opened }: DeferredOverlay, { nodes }: OperatorArguments): object {
  if (opened === undefined) throw new OperatorError('This node is not connected to other nodes.')
  if (!Array.isArray(nodes) || !nodes.every((one) => /^[0-9a-f]{64}$/.test(String(one)))) {
    throw new OperatorError('Missing nodes. Give their keys, each with 64 hex digits.')
  }
  const keys = nodes.map(String)
  opened.setBlocked(keys)
  return { blocked: keys }
}
