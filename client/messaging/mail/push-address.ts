/**
 * Leaves the address at which this browser can be rung with a node that does not learn whose it is. Home nodes get only a
 * number, and ask that node. docs/protocol/messages.md, "Rings".
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { ringNumberBytes } from '../../../proto/limits.js'
import type { RingPlace } from '../../../proto/requests/rings.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { Context } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { Federation } from '../../core/nodes/federation.js'
import { isOutOfReach } from '../../core/requests/failures.js'
import { shuffled } from '../../core/shuffled.js'
import type { Deadline } from '../../core/waiting.js'
import { withNodeOf } from './home-nodes.js'

/** What is needed to renew it, or to take it back. */
export interface LeftPushAddress {
  /** Key of the node that rings. */
  readonly node: Uint8Array
  /** By which makers of browsers know that node: the address is good for nobody else. */
  readonly ringKey: Uint8Array
  /** Only this browser knows it. */
  readonly secret: Uint8Array
  readonly address: string
}

/** What home nodes are told. */
export function ringPlaceOf({ node, secret }: LeftPushAddress): RingPlace {
  return { node, number: sha256(secret) }
}

/**
 * @param homes of the name, which must not have the address
 * @param subscribe gets an address from the browser, for a node with this key alone
 * @returns undefined: no other node rings pages
 * @throws ClientError of asking nodes, and what `subscribe` throws
 */
export function leavePushAddress(
  context: Context,
  homes: readonly Uint8Array[],
  subscribe: (ringKey: Uint8Array) => Promise<string>,
  deadline: Deadline,
): Promise<LeftPushAddress | undefined> {
  return asNobody(context, deadline, async (federation) => {
    const isHome = (node: Uint8Array) => homes.some((home) => equalBytes(home, node))
    const others = federation.newest.members.filter(({ nodeKey }) => !isHome(nodeKey))
    for (const { nodeKey: node } of shuffled(others, context.random)) {
      const ringKey = await ringKeyOf(federation, node, deadline, others.length)
      if (ringKey === undefined) continue
      const secret = context.random(ringNumberBytes)
      const left = { node, ringKey, secret, address: await subscribe(ringKey) }
      await leaveAddress(federation, left, left.address, deadline)
      return left
    }
    return undefined
  })
}

/** @returns false: the node rings no more, or has another key @throws ClientError of asking nodes */
export function renewPushAddress(
  context: Context,
  left: LeftPushAddress,
  deadline: Deadline,
): Promise<boolean> {
  return asNobody(context, deadline, async (federation) => {
    const ringKey = await ringKeyOf(federation, left.node, deadline, 1)
    if (ringKey === undefined || !equalBytes(ringKey, left.ringKey)) return false
    await leaveAddress(federation, left, left.address, deadline)
    return true
  })
}

/** @throws ClientError of asking nodes */
export function takePushAddressBack(
  context: Context,
  left: LeftPushAddress,
  deadline: Deadline,
): Promise<void> {
  return asNobody(context, deadline, (federation) =>
    leaveAddress(federation, left, undefined, deadline),
  )
}

/** Works on a new lane, whose sender tags are used for nothing else. @throws ClientError `unreachable` */
async function asNobody<Result>(
  context: Context,
  deadline: Deadline,
  work: (federation: Federation) => Promise<Result>,
): Promise<Result> {
  const client = await context.openFresh(deadline)
  try {
    if (client.federation === context.federation) {
      throw new ClientError('unreachable', 'This needs a Nym client of its own.')
    }
    return await work(client.federation)
  } finally {
    await client.close()
  }
}

/** @returns undefined: it rings nobody, or does not answer */
async function ringKeyOf(
  federation: Federation,
  node: Uint8Array,
  deadline: Deadline,
  among: number,
): Promise<Uint8Array | undefined> {
  try {
    return await withNodeOf({ federation }, node, deadline, among, async (one, share) => {
      if (!one.hasRings) return undefined
      return (await federation.ask(one.address, { kind: 'ring-key' }, share)).body.key
    })
  } catch (error) {
    if (isOutOfReach(error)) return undefined
    throw error
  }
}

async function leaveAddress(
  federation: Federation,
  { node, secret }: LeftPushAddress,
  address: string | undefined,
  deadline: Deadline,
): Promise<void> {
  await withNodeOf({ federation }, node, deadline, 1, (one, share) =>
    federation.ask(one.address, { kind: 'leave-push-address', secret, address }, share),
  )
}
