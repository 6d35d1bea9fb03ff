/**
 * Computes the topology of the federation's own mixnet at a given time: its nodes, their keys and their layers. It is
 * derived from the lists, the clock and the members' reports, so that every member serves the same. See
 * docs/protocol/nym.md, "The federation's own mixnet".
 */
import { createHash } from 'node:crypto'
import { compareBytes, uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import type { ListedNode, NetworkView, NodeRole } from '../../proto/nym-api/documents.js'
import { type EpochOrigin, epochAt } from '../../proto/nym-api/epochs.js'
import { nymNodePerformanceMin } from './limits.js'
import type { HostInformation, NymNodeDetails } from './nym-node-client.js'
import type { KnownNymNode } from './nym-node-lists.js'

export interface MixnetNode extends Pick<KnownNymNode, 'key' | 'identity' | 'isMix'> {
  /**
   * The node's host information. Undefined until it has answered this node, and until then it is left out of the
   * topology.
   */
  readonly host: HostInformation | undefined
  readonly details: NymNodeDetails | undefined
  /** The fraction of checks that the node has answered, from 0 to 1. */
  readonly performance: number
}

const layers = [1, 2, 3] as const

/** Returns the origin of the mixnet's epochs. Every member counts them from 1970, so they need no coordination. */
export function epochOrigin(epochMs: number, rotationEpochs: number): EpochOrigin {
  return { rotationId: 0, epochId: 0, startMs: 0, epochMs, rotationEpochs }
}

export function buildTopology(
  nodes: readonly MixnetNode[],
  origin: EpochOrigin,
  nowMs: number,
): NetworkView {
  const epoch = epochAt(origin, nowMs)
  const ids = assignNodeIds(nodes)
  const layerOf = assignMixLayersForEpoch(nodes, epoch.id)
  const listed = nodes.flatMap((node): readonly ListedNode[] => {
    const { key, identity, host, details, performance } = node
    if (host === undefined || details === undefined) return []
    const { sphinxKeys, ipAddresses, noiseKey } = host
    const sphinxKey = sphinxKeys.find(({ rotationId }) => rotationId === epoch.rotationId)
    // A node that is late in rotating its keys can still decrypt packets with the keys that it has.
    const { key: used } = sphinxKey ?? sphinxKeys[0] ?? {}
    const id = ids.get(key)
    if (used === undefined || id === undefined) return []
    const entry = { ...details.entry, hostname: host.hostname }
    const mixRole: NodeRole = layerOf.get(key) ?? 'standby'
    return [
      {
        id,
        identity,
        ipAddresses,
        noiseKey,
        sphinxKey: used,
        mixPort: details.mixPort,
        performance: Math.round(performance * 100) / 100,
        ...(details.isGateway ? { role: 'gateway', entry } : { role: mixRole }),
      },
    ]
  })
  return { nodes: listed, epoch, origin, nowMs }
}

/** Derives a numeric id from each identity. If two collide, the later node gets the next free number. */
function assignNodeIds(nodes: readonly MixnetNode[]): ReadonlyMap<string, number> {
  const taken = new Set<number>()
  const ids = nodes.map(({ key, identity }): [string, number] => {
    let id = createHash('sha256').update(identity).digest().readUInt32BE() || 1
    while (taken.has(id)) id = (id % 0xffff_ffff) + 1
    taken.add(id)
    return [key, id]
  })
  return new Map(ids)
}

/**
 * Assigns the mix nodes to layers. They are reshuffled in each epoch, so that no operator can choose a layer. The
 * shuffle includes all listed mixes, even those that this member has not reached, because members would otherwise
 * disagree. Unhealthy mixes then stand by. Another mix moves only if that leaves a layer empty, so that the rest keep
 * their layers.
 */
function assignMixLayersForEpoch(
  nodes: readonly MixnetNode[],
  epochId: number,
): ReadonlyMap<string, { readonly mixLayer: number }> {
  const order = (identity: Uint8Array) =>
    createHash('sha256').update(uint32BigEndianBytes(epochId)).update(identity).digest()
  const assigned = nodes
    .filter(({ isMix }) => isMix)
    .map((mix) => ({ ...mix, order: order(mix.identity) }))
    .sort((a, b) => compareBytes(a.order, b.order))
    .map(({ key, performance, details }, i) => ({
      key,
      layer: layers[i % 3] ?? 1,
      isUsed: performance >= nymNodePerformanceMin && details?.isGateway === false,
    }))
    .filter(({ isUsed }) => isUsed)
  const mixesIn = (layer: number) => assigned.filter((one) => one.layer === layer)
  for (const empty of layers.filter((layer) => mixesIn(layer).length === 0)) {
    const fullest = layers.map(mixesIn).sort((a, b) => b.length - a.length)[0] ?? []
    const last = fullest.at(-1)
    if (fullest.length > 1 && last !== undefined) last.layer = empty
  }
  return new Map(assigned.map(({ key, layer }) => [key, { mixLayer: layer }]))
}

/** Returns a message that says what the mixnet lacks before clients can use it, or undefined if it is complete. */
export function describeMissingNodes({ nodes }: NetworkView): string | undefined {
  const missing = layers.filter(
    (layer) => !nodes.some(({ role }) => typeof role === 'object' && role.mixLayer === layer),
  )
  const hasGateway = nodes.some(({ role }) => role === 'gateway')
  const needs = [
    ...(missing.length > 0 ? [countWithNoun(missing.length, 'mix node')] : []),
    ...(hasGateway ? [] : ['a gateway']),
  ]
  return needs.length === 0
    ? undefined
    : `Clients cannot use the federation's own mixnet yet: it needs ${needs.join(' and ')}.`
}
