/**
 * Handles the answer to a Hello from a node whose recoveries differ from ours. Such a node is still introduced, because
 * pinned registrations name it as a home node by its key, whatever its chain. Its directory is not trusted.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { FederationInvite } from '../../../proto/invites/invite.js'
import { type ManifestChain, newestManifestOf } from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import {
  extendChainTrustingRecovery,
  isRecoveredManifest,
  newestRecoveryOf,
} from '../../../proto/members/recovery.js'
import {
  helloVersions,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import type { SignatureVerifier, Verified } from '../../../proto/signatures/signatures.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour, shortAddress } from '../errors.js'
import type { Tell } from '../events.js'
import { manifestPagesMax } from '../limits.js'
import {
  isMemberInEpoch,
  verifyAndExtendChain,
  verifyPresenceAt,
} from '../names/verify-responses.js'
import { assertInvitedManifest } from '../nodes/invited-manifest.js'
import {
  divergenceError,
  emitRecoveryEvent,
  findRecovery,
  isSignedByQuorum,
  type Offer,
  offerEventOf,
  offerIn,
  sharedLengthOf,
  untilNextRecovery,
} from './offers.js'
import type { RecoveryState } from './state.js'

export { divergenceError, extendChainTrustingRecovery }

type HelloAnswer = Extract<ResponseBody, { kind: 'hello' }>

interface HelloDeps {
  readonly federationId: Uint8Array
  readonly invite: FederationInvite
  readonly signatures: SignatureVerifier
  readonly tell: Tell
  readonly ask: (
    address: string,
    request: Extract<RequestBody, { kind: 'hello' }>,
    deadline: Deadline,
  ) => Promise<{ readonly body: HelloAnswer }>
}

export interface DivergentHello {
  readonly address: string
  readonly body: HelloAnswer
  /** The verified chain that the Hello had named as known. */
  readonly known: ManifestChain | undefined
  readonly deadline: Deadline
}

export interface ExaminedHello {
  /** The chain that this client may use. It has no recovery that the user has not accepted. */
  readonly chain: ManifestChain
  readonly presence: Verified<Presence>
  /** False if nothing that we trust vouches for the node, so that its address is not worth storing. */
  readonly isVouchedFor: boolean
}

/**
 * Verifies the node's chain and presence, records how the chain differs from ours, and emits a new offer.
 * @throws ClientError `outdated`, `misbehaviour`, and the errors of node requests
 */
export async function examineDivergentHello(
  deps: HelloDeps,
  knowledge: { readonly chain: ManifestChain | undefined; readonly recovery: RecoveryState },
  hello: DivergentHello,
): Promise<ExaminedHello> {
  const { address, body, known } = hello
  const state = knowledge.recovery
  const isNothingNew =
    !body.manifests.some((one) => one.recovery) &&
    (body.recoveryId === undefined || findRecovery(known ?? [], body.recoveryId))
  if (known !== undefined && newestRecoveryOf(known) && isNothingNew) {
    return introduceNodeBehind(deps, state, hello, known)
  }
  const theirs = await fetchChainOfNode(deps, hello)
  const presence = verifyPresenceAt(address, body.self, theirs, deps.signatures)
  // The user may have accepted a recovery while the requests were under way.
  const ours = knowledge.chain ?? firstChainOfNewcomer(theirs, state.invitedId, address)
  // A user with a history decides about a recovery herself, and it may have discarded the manifest of her invite.
  if (knowledge.chain === undefined) assertInvitedManifest(deps.invite, undefined, theirs, address)
  const shared = sharedLengthOf(ours, theirs)
  const chain = shared === ours.length ? untilNextRecovery(theirs, shared - 1) : ours
  if (!theirs.slice(shared).some((one) => one.recovery)) {
    if (shared < ours.length && newestRecoveryOf(ours.slice(shared))) {
      return introduceNodeBehind(deps, state, hello, ours)
    }
    if (shared < Math.min(ours.length, theirs.length)) {
      throw misbehaviour(address, 'manifest', `Manifest ${shared} is not the one pinned here.`)
    }
    assertInvitedManifest(deps.invite, knowledge.chain, theirs, address)
    state.divergent.delete(address)
    return { chain, presence, isVouchedFor: true }
  }
  // The manifests before an offered recovery are stored without asking, so they must agree with the invite.
  if (chain.length > ours.length && ours.length <= (deps.invite.manifest?.epoch ?? 0))
    assertInvitedManifest(deps.invite, undefined, theirs, address)
  const offer = offerIn(theirs, chain, state.invitedId)
  state.divergent.set(address, offer?.recovery.kind ?? 'needs-invite')
  if (offer) recordOffer(deps, state, offer)
  const isVouchedFor =
    isMemberInEpoch(presence.nodeKey, chain, chain.length - 1) ||
    (offer?.recovery.kind === 'continuation' && fitsChain(presence, offer.chain))
  if (offer && !isVouchedFor) state.unvouched.set(address, presence)
  return { chain, presence, isVouchedFor }
}

/** Whether a chain confirms the role that a presence claims. The node's own chain may have further recoveries. */
function fitsChain({ role, nodeKey, epoch }: Presence, chain: ManifestChain): boolean {
  return role !== 'member' || isMemberInEpoch(nodeKey, chain, epoch)
}

/**
 * Forgets what was learned before the user accepted the recovery of a chain.
 * @returns The presences that were held back, and that this chain vouches for.
 */
export function resetForAcceptedChain(state: RecoveryState, chain: ManifestChain): Presence[] {
  const presences = [...state.unvouched.values()].filter((one) => fitsChain(one, chain))
  for (const stale of [state.offers, state.conflicts, state.unvouched]) stale.clear()
  state.continuation = undefined
  for (const node of state.divergent.keys()) state.divergent.set(node, 'behind')
  return presences
}

/** Introduces a node that lacks our recovery, such as an old disk that has come back. That is no lie. */
function introduceNodeBehind(
  { signatures }: HelloDeps,
  state: RecoveryState,
  { address, body }: DivergentHello,
  chain: ManifestChain,
): ExaminedHello {
  try {
    const presence = verifyPresenceAt(address, body.self, chain, signatures)
    state.divergent.set(address, 'behind')
    return { chain, presence, isVouchedFor: true }
  } catch (error) {
    // The node may be a member of an epoch that the recovery has discarded.
    throw error instanceof ClientError ? divergenceError('behind', address) : error
  }
}

/** Returns the node's whole chain. Every signature in it is verified, but its recoveries are not trusted yet. */
async function fetchChainOfNode(
  { ask, federationId, signatures }: HelloDeps,
  { address, body: first, known, deadline }: DivergentHello,
): Promise<ManifestChain> {
  const previous = first.manifests[0]?.manifest.previous
  const isContinued = known && previous && equalBytes(previous, newestManifestOf(known).manifest.id)
  // After a fork, the node's manifests do not follow ours, so its chain is fetched from the genesis.
  let chain = isContinued ? known : undefined
  let body = isContinued || known === undefined ? first : undefined
  for (let page = 0; page < manifestPagesMax; page++) {
    const before = chain?.length ?? 0
    const knownEpoch = chain && chain.length - 1
    const request = { kind: 'hello', versions: helloVersions, knownEpoch } as const
    body ??= (await ask(address, request, deadline)).body
    chain = verifyAndExtendChain(
      chain,
      body.manifests,
      federationId,
      signatures,
      address,
      extendChainTrustingRecovery,
    )
    if (!body.more) return chain
    if (chain.length === before) break
    body = undefined
  }
  throw misbehaviour(address, 'manifest', 'its chain has no end.')
}

/**
 * Returns the chain with which a client without history starts. It includes the record that the invite names only if a
 * quorum has signed that record and all before it. Anyone can put another record beside a genuine federation id.
 * @throws ClientError `outdated` if the node lacks that record
 */
function firstChainOfNewcomer(
  theirs: ManifestChain,
  invitedId: Uint8Array | undefined,
  node: string,
): ManifestChain {
  const invited = findRecovery(theirs, invitedId)
  if (invitedId !== undefined && invited === undefined) {
    const message = `Node ${shortAddress(node)} does not have the recovery that the invite names.`
    throw new ClientError('outdated', message, { node })
  }
  const epoch = invited?.manifest.epoch ?? 0
  const named = theirs.slice(0, epoch + 1).filter(isRecoveredManifest)
  return untilNextRecovery(theirs, named.every((one) => isSignedByQuorum(one, theirs)) ? epoch : 0)
}

function recordOffer({ tell }: HelloDeps, state: RecoveryState, { chain, recovery }: Offer): void {
  const signatureCountOf = (one: ManifestChain): number =>
    one
      .flatMap((entry) => entry.recovery?.approvals ?? [])
      .reduce((sum, { votingSignature }) => sum + (votingSignature ? 2 : 1), 0)
  const earlier = state.offers.get(recovery.fingerprint)
  // The id of a record does not cover its signatures, so a node can leave some out.
  if (earlier && signatureCountOf(earlier) > signatureCountOf(chain)) return
  state.offers.set(recovery.fingerprint, chain)
  if (recovery.kind === 'continuation') state.continuation = chain
  if (earlier === undefined) emitRecoveryEvent(state, tell, offerEventOf(recovery))
}
