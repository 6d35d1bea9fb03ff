/** The first two steps of a recovery: each node exports what it knows, and one operator prepares the plan. */

import { rmSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { temporaryPathOf } from '../../client/platform/system/file-system.js'
import { continuesWithoutRecovery, memberIndexOf } from '../../cluster/recovery/approve.js'
import {
  type BaseContext,
  BaseHasher,
  buildBase,
  isLock,
  RecoveryError,
} from '../../cluster/recovery/base.js'
import { createUnsignedRecovery } from '../../cluster/recovery/record.js'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type ManifestChain, type Member, newestManifestOf } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { type RecoveredManifest, verifyRecovery } from '../../proto/members/recovery.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { nodeSignatures } from '../keys/signatures.js'
import { signMemberCard } from '../membership/card.js'
import {
  cardRecord,
  entryRecord,
  type FileRecord,
  manifestRecord,
  RecordFile,
  writeRecordFile,
} from './files.js'
import { type OnProgress, ownEntriesOf, type StoppedNode, withProgress } from './stopped-node.js'

export interface ExportOptions {
  readonly out: string
  /** The node's candidacy for the new manifest. Undefined for a mirror. */
  readonly offer:
    | {
        readonly nodeKey: Signer
        readonly votingKey: Uint8Array
        /** The addresses at which the others dial this node. The default is those of the last manifest. */
        readonly multiaddrs: readonly string[] | undefined
      }
    | undefined
  readonly nowMs: number
  readonly onProgress: OnProgress
}

export interface EntryCounts {
  certificates: number
  locks: number
}

/** Writes a node's chain, certificates and locks to a file, with its offer to be a member. */
export function exportForRecovery(node: StoppedNode, options: ExportOptions): EntryCounts {
  const { offer, nowMs: issuedAtMs } = options
  const { federationId, epoch, members } = newestManifestOf(node.chain).manifest
  const counts = { certificates: 0, locks: 0 }
  function* records(): Generator<FileRecord> {
    yield* node.chain.map(manifestRecord)
    if (offer !== undefined) {
      const { nodeKey, votingKey } = offer
      const listed = members.find((one) => equalBytes(one.nodeKey, nodeKey.publicKey))
      const multiaddrs = offer.multiaddrs ?? listed?.multiaddrs ?? []
      const content = { federationId, epoch, votingKey, multiaddrs, issuedAtMs }
      yield cardRecord(signMemberCard(content, nodeKey))
    }
    for (const entry of withProgress(ownEntriesOf(node).entries, options.onProgress)) {
      counts[isLock(entry) ? 'locks' : 'certificates'] += 1
      yield entryRecord(entry)
    }
  }
  writeRecordFile(options.out, 'export', records())
  return counts
}

export interface PrepareOptions extends Pick<BaseContext, 'isForged' | 'onLeftOut'> {
  /** The chain of the preparing operator's own node. */
  readonly chain: ManifestChain
  readonly exports: readonly string[]
  /** Prefixes of the node keys of the new members. The default is the last members whose exports are given. */
  readonly members: readonly string[] | undefined
  readonly out: string
  readonly nowMs: number
  readonly onProgress: OnProgress
}

export interface PreparedPlan extends EntryCounts {
  /** The chain before the recovery. */
  readonly chain: ManifestChain
  readonly entry: RecoveredManifest
  /** The nodes that offered to be members, but are not in the plan. */
  readonly leftOut: readonly Uint8Array[]
}

/**
 * Merges exports into a plan.
 * @throws RecoveryError
 */
export function preparePlan(options: PrepareOptions): PreparedPlan {
  const { out, nowMs, isForged, onLeftOut } = options
  const files = options.exports.map((path) => new RecordFile(path, ['export', 'names']))
  const chain = files.reduce(longerChainOf, options.chain)
  const offers = readOffers(files, chain[0].manifest.federationId)
  const members = chooseMembers(offers, chain, options.members)
  const hasher = new BaseHasher()
  const counts = { certificates: 0, locks: 0 }
  const sources = files.map((file) => ({ label: file.path, entries: file.entries() }))
  const base = buildBase(sources, {
    chain,
    isForged,
    onLeftOut,
    signatures: withSignatureCache(nodeSignatures),
  })
  function* baseRecords(): Generator<FileRecord> {
    for (const entry of withProgress(base, options.onProgress)) {
      hasher.add(entry.registration)
      counts[isLock(entry) ? 'locks' : 'certificates'] += 1
      yield entryRecord(entry)
    }
  }
  // The record comes first in the plan but depends on the whole base, so the base goes through a file of its own.
  const basePath = temporaryPathOf(out, '.base')
  try {
    writeRecordFile(basePath, 'export', baseRecords())
    const entry = createUnsignedRecovery(chain, members, hasher, nowMs)
    verifyRecovery(chain, entry, nodeSignatures)
    function* planRecords(): Generator<FileRecord> {
      yield* [...chain, entry].map(manifestRecord)
      yield* members.map(({ card }) => cardRecord(card))
      yield* new RecordFile(basePath, ['export']).records()
    }
    writeRecordFile(out, 'plan', planRecords())
    const leftOut = offers.filter((one) => !members.includes(one)).map(({ nodeKey }) => nodeKey)
    return { chain, entry, leftOut, certificates: counts.certificates, locks: counts.locks }
  } finally {
    rmSync(basePath, { force: true })
  }
}

function longerChainOf(known: ManifestChain, file: RecordFile): ManifestChain {
  const chain = file.chain(known[0].manifest.federationId)
  if (continuesWithoutRecovery(known, chain)) return chain
  if (continuesWithoutRecovery(chain, known)) return known
  throw new RecoveryError(
    `${file.path} has another history than this node. If one of the two nodes has missed a recovery, it must install ` +
      'that one first. Otherwise leave the file out.',
  )
}

interface Offer extends Member {
  readonly card: Presence
  /** The file that contains the card. */
  readonly path: string
}

/**
 * Returns the offer of each node.
 * @throws RecoveryError if a node has two that differ. Any file can contain any card, so the operator must choose.
 */
function readOffers(files: readonly RecordFile[], federationId: Uint8Array): Offer[] {
  const offers = new Map<string, Offer>()
  for (const file of files) {
    const [card] = file.cards(1, federationId)
    if (card === undefined) continue
    const { nodeKey, nextVotingKey: votingKey, multiaddrs } = card
    const node = bytesToHex(nodeKey)
    const known = offers.get(node)
    if (known !== undefined && !isOfferedBy(card, known)) {
      throw new RecoveryError(
        `${known.path} and ${file.path} have different offers of node ${node}. Ask its operator which file is current, and leave out the other.`,
      )
    }
    offers.set(node, { nodeKey, votingKey, multiaddrs, card, path: file.path })
  }
  return [...offers.values()]
}

/** Whether a card offers exactly this member: its node key, its voting key and its addresses. */
export function isOfferedBy(card: Presence, member: Member): boolean {
  const { nodeKey, votingKey = new Uint8Array(), multiaddrs } = member
  return (
    equalBytes(card.nodeKey, nodeKey) &&
    card.nextVotingKey !== undefined &&
    equalBytes(card.nextVotingKey, votingKey) &&
    isDeepStrictEqual([...card.multiaddrs], [...multiaddrs])
  )
}

function chooseMembers(
  offers: readonly Offer[],
  chain: ManifestChain,
  prefixes: readonly string[] | undefined,
): Offer[] {
  const { manifest: last } = newestManifestOf(chain)
  const rankOf = ({ nodeKey }: Member) => memberIndexOf(last, nodeKey) ?? last.members.length
  const chosen =
    prefixes?.map((prefix) => findOffer(offers, prefix)) ??
    offers.filter((one) => rankOf(one) < last.members.length)
  if (chosen.length > 0) return [...new Set(chosen)].sort((a, b) => rankOf(a) - rankOf(b))
  throw new RecoveryError(
    'No file is the export of a current member. Name the new members with --members, and give their files from rookery-node recover export.',
  )
}

function findOffer(offers: readonly Offer[], prefix: string): Offer {
  const [found, ...others] = offers.filter(({ nodeKey }) =>
    bytesToHex(nodeKey).startsWith(prefix.toLowerCase()),
  )
  if (found !== undefined && others.length === 0) return found
  throw new RecoveryError(
    found === undefined
      ? `--members: no file is from a node whose key begins with ${prefix}. Each new member must send its file from rookery-node recover export.`
      : `--members: several node keys begin with ${prefix}. Give more digits.`,
  )
}
