/** Lists every file of a data directory that holds state, how it is checked, and the cost of losing it. */
import { readFileSync } from 'node:fs'
import { verifyAndStripHeader } from '../../client/mixnet/file-identity-store.js'
import { tryParseMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { readAddresses } from '../addresses/saved-addresses.js'
import { type DataPaths, lastMixnetAddress } from '../keys/data-directory.js'
import type { KeyKind } from '../keys/key-file.js'
import { OperatorApprovals } from '../membership/operator-approvals.js'
import { readNymNodeLists } from '../nym-api/nym-node-lists-file.js'
import { readBackupRecord, readInventory } from './records.js'
import { readLastVote } from './sole-member.js'

export interface FileKind {
  /** The consequence of going on without the file. Absent for the names and the keys that decide them. */
  readonly loss?: string
  readonly key?: KeyKind
  /** Reads a small file. It throws or returns undefined if the file is damaged. */
  readonly read?: (path: string, paths: DataPaths) => unknown
  /** Set if the node writes the file again by itself, so that damage needs no repair. */
  readonly isDerived?: true
}

const derived = (read: NonNullable<FileKind['read']>): FileKind => ({
  read,
  isDerived: true,
  loss: 'nothing is lost',
})
const newAddress = 'the mixnet address may change, so publish the invite again'

const kinds = new Map<string, FileKind>([
  ['node.key', { key: 'node key' }],
  [
    'nymchat.key',
    { key: 'nymchat key', loss: 'answers to nymCHAT clients are signed with a new key' },
  ],
  [
    'push.key',
    { key: 'push key', loss: 'pages get no push notifications until they are opened again' },
  ],
  ['names.sqlite', {}],
  ['messages.sqlite', { loss: 'the waiting messages are lost' }],
  ['shelf.sqlite', { loss: 'the stored files must be sent again' }],
  ['rings.sqlite', { loss: 'pages get no push notifications until they are opened again' }],
  ['invitations.sqlite', { loss: 'the open invitations stop working' }],
  ['polls.sqlite', { loss: 'this node takes no more part in the current polls' }],
  [
    'orders.sqlite',
    { loss: 'suspensions and labels are copied from other nodes, or must be proposed again' },
  ],
  [
    'approvals.json',
    { read: (path) => new OperatorApprovals(path), loss: 'open proposals must be approved again' },
  ],
  [
    'nym-nodes.json',
    {
      read: readNymNodeLists,
      loss: 'mix nodes are copied from other members, or must be added again',
    },
  ],
  ['mixnet-addresses.json', { read: (_, paths) => readAddresses(paths), loss: newAddress }],
  [
    'mixnet-identity',
    { read: (path) => verifyAndStripHeader(path, readFileSync(path)), loss: newAddress },
  ],
  ['mirror', { loss: 'this mirror offers voting keys, like a node that waits to become a member' }],
  ['mixnet-address', derived((_, paths) => tryParseMixnetAddress(lastMixnetAddress(paths) ?? ''))],
  ['member-addresses.json', derived((path) => JSON.parse(readFileSync(path, 'utf8')))],
  ['files.json', derived((_, paths) => readInventory(paths))],
  ['last-backup.json', derived((_, paths) => readBackupRecord(paths))],
  ['last-vote.json', derived((_, paths) => readLastVote(paths))],
])

/** Returns undefined for a name that holds no state of a node. */
export function fileKindOf(name: string): FileKind | undefined {
  if (/^voting-\d+\.key$/.test(name)) return { key: 'voting key' }
  return kinds.get(name.replace(/^(mixnet-identity)-\d+$/, '$1'))
}
