/** Finds the node that the user refers to by its key, member number or address, as `rookery nodes` shows them. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { newestManifestOf } from '../../library/helpers.js'
import { describeNodesFromCache, type KnownNode } from '../../library/home.js'
import type { CallOptions, Client } from '../../library/index.js'
import { UsageError } from '../failures.js'
import { nodeKeyDigitsMin } from '../limits.js'

/**
 * Returns the key of the member that matches the input. Mirrors are refused, because they store no messages. The node
 * list is fetched only if the known members give no unique match.
 * @throws UsageError if no member or several match
 */
export async function resolveMemberNodeKey(
  client: Client,
  input: string,
  call: CallOptions,
): Promise<Uint8Array> {
  const keys = newestManifestOf(client.manifests).manifest.members.map(({ nodeKey }) => nodeKey)
  const members = describeNodesFromCache(client, keys)
  const [known, ...others] = findMatchingNodes(members, input)
  if (known !== undefined && others.length === 0) return known.nodeKey
  const presences = await client.nodes(call)
  const resolved = resolveNodeKey(
    [...members, ...presences],
    input,
    'To see all nodes, run: rookery nodes',
  )
  if (keys.some((key) => equalBytes(key, resolved))) return resolved
  throw new UsageError(`'${truncateMiddle(input)}' is a mirror. Only members can be home nodes.`)
}

/**
 * Returns the key of the home node that matches the input.
 * @throws UsageError if no home node or several match
 */
export function resolveOwnHomeNode(
  client: Client,
  homes: readonly Uint8Array[],
  input: string,
): Uint8Array {
  return resolveNodeKey(describeNodesFromCache(client, homes), input, 'To see yours: rookery home')
}

/**
 * Returns the key of the one node that matches the input.
 * @param input A member number, a mixnet address, or a node key or its first digits.
 * @param hint A sentence for the error message that says how to list the nodes.
 * @throws UsageError if no node or several match
 */
function resolveNodeKey(known: readonly KnownNode[], input: string, hint: string): Uint8Array {
  const [first, ...others] = findMatchingNodes(known, input)
  if (first === undefined) throw new UsageError(`No node '${truncateMiddle(input)}' found. ${hint}`)
  if (others.every(({ nodeKey }) => equalBytes(nodeKey, first.nodeKey))) return first.nodeKey
  throw new UsageError(`'${truncateMiddle(input.trim())}' matches several nodes. Give more digits.`)
}

function findMatchingNodes(known: readonly KnownNode[], input: string): readonly KnownNode[] {
  // Drop the ellipsis of a shortened key that was copied from a table.
  const text = input.trim().replace(/(…|\.{3})$/, '')
  const number = /^(?:member ?)?(\d{1,2})$/i.exec(text)?.[1]
  return known.filter(({ nodeKey, mixnetAddress, member }) => {
    if (number !== undefined) return member === Number(number)
    const isKey =
      text.length >= nodeKeyDigitsMin && bytesToHex(nodeKey).startsWith(text.toLowerCase())
    return isKey || mixnetAddress === text
  })
}
