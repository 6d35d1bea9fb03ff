/** A node of the federation as people name it: what `rookery nodes` shows. */
import { brief } from '../../../proto/basics/brief.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { type KnownNode, knownNodes, newestOf } from '../../library/helpers.js'
import type { CallOptions, Client } from '../../library/index.js'
import { UsageError } from '../failures.js'

const keyDigitsMin = 4

/**
 * A member as `rookery nodes` shows it. Mirrors keep no messages. Asks a node only for what is not known here.
 * @throws UsageError when none or several are meant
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

/** One of the home nodes of a name. @throws UsageError when none or several are meant */
export function homeNodeMeant(
  client: Client,
  homes: readonly Uint8Array[],
  asked: string,
): Uint8Array {
  return nodeMeant(knownNodes(client, homes), asked, 'To see yours: rookery home')
}

/**
 * @param asked the number of a member, a mixnet address, or a node key or its beginning
 * @param where it is shown which there are
 * @throws UsageError when none or several are meant
 */
function nodeMeant(known: readonly KnownNode[], asked: string, where: string): Uint8Array {
  const [first, ...others] = nodesLike(known, asked)
  if (first === undefined) throw new UsageError(`No node '${brief(asked)}' found. ${where}`)
  if (others.every(({ nodeKey }) => equalBytes(nodeKey, first.nodeKey))) return first.nodeKey
  throw new UsageError(`'${brief(asked.trim())}' matches several nodes. Give more digits.`)
}

function nodesLike(known: readonly KnownNode[], asked: string): readonly KnownNode[] {
  // As it is copied from a table.
  const text = asked.trim().replace(/(…|\.{3})$/, '')
  const number = /^(?:member ?)?(\d{1,2})$/i.exec(text)?.[1]
  return known.filter(({ nodeKey, mixnetAddress, member }) => {
    if (number !== undefined) return member === Number(number)
    const isKey = text.length >= keyDigitsMin && bytesToHex(nodeKey).startsWith(text.toLowerCase())
    return isKey || mixnetAddress === text
  })
}
