/** Asks all home nodes of a name for its record set at once. A set is signed, so no node needs an introduction first. */
import { RefusedError } from '../../../proto/errors.js'
import type { Registration } from '../../../proto/names/registration.js'
import { openRecordSet, type RecordSet } from '../../../proto/records/record-set.js'
import type { Context } from '../../core/context.js'
import { type Deadline, narrowDeadline, resultWithinDeadline } from '../../core/deadlines.js'
import { ClientError, misbehaviour } from '../../core/errors.js'
import { findNewAddress } from '../../core/nodes/discover-members.js'
import {
  isNodeUnresponsive,
  isRefusedFor,
  mostInformativeError,
  rethrowUnlessNextNodeHelps,
} from '../../core/requests/failures.js'

export interface HomeAnswers {
  /** The sets whose signatures are intact. Their signers are not checked yet. */
  readonly sets: readonly RecordSet[]
  /** The number of nodes that have answered, with a set or without. */
  readonly answered: number
  /** The number of other nodes, except those that are too old to keep records. */
  readonly missing: number
}

export interface AskOptions {
  /** A set for the nodes to store. */
  readonly offered?: Uint8Array
  /** Whether to wait longer while most nodes are silent. */
  readonly isPatient?: boolean | undefined
}

/**
 * Waits for all home nodes, so that a fast one cannot hide a later set. Once one has answered, the others get `silenceMs`.
 * @throws ClientError `unsupported`, or a node's error if none has answered
 */
export async function askHomeNodes(
  context: Context,
  registration: Registration,
  deadline: Deadline,
  { offered = new Uint8Array(), isPatient = false }: AskOptions = {},
): Promise<HomeAnswers> {
  const { name, homeNodes } = registration
  if (homeNodes.length === 0)
    throw new ClientError('no-records', `'${name}' has no home node that could keep records.`)
  const answers: (RecordSet | undefined)[] = []
  const failures: ClientError[] = []
  const asked = homeNodes.map(async (node) => {
    answers.push(await askNode(context, registration, node, offered, deadline))
  })
  const all = Promise.all(
    asked.map((one) => one.catch((error) => failures.push(rethrowUnlessNextNodeHelps(error)))),
  )
  await Promise.race([all, Promise.any(asked).catch(() => all)])
  await resultWithinDeadline(all, narrowDeadline(deadline, context.federation.silenceMs))
  if (isPatient && 2 * answers.length < homeNodes.length)
    await resultWithinDeadline(all, context.federation.deadlineShareForNode(deadline, 2))
  const others = failures.filter((failure) => !isRefusedFor(failure, 'malformed'))
  const missing = homeNodes.length - answers.length - (failures.length - others.length)
  if (answers.length > 0)
    return { sets: answers.filter((set) => set !== undefined), answered: answers.length, missing }
  if (missing > 0) throw mostInformativeError(others)
  const sentence = `The home nodes of '${name}' cannot keep records. They need Rookery 0.4.0 or later.`
  throw new ClientError('unsupported', sentence)
}

async function askNode(
  { federation, tell }: Context,
  registration: Registration,
  nodeKey: Uint8Array,
  offered: Uint8Array,
  deadline: Deadline,
): Promise<RecordSet | undefined> {
  const ask = async (until: Deadline): Promise<RecordSet | undefined> => {
    const node = federation.addressOf(nodeKey)
    if (node === undefined)
      throw new ClientError('unreachable', 'The address of this node is not known.')
    const request = { kind: 'records', name: registration.name, offered } as const
    const { stored } = (await federation.ask(node, request, until)).body
    if (stored.length === 0) return undefined
    try {
      return openRecordSet(stored, registration, federation.signatures)
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      const reason = misbehaviour(node, 'answer', error.message)
      tell({ kind: 'misbehaviour', node, reason })
      throw reason
    }
  }
  try {
    return await ask(federation.quickRequestDeadline(deadline))
  } catch (error) {
    if (!isNodeUnresponsive(error)) throw error
    await findNewAddress(federation, nodeKey, federation.deadlineShareForNode(deadline, 2))
    return ask(federation.deadlineShareForNode(deadline))
  }
}
