/** Reads and writes the file in the data directory that holds the members' lists of nym-nodes. */
import { existsSync, readFileSync } from 'node:fs'
import {
  decodeNymNodeList,
  encodeNymNodeList,
  type NymNodeList,
} from '../../proto/members/nym-node-list.js'
import { writeDurably } from '../keys/durable-file.js'
import { FederationError } from '../membership/federation.js'

/**
 * Reads the stored lists. Returns none if the file does not exist.
 * @throws FederationError if the file is damaged
 */
export function readNymNodeLists(path: string): readonly NymNodeList[] {
  if (!existsSync(path)) return []
  try {
    const { lists } = JSON.parse(readFileSync(path, 'utf8')) as { readonly lists: string[] }
    return lists.map((text) => decodeNymNodeList(Buffer.from(text, 'base64')))
  } catch (cause) {
    const message = `${path} is damaged: ${(cause as Error).message} Delete it. The other members will send it again.`
    throw new FederationError(message, { cause })
  }
}

export function writeNymNodeLists(path: string, lists: readonly NymNodeList[]): void {
  const texts = lists.map((list) => Buffer.from(encodeNymNodeList(list)).toString('base64'))
  writeDurably(path, `${JSON.stringify({ lists: texts }, undefined, 2)}\n`, { replace: true })
}
