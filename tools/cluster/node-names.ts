/** Resolves the node names of the command line, and the groups of a partition. */
import { usageError } from './cluster-error.js'

/** The groups of a partition, as node names. Every node of the cluster is in exactly one group. */
export type PartitionGroups = readonly (readonly string[])[]

/**
 * Returns the full name of a node.
 * @param text `node-2`, `2` for short, or `mirror-1`
 * @throws ClusterError if there is no such node
 */
export function resolveNodeName(text: string, names: readonly string[]): string {
  const wanted = text.trim()
  const found = names.find((name) => name === wanted || name === `node-${wanted}`)
  if (found !== undefined) return found
  throw usageError(`There is no node '${wanted}' in this cluster; it has ${names.join(', ')}.`)
}

/**
 * Parses groups from the command line: either `1,2|3,4` in one argument, or one group per argument. The nodes that are
 * not named form one more group.
 * @throws ClusterError if there would be only one group, or a node is in two groups
 */
export function parsePartitionGroups(
  texts: readonly string[],
  names: readonly string[],
): PartitionGroups {
  const groups = texts
    .flatMap((text) => text.split('|'))
    .map((group) => group.split(',').map((name) => resolveNodeName(name, names)))
  const seen = new Set<string>()
  for (const name of groups.flat()) {
    if (seen.has(name)) throw usageError(`${name} is named twice: a node is in one group only.`)
    seen.add(name)
  }
  const rest = names.filter((name) => !seen.has(name))
  const all = rest.length === 0 ? groups : [...groups, rest]
  if (all.length < 2) {
    throw usageError('All nodes are in one group, so nothing would be cut. Separate groups by |.')
  }
  return all
}

/** Returns the nodes that a partition separates from this node. The list is empty if there is no partition. */
export function cutOffFrom(name: string, groups: PartitionGroups | undefined): readonly string[] {
  return groups?.filter((group) => !group.includes(name)).flat() ?? []
}

/** Formats groups like `node-1 | node-2, node-3`. */
export function formatGroups(groups: PartitionGroups): string {
  return groups.map((group) => group.join(', ')).join(' | ')
}
