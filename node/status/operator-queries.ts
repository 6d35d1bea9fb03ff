/** Maps each kind of operator request to its handler on a running node. */
import type { MixnetAddresses } from '../addresses/mixnet-addresses.js'
import { answerMove } from '../addresses/move-answer.js'
import { type LoadParts, loadOptions, makeLoad } from '../faults/load.js'
import { type SteppedClock, setClock } from '../faults/stepped-clock.js'
import {
  answerInvitations,
  type InvitationAnswersParts,
  textsOf,
} from '../invitations/operator-answers.js'
import { type ReservingParts, reserveNames } from '../invitations/reserve-names.js'
import type { Federation } from '../membership/federation.js'
import { formatGenesisFile } from '../membership/genesis-file.js'
import type { Membership } from '../membership/membership.js'
import type { MixnetService } from '../nym-api/mixnet-service.js'
import { answerMixnet } from '../nym-api/operator-answers.js'
import { OperatorError } from '../operator/protocol.js'
import type { Given, OperatorAnswer } from '../operator/server.js'
import type { LateOverlay } from '../peers/peering.js'
import type { Health } from './health.js'

export interface FaultParts extends LoadParts {
  readonly overlay: LateOverlay
  readonly steppedClock: SteppedClock
}

export interface OperatorQueriesParts {
  readonly status: () => object
  readonly health: () => Health
  /** Returns the node's invite, or undefined if it has never had a mixnet address. */
  readonly invite: () => string | undefined
  /** Returns a snapshot of all names with their certificates. */
  readonly snapshot: () => Iterable<Uint8Array>
  readonly addresses: MixnetAddresses
  readonly federation: Federation
  readonly membership: Membership
  readonly ownMixnet: MixnetService
  readonly invitations: InvitationAnswersParts & ReservingParts
  /** The dependencies for fault injection. Undefined if it is off. */
  readonly faults: FaultParts | undefined
}

export function operatorAnswers(parts: OperatorQueriesParts): ReadonlyMap<string, OperatorAnswer> {
  const { federation, membership, addresses } = parts
  const json = (answer: (given: Given) => object | Promise<object>): OperatorAnswer => {
    return { kind: 'json', answer }
  }
  return new Map<string, OperatorAnswer>([
    ['status', json(parts.status)],
    ['health', json(parts.health)],
    ['invite', json(() => inviteOrWait(parts))],
    ['move', { kind: 'lines', answer: (given) => answerMove(addresses, given, parts.invite) }],
    ['export', { kind: 'bytes', answer: parts.snapshot }],
    // The response has the format of the genesis file that the command writes.
    ['manifest', json(() => JSON.parse(formatGenesisFile(federation.chain)))],
    ['mixnet', json((given) => answerMixnet(parts.ownMixnet, given))],
    ['invitations', json((given) => answerInvitations(parts.invitations, given))],
    [
      'reserve',
      { kind: 'lines', answer: (given) => reserveNames(parts.invitations, textsOf(given.names)) },
    ],
    ['card', json(() => membership.card())],
    ['propose', json((given) => membership.propose(given))],
    ['approve', json((given) => membership.approve(given))],
    ...faultAnswers(parts),
  ])
}

function inviteOrWait(parts: OperatorQueriesParts): object {
  const invite = parts.invite()
  if (invite !== undefined) return { invite }
  throw new OperatorError(
    'there is no invite yet, because the node is still connecting to the mixnet.',
  )
}

function faultAnswers({ faults }: OperatorQueriesParts): [string, OperatorAnswer][] {
  if (faults === undefined) {
    const answer = () => {
      throw new OperatorError('This node was started without --fault-injection.')
    }
    return ['block', 'clock', 'load'].map((ask) => [ask, { kind: 'json', answer }])
  }
  return [
    ['block', { kind: 'json', answer: (given) => block(faults.overlay, given) }],
    ['clock', { kind: 'json', answer: (given) => setClock(faults.steppedClock, given) }],
    ['load', { kind: 'lines', answer: (given) => makeLoad(faults, loadOptions(given)) }],
  ]
}

/** Blocks exactly these nodes, and unblocks all others. */
function block({ opened }: LateOverlay, { nodes }: Given): object {
  if (opened === undefined) throw new OperatorError('This node is not connected to other nodes.')
  if (!Array.isArray(nodes) || !nodes.every((one) => /^[0-9a-f]{64}$/.test(String(one)))) {
    throw new OperatorError('Missing nodes. Give their keys, each with 64 hex digits.')
  }
  const keys = nodes.map(String)
  opened.setBlocked(keys)
  return { blocked: keys }
}
