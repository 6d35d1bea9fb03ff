/**
 * The paths of a node's files, which are all in one directory. docs/run-a-node.md, "Data directory", describes them.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface DataPaths {
  readonly directory: string
  readonly nodeKey: string
  /** Returns the path of an epoch's voting key. Each key has its own file, so that it can be erased with its epoch. */
  votingKey(epoch: number): string
  /** The key that signs replies to nymCHAT clients. It is created at the first start. */
  readonly nymchatKey: string
  /** The VAPID key by which push services identify this node. */
  readonly pushKey: string
  /** A marker file that exists if the node is a permanent mirror, which creates no voting keys. */
  readonly mirror: string
  readonly store: string
  /** The database of waiting messages. It is separate from that of the names, which must never be lost. */
  readonly mailboxes: string
  /** The database of the blob store. It is separate so that files never use up the space for messages. */
  readonly shelf: string
  /** The database of push addresses and push tokens. `rings` is the stored name for push notifications. */
  readonly rings: string
  /** The database of invitation codes that are valid at this member. It is created with the first code. */
  readonly invitations: string
  /**
   * The database of polls and passes, which holds ballots until they are counted. It is created with the first poll or
   * pass.
   */
  readonly polls: string
  /** The database of suspensions and labels. It is created with the first of them. */
  readonly orders: string
  /** The manifests that this node's operator has approved. Backups leave it out. */
  readonly approvals: string
  readonly lock: string
  /** The list of mixnet addresses and their identity files, for a node that has moved to another gateway. */
  readonly mixnetAddresses: string
  /** The last known mixnet address, so that an invite can be printed while the node is stopped. */
  readonly mixnetAddress: string
  /** The last known mixnet addresses of the other members, which invites list. */
  readonly memberAddresses: string
  /** The lists of mix nodes and gateways that members have added to the federation's own mixnet. */
  readonly nymNodes: string
  /** The files that the node has had, by which it notices a missing one. */
  readonly inventory: string
  /** The outcome of the last backup. */
  readonly lastBackup: string
  /** The number of votes and certificates of a federation's only member. */
  readonly lastVote: string
  readonly operatorSocket: string
}

export function dataPaths(directory: string): DataPaths {
  return {
    directory,
    nodeKey: join(directory, 'node.key'),
    votingKey: (epoch) => join(directory, `voting-${epoch}.key`),
    nymchatKey: join(directory, 'nymchat.key'),
    pushKey: join(directory, 'push.key'),
    mirror: join(directory, 'mirror'),
    store: join(directory, 'names.sqlite'),
    mailboxes: join(directory, 'messages.sqlite'),
    shelf: join(directory, 'shelf.sqlite'),
    rings: join(directory, 'rings.sqlite'),
    invitations: join(directory, 'invitations.sqlite'),
    polls: join(directory, 'polls.sqlite'),
    orders: join(directory, 'orders.sqlite'),
    approvals: join(directory, 'approvals.json'),
    lock: join(directory, 'lock'),
    mixnetAddresses: join(directory, 'mixnet-addresses.json'),
    mixnetAddress: join(directory, 'mixnet-address'),
    memberAddresses: join(directory, 'member-addresses.json'),
    nymNodes: join(directory, 'nym-nodes.json'),
    inventory: join(directory, 'files.json'),
    lastBackup: join(directory, 'last-backup.json'),
    lastVote: join(directory, 'last-vote.json'),
    operatorSocket: join(directory, 'operator.sock'),
  }
}

/** Returns the mixnet address that the node had when it last ran, or undefined if it never had one. */
export function lastMixnetAddress({ mixnetAddress }: DataPaths): string | undefined {
  return existsSync(mixnetAddress) ? readFileSync(mixnetAddress, 'utf8').trim() : undefined
}

/** Whether a node has ever been started in this directory, and so may have voted with its keys. */
export function hasEverRun(paths: DataPaths): boolean {
  const { inventory, lastVote, nymchatKey, mailboxes, mixnetAddress } = paths
  const isFounderWithNextKey = existsSync(paths.votingKey(0)) && existsSync(paths.votingKey(1))
  return (
    isFounderWithNextKey ||
    [inventory, lastVote, nymchatKey, mailboxes, mixnetAddress].some((path) => existsSync(path))
  )
}
