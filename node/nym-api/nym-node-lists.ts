/**
 * Determines which nym-nodes belong to the federation's own mixnet: all that any member lists. Each member signs its
 * own list, and the later of two lists wins everywhere, in whichever order they arrive. So no consensus is needed. See
 * docs/protocol/nym.md, "The federation's own mixnet".
 */
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import { namedNymNodesMax, nymNodesMax } from '../../proto/limits.js'
import {
  type NamedNymNode,
  type NymNodeList,
  signNymNodeList,
  verifyNymNodeList,
} from '../../proto/members/nym-node-list.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { createTokenBucket, type TokenBucket } from '../limits/token-buckets.js'
import type { Federation } from '../membership/federation.js'
import { OperatorError } from '../operator/protocol.js'
import type { Verdict } from '../quality/quality-table.js'

/** The host and port of a nym-node's HTTP interface. */
export type NymNodeEndpoint = Pick<NamedNymNode, 'host' | 'httpPort'>

/** One nym-node, with the entries of all members merged. */
export interface KnownNymNode {
  /** The identity key in hex. Base58 is used only for display. */
  readonly key: string
  readonly identity: Uint8Array
  /** The node's HTTP endpoints, in the order of the members. There are several if members list different ones. */
  readonly places: readonly NymNodeEndpoint[]
  /** The node keys of the members that list this nym-node. */
  readonly namedBy: readonly string[]
  /** Whether any member lists it as a mix node. */
  readonly isMix: boolean
}

/** The rate limit on one member's new lists. The burst lets an operator add several nodes in a row. */
const listRateLimit = { perSecond: 0.2, burst: 16 }

export interface NymNodeListsDeps {
  readonly federation: Federation
  readonly signatures: SignatureVerifier
  /** Returns the time in milliseconds since 1970. */
  readonly clock: () => number
  /** The lists as they were last saved. */
  readonly kept: readonly NymNodeList[]
  readonly keep: (lists: readonly NymNodeList[]) => void
  /** Called when this member adds a nym-node, or changes its endpoint. */
  readonly onNamed: (key: string) => void
}

export class NymNodeLists {
  readonly #deps: NymNodeListsDeps
  readonly #lists: Map<string, NymNodeList>
  readonly #buckets = new Map<string, TokenBucket>()
  #known: { readonly members: string; readonly nodes: readonly KnownNymNode[] } | undefined

  constructor(deps: NymNodeListsDeps) {
    this.#deps = deps
    this.#lists = new Map(deps.kept.map((list) => [bytesToHex(list.nodeKey), list]))
  }

  /**
   * Handles a list from another node, and returns the gossip verdict. It rejects only what an honest node never sends.
   */
  handleGossipedList(list: NymNodeList): Verdict {
    const { federation, signatures, clock } = this.#deps
    if (!equalBytes(list.federationId, federation.id)) return 'reject'
    const key = bytesToHex(list.nodeKey)
    if (!this.#members.includes(key)) return 'ignore'
    const before = this.#lists.get(key)
    if (before !== undefined && !supersedesList(list, before)) return 'ignore'
    const bucket = this.#buckets.get(key) ?? createTokenBucket(listRateLimit)
    this.#buckets.set(key, bucket)
    // Ignoring the list is safe, because it is sent again within a minute.
    if (bucket.take(clock()) > 0) return 'ignore'
    if (catchRefusal(() => verifyNymNodeList(list, signatures)) !== undefined) {
      bucket.refund()
      return 'reject'
    }
    this.#storeListOfMember(key, list)
    return 'accept'
  }

  /** The lists of the current members, to be sent to other nodes. */
  get lists(): readonly NymNodeList[] {
    return this.#members.flatMap((key) => this.#lists.get(key) ?? [])
  }

  /** All listed nym-nodes, sorted by identity. The result is the same at every member that has the same lists. */
  get nodes(): readonly KnownNymNode[] {
    const members = this.#members.join()
    if (this.#known?.members !== members) {
      this.#known = { members, nodes: mergeLists(this.lists) }
    }
    return this.#known.nodes
  }

  /**
   * Adds a nym-node to this member's list, or updates its entry.
   * @throws OperatorError if the list is full, or this node is not a member
   */
  addOrUpdateInOwnList(node: NamedNymNode): void {
    const before = this.#own.filter((one) => isSameNode(one, node) || isSameEndpoint(one, node))
    const [known, ...more] = before
    const isKnown = known !== undefined && isSameNode(known, node) && isSameEndpoint(known, node)
    if (isKnown && known.isGateway === node.isGateway && more.length === 0) return
    const others = this.#own.filter((one) => !before.includes(one))
    if (others.length >= namedNymNodesMax) {
      throw new OperatorError(
        `A member can add at most ${namedNymNodesMax} nodes. Remove one first.`,
      )
    }
    this.#signAndStoreOwnList([...others, node])
    this.#deps.onNamed(bytesToHex(node.identity))
  }

  /**
   * Removes a nym-node from this member's list.
   * @returns Whether it was on the list.
   * @throws OperatorError if this node is not a member
   */
  removeFromOwnList(removedIdentity: Uint8Array): boolean {
    const remaining = this.#own.filter(({ identity }) => !equalBytes(identity, removedIdentity))
    if (remaining.length === this.#own.length) return false
    this.#signAndStoreOwnList(remaining)
    return true
  }

  get #ownKey(): string {
    return bytesToHex(this.#deps.federation.nodeKey.publicKey)
  }

  get #own(): readonly NamedNymNode[] {
    return this.#lists.get(this.#ownKey)?.nodes ?? []
  }

  get #members(): readonly string[] {
    const { members } = this.#deps.federation.current
    return members.map(({ nodeKey }) => bytesToHex(nodeKey)).sort()
  }

  #signAndStoreOwnList(unsorted: readonly NamedNymNode[]): void {
    const { federation, clock } = this.#deps
    const { id: federationId, nodeKey } = federation
    if (!this.#members.includes(this.#ownKey)) {
      throw new OperatorError(
        'Only members can add nodes to the mixnet, and this node is not a member.',
      )
    }
    const nodes = [...unsorted].sort((a, b) => compareBytes(a.identity, b.identity))
    // Using the clock keeps the number above all earlier ones, even after restoring a backup that lacks the latest
    // lists.
    const number = Math.max(clock(), (this.#lists.get(this.#ownKey)?.number ?? 0) + 1)
    const content = { federationId, nodeKey: nodeKey.publicKey, number, nodes }
    this.#storeListOfMember(this.#ownKey, signNymNodeList(content, nodeKey))
  }

  #storeListOfMember(key: string, list: NymNodeList): void {
    this.#lists.set(key, list)
    this.#known = undefined
    this.#deps.keep([...this.#lists.values()])
  }
}

const isSameNode = (one: NamedNymNode, other: NamedNymNode): boolean =>
  equalBytes(one.identity, other.identity)
const isSameEndpoint = (one: NymNodeEndpoint, other: NymNodeEndpoint): boolean =>
  one.host === other.host && one.httpPort === other.httpPort

/**
 * Returns whether `list` supersedes `before`. Only a dishonest member signs two lists with one number. Their bytes then
 * break the tie, so that all nodes choose the same one.
 */
function supersedesList(list: NymNodeList, before: NymNodeList): boolean {
  if (list.number !== before.number) return list.number > before.number
  return compareBytes(list.bytes, before.bytes) > 0
}

/**
 * Merges the members' lists into one entry for each nym-node.
 * @param lists Sorted by node key.
 */
function mergeLists(lists: readonly NymNodeList[]): readonly KnownNymNode[] {
  const byKey = new Map<string, KnownNymNode>()
  for (const { nodeKey, nodes } of lists) {
    for (const { identity, host, httpPort, isGateway } of nodes) {
      const key = bytesToHex(identity)
      const { places = [], namedBy = [], isMix = false } = byKey.get(key) ?? {}
      const isNew = !places.some((endpoint) => isSameEndpoint(endpoint, { host, httpPort }))
      byKey.set(key, {
        key,
        identity,
        places: isNew ? [...places, { host, httpPort }] : places,
        namedBy: [...namedBy, bytesToHex(nodeKey)],
        isMix: isMix || !isGateway,
      })
    }
  }
  return [...byKey.values()]
    .sort((a, b) => compareBytes(a.identity, b.identity))
    .slice(0, nymNodesMax)
}
