/**
 * Replaces a node's names with an empty database, which the node fills from its peers at the next start.
 *
 * A certificate is also a member's only record of its votes in that slot. The member therefore gives up its voting keys,
 * as in a restore, and votes again in the next epoch, once it has settled and so holds every name.
 */
import { basename } from 'node:path'
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  firstValidEpochOf,
  type ManifestChain,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import type { DataPaths } from '../keys/data-directory.js'
import { readPublicKey } from '../keys/key-file.js'
import { createStoreAtomically } from '../membership/new-data-directory.js'
import { withLockedDirectory } from '../recovery/stopped-node.js'
import { readEvidenceAndVouchers, tryReadChain } from './old-store.js'
import { eraseAllVotingKeys, RepairError, setAside } from './set-aside.js'

export interface RefillOptions {
  readonly paths: DataPaths
  /** A verified chain from another node. It is needed if the old database has no readable one. */
  readonly chain: ManifestChain | undefined
  /** The operator's consent to give up a vote without which there is no quorum. */
  readonly withoutVote: boolean
}

export interface Refilled {
  /** The folder with the old database, if there was one. */
  readonly keptIn: string | undefined
  /** The procedure that gives a member its vote back. Undefined for a mirror. */
  readonly nextStep: 'renew' | 'recover' | undefined
}

/** @throws RepairError, KeyFileError, or RecoveryError if the node is running */
export function refillNames({ paths, chain: given, withoutVote }: RefillOptions): Refilled {
  const nodeKey = readPublicKey(paths.nodeKey, 'node key')
  return withLockedDirectory(paths, () => {
    const chain = longerChain(tryReadChain(paths.store), given)
    if (chain === undefined) {
      throw new RepairError(
        `The list of members cannot be read from ${paths.store}. Run rookery-node manifest --out genesis.json on another ` +
          'node, and repeat this command with --genesis genesis.json. Nothing was changed.',
      )
    }
    const { members, quorum } = newestManifestOf(chain).manifest
    const others = members.filter((one) => !equalBytes(one.nodeKey, nodeKey))
    if (others.length === 0) {
      throw new RepairError(
        'This node is the only member, so no other member has its names. Nothing was changed. Run: rookery-node repair names.sqlite --backup FILE',
      )
    }
    const hasQuorum = others.filter((one) => one.votingKey !== undefined).length >= quorum
    if (!hasQuorum && !withoutVote) {
      throw new RepairError(
        'A refill erases the voting key, and the other members are no quorum without it. Names could then change only after ' +
          'rookery-node recover. To accept that, add --without-vote. Nothing was changed.',
      )
    }
    const kept = readEvidenceAndVouchers(paths.store)
    eraseAllVotingKeys(paths)
    const keptIn = setAside(paths, basename(paths.store))
    createStoreAtomically(paths, chain, kept)
    if (others.length === members.length) return { keptIn, nextStep: undefined }
    return { keptIn, nextStep: hasQuorum ? 'renew' : 'recover' }
  })
}

/**
 * Returns the longer of the node's own chain and one from a file.
 * @throws RepairError if they are of different histories
 */
export function longerChain(
  own: ManifestChain | undefined,
  given: ManifestChain | undefined,
): ManifestChain | undefined {
  if (own === undefined || given === undefined) return own ?? given
  const agrees = own.every(({ manifest }) => {
    const other = given[manifest.epoch]?.manifest
    return other === undefined || equalBytes(other.id, manifest.id)
  })
  if (agrees && firstValidEpochOf(given) <= firstValidEpochOf(own))
    return given.length > own.length ? given : own
  throw new RepairError(
    'The file is of another federation, or of a recovery that this node has not installed. Nothing was changed.',
  )
}
