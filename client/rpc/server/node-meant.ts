/** Finds the node that the user refers to by its key, member number or address, as `rookery nodes` shows them. */
import { brief } from '../../../proto/basics/brief.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { type KnownNode, knownNodes, newestOf } from '../../library/helpers.js'
import type { CallOptions, Client } from '../../library/index.js'
import { UsageError } from '../failures.js'

const keyDigitsMin = 4

/**
 * Returns the key of the member that matches the input. Mirrors are refused, because they store no messages. The node
 * list is fetched only if the known members give no unique match.
 * @throws UsageError if no member or several match
 */
export async function memberMeant(
  client: Client,
  asked: string,
  call: CallOptions,
): Promise<Uint8Array> {
  const keys = newestOf(client.manifests).manifest.members.map(({ nodeKey }) => nodeKey)
  const members = knownNodes(client, keys)
  const [known, ...others] = nodesLike(members, asked)
  if (known !== undefined && others.length === 0) return known.nodeKey
  const met = await client.nodes(call)
  const meant = nodeMeant([...members, ...met], asked, 'To see all nodes, run: rookery nodes')
  if (keys.some((key) => equalBytes(key, meant))) return meant
  throw new UsageError(`'${brief(asked)}' is a mirror. Only members can be home nodes.`)
}

/**
 * Returns the key of the home node that matches the input.
 * @throws UsageError if no home node or several match
 */
export function homeNodeMeant(
  client: Client,
  homes: readonly Uint8Array[],
  asked: string,
): Uint8Array {
  return nodeMeant(knownNodes(client, homes), asked, 'To see yours: rookery home')
}

/**
 * Returns the key of the one node that matches the input.
 * @param input A member number, a mixnet address, or a node key or its first digits.
 * @param hint A sentence for the error message that says how to list the nodes.
 * @throws UsageError if no node or several match
 */
function nodeMeant(known: readonly KnownNode[], asked: string, where: string): Uint8Array {
  const [first, ...others] = nodesLike(known, asked)
  if (first === undefined) throw new UsageError(`No node '${brief(asked)}' found. ${where}`)
  if (others.every(({ nodeKey }) => equalBytes(nodeKey, first.nodeKey))) return first.nodeKey
  throw new UsageError(`'${brief(asked.trim())}' matches several nodes. Give more digits.`)
}

function nodesLike(known: readonly KnownNode[], asked: string): readonly KnownNode[] {
  // Drop the ellipsis of a shortened key that was copied from a table.
  const text = asked.trim().replace(/(…|\.{3})$/, '')
  const number = /^(?:member ?)?(\d{1,2})$/i.exec(text)?.[1]
  return known.filter(({ nodeKey, mixnetAddress, member }) => {
    if (number !== undefined) return member === Number(number)
    const isKey = text.length >= keyDigitsMin && bytesToHex(nodeKey).startsWith(text.toLowerCase())
    return isKey || mixnetAddress === text
  })
}
