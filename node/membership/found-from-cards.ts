/**
 * Founds a federation among operators who share no keys. Each creates a card, the cards are combined into a genesis,
 * and each founder approves it.
 */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  type FederationPolicy,
  type Manifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { createKeyFile, openKeyFile, readPublicKey } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { type Card, isFounderCard, signMemberCard } from './card.js'
import { verifyStoredChain } from './federation.js'
import { assertMembersCount, MembershipError } from './members-count.js'
import {
  assertNeverRun,
  createStoreAtomically,
  InitialiseError,
  prepareNewDataDirectory,
} from './new-data-directory.js'
import { shortNodeKey } from './next-manifest.js'
import { withApproval } from './proposal-file.js'

export interface FounderOptions {
  readonly dataDirectory: string
  readonly multiaddrs: readonly string[]
  readonly issuedAtMs: number
  readonly passphrase?: Uint8Array | undefined
}

/**
 * Creates the keys of a founder of a new federation, and returns its card.
 * @throws InitialiseError if the directory already holds a node or keys
 */
export function createFounderKeysAndCard(options: FounderOptions) {
  const { dataDirectory, multiaddrs, issuedAtMs, passphrase } = options
  const paths = prepareNewDataDirectory(dataDirectory, 0)
  const nodeKey = createKeyFile(paths.nodeKey, 'node key', passphrase)
  const votingKey = createKeyFile(paths.votingKey(0), 'voting key', passphrase).publicKey
  const content = { federationId: undefined, epoch: 0, votingKey, multiaddrs, issuedAtMs }
  return signMemberCard(content, nodeKey)
}

/**
 * Builds a genesis from the founders' cards, without any approvals yet.
 * @throws MembershipError, or RefusedError for content that is invalid in a manifest
 */
export function genesisOfCards(
  cards: readonly Card[],
  policy: FederationPolicy,
): CertifiedManifest {
  assertMembersCount(cards.length)
  const wrong = cards.find((card) => !isFounderCard(card) || card.nextVotingKey === undefined)
  if (wrong !== undefined) {
    throw new MembershipError(
      `The card of ${shortNodeKey(wrong.nodeKey)} is for another federation.`,
    )
  }
  const members = cards.map(({ nodeKey, nextVotingKey: votingKey, multiaddrs }) => {
    return { nodeKey, votingKey, multiaddrs }
  })
  const bytes = encodeManifest({ epoch: 0, members, policy, random: randomBytes(32) })
  return { manifest: decodeManifest(bytes), approvals: [], round: 0, precommits: [] }
}

/**
 * Adds the approval of the node in `directory`. The genesis must list that node with its actual keys.
 * @throws MembershipError, KeyFileError
 */
export function approveGenesis(
  directory: string,
  genesis: CertifiedManifest,
  passphrase: Uint8Array | undefined,
): CertifiedManifest {
  const paths = dataPaths(directory)
  const nodeKey = openKeyFile(paths.nodeKey, 'node key', passphrase)
  const { manifest, approvals } = genesis
  const member = requireFounderIndex(paths, manifest, nodeKey)
  const own = signManifestApproval(manifest.federationId, manifest.bytes, member, nodeKey)
  return { ...genesis, approvals: withApproval(approvals, own) }
}

function requireFounderIndex(
  paths: DataPaths,
  { members }: Manifest,
  { publicKey }: Pick<Signer, 'publicKey'>,
): number {
  const member = members.findIndex(({ nodeKey }) => equalBytes(nodeKey, publicKey))
  const listed = members[member]?.votingKey
  if (member === -1) {
    throw new MembershipError(
      `The genesis does not list this node (${shortNodeKey(publicKey)}). Create the genesis again, with the card of this node.`,
    )
  }
  const path = paths.votingKey(0)
  if (
    listed !== undefined &&
    existsSync(path) &&
    equalBytes(listed, readPublicKey(path, 'voting key'))
  ) {
    return member
  }
  throw new MembershipError(
    `The genesis lists a different voting key than the one in ${path}. Create the genesis again, with the card of this node.`,
  )
}

/**
 * Installs a genesis that all founders have approved in the store of one of them.
 * @returns The federation id in hex.
 * @throws MembershipError, InitialiseError if the directory already holds a node, KeyFileError
 */
export function joinAsFounder(directory: string, genesis: CertifiedManifest): string {
  const paths = dataPaths(directory)
  if (existsSync(paths.store)) {
    throw new InitialiseError(`There is already a node in ${directory}. Nothing was changed.`)
  }
  assertNeverRun(paths)
  requireFounderIndex(paths, genesis.manifest, {
    publicKey: readPublicKey(paths.nodeKey, 'node key'),
  })
  try {
    verifyStoredChain([genesis], nodeSignatures)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new MembershipError(`Not all founders have approved the genesis yet: ${cause.message}`, {
      cause,
    })
  }
  createStoreAtomically(paths, [genesis])
  return bytesToHex(genesis.manifest.federationId)
}
