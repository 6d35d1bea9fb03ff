/** Four fake members and a mirror that prove their answers against checkpoints, which the test signs. */

import type { Test } from 'tap'
import { type ConnectOptions, contextOf } from '../../client/core/connect.js'
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { checkpointSigningBytes, encodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { encodeInclusion } from '../../proto/checkpoints/inclusion.js'
import { encodeNameProof, nextSlotOf, orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { nameSlotId, signRegistration } from '../../proto/names/registration.js'
import { encodeOrderProof } from '../../proto/orders/order.js'
import { openNameOrder } from '../../proto/orders/proof.js'
import {
  inclusionVersion,
  type LookupOutcome,
  ordersVersion,
} from '../../proto/requests/requests.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { signOrderWithKeys } from '../support/orders.js'
import { until } from '../support/until.js'
import { startFakeMembers } from './fake-members.js'
import { claim, otherOwner, someOwner } from './rig.js'

export const members = [0, 1, 2, 3]
export const mirror = 4
export const everyNode = [...members, mirror]

interface Directory {
  readonly certificates: readonly Certificate[]
  /** The proof of an order about bob. */
  readonly order?: Uint8Array
}

interface SnapshotOptions {
  readonly ageMs?: number
  readonly signers?: number
  readonly epoch?: number
}

export async function startCheckpointMembers(t: Test, { epochs = 1 } = {}) {
  const seats = Array.from({ length: epochs }, () => members)
  const place = await startFakeMembers(t, { members: 5, epochs, seats })
  const { federation } = place
  const federationId = federation.id
  const first = federation.certify(claim(federation, 'bob'))
  const rotation = {
    ...first.registration,
    sequence: 1,
    action: 'rotate',
    previous: first.registration.id,
    ownerKey: otherOwner.publicKey,
  } as const
  const rotated = federation.certify(signRegistration(rotation, otherOwner, 0, someOwner))
  const orderHeader = { federationId, epoch: 0, issuedAtMs: 1_000 }
  const entry = { kind: 'suspend', name: 'bob', reason: 'spam' } as const
  const quorumKeys = federation.votingKeys[0]?.slice(0, 3) ?? []
  const suspension = encodeOrderProof(signOrderWithKeys(orderHeader, [entry], quorumKeys), 0)

  /** Signs a checkpoint of a directory. */
  function snapshot(
    directory: Directory,
    { ageMs = 30_000, signers = 3, epoch = 0 }: SnapshotOptions = {},
  ) {
    const names = FrozenSet.of(
      directory.certificates.map(({ registration: { name, sequence, id } }) => ({
        slot: nameSlotId(federationId, name, sequence),
        id,
      })),
    )
    const order =
      directory.order &&
      openNameOrder(directory.order, 'bob', federation.manifests as never, portableSignatures)
    const orders = FrozenSet.of(order ? [orderLeafOf(federationId, 'bob', order)] : [])
    const timeMs = Date.now() - ageMs
    const header = { epoch, timeMs, namesRoot: names.root, ordersRoot: orders.root }
    const signatures = (federation.votingKeys[epoch] ?? [])
      .slice(0, signers)
      .map((key, member) => ({
        member,
        signature: key.sign(checkpointSigningBytes(federationId, header)),
      }))
    const prove = (name: string, sequence: number | undefined) =>
      encodeNameProof({
        nextSlot: names.prove(nextSlotOf({ federationId, name, sequence })),
        order: sequence === undefined ? undefined : orders.prove(nameSlotId(federationId, name, 0)),
      })
    const include = (one: Certificate) =>
      one.epoch < epoch ? encodeInclusion(names.prove(one.registration.slot)) : undefined
    return {
      ...directory,
      timeMs,
      checkpoint: encodeCheckpoint({ ...header, signatures }),
      prove,
      include,
    }
  }

  /**
   * Lets nodes answer from a directory, with proofs against its checkpoint if it has one.
   * @param isOld Whether the nodes behave like a version without checkpoints.
   * @param behindMs How far the nodes' clocks are behind the true time.
   */
  function serve(
    nodes: readonly number[],
    served: Directory & Partial<ReturnType<typeof snapshot>>,
    { isOld = false, behindMs = 0 } = {},
  ): void {
    const { certificates, checkpoint, order, prove, include } = served
    const complete = (outcome: LookupOutcome, name: string, withProofs = false): LookupOutcome => {
      if (outcome.outcome === 'pending') return outcome
      const sequence =
        outcome.outcome === 'found' ? outcome.certificate.registration.sequence : undefined
      const proof = withProofs ? prove?.(name, sequence) : undefined
      return outcome.outcome === 'found'
        ? { ...outcome, order, proof, inclusion: proof && include?.(outcome.certificate) }
        : { ...outcome, proof }
    }
    for (const node of nodes) {
      place.at(node).names.clear()
      for (const certificate of certificates) place.hold(certificate, node)
      place.twists.set(node, (truth, { body }) => {
        if (truth.kind === 'hello') {
          const timeMs = Date.now() - behindMs
          return { ...truth, version: isOld ? ordersVersion : inclusionVersion, timeMs }
        }
        if (truth.kind !== 'lookup' || body.kind !== 'lookup') return truth
        const { name, withProofs } = body
        if (isOld && withProofs)
          return {
            kind: 'refusal',
            code: 'malformed',
            sentence: 'No.',
            retry: false,
            retryAfterMs: 0,
          }
        const more = truth.more?.map((one, i) => complete(one, body.more?.[i] ?? '', withProofs))
        return {
          ...complete(truth, name, withProofs),
          kind: 'lookup',
          more,
          ...(withProofs && { checkpoint }),
        }
      })
    }
  }

  /** Connects a client with default options, whose first lookup goes to the given node. */
  async function enterAt(node: number, options: Partial<ConnectOptions> = {}) {
    const client = await place.enter({ addresses: [place.at(node).address], ...options })
    await until(() => contextOf(client).federation.membersWithoutAddress.length === 0)
    return client
  }

  const requestsAt = (nodes: readonly number[] = everyNode) =>
    nodes.flatMap((node) => place.at(node).asked()).map(({ body }) => body)
  const lookupsAt = (nodes?: readonly number[]) =>
    requestsAt(nodes).filter((body) => body.kind === 'lookup')
  const eventsOf = <Kind extends (typeof place.events)[number]['kind']>(kind: Kind) =>
    place.events.filter((one): one is typeof one & { kind: Kind } => one.kind === kind)
  const silence = (nodes: readonly number[]) => {
    for (const node of nodes) place.twists.set(node, () => undefined)
  }
  const helpers = { snapshot, serve, silence, enterAt, requestsAt, lookupsAt, eventsOf }
  return { ...place, ...helpers, first, rotated, suspension }
}
