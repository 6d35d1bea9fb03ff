/**
 * Makes a node's Nym client keep and renew the reply blocks of idle senders (docs/protocol/nym.md, "Renewal of reply
 * blocks"). Left alone, the client deletes them in its first sweep after a key rotation, and only then tries to renew
 * them. Two fields of the node lists that it reads let us reverse that order:
 *
 * - While `absolute_epoch_id` does not fit the clock, the client takes the epoch to be stuck, and deletes nothing that
 *   may be valid.
 * - When `rotation_id` changes, the client asks all senders for new blocks in its second sweep after that.
 *
 * The client reads the lists twelve times in an epoch, and sweeps eight times.
 */
import {
  createDecipheriv,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
} from 'node:crypto'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { senderTagFromBytes } from './address.js'
import { documentNameAt, type NymApiDocuments } from './directory-download.js'
import { decodeIdentity, encryptionSecretKeyOf } from './identity-content.js'
import type { KeyRotations, NetworkDirectory } from './network-directory.js'
import { renewedSendersMax, replyBlockMsMax } from './settings.js'
import { runStreamWorker, type WorkerPlatform } from './stream/stream-worker.js'
import type { SenderTag } from './transport.js'
import type { WorkerStart } from './worker-messages.js'

type ListMetadata = NymApiDocuments['mixes']['metadata']

/** The steps of a renewal period, in epochs since its start. Mixes accept their previous keys until 1. */
const steps = {
  /** The requests leave at least one sweep later. By then every running sender has the new keys. */
  renewFrom: 1 / 4,
  /** Two sweeps before `deleteFrom`. */
  renewUntil: 5 / 12,
  deleteFrom: 2 / 3,
  /** The client deletes blocks that do not name their rotation only after the first epoch. */
  deleteUntil: 5 / 3,
}

/**
 * Returns the time between renewals. A sender forgets the key of a block after a day, so a daily request could use a
 * block that it can no longer read.
 */
function renewalPeriodMs({ lengthMs, epochMs }: KeyRotations): number {
  const periodMs = lengthMs / Math.ceil((2 * lengthMs) / replyBlockMsMax)
  return periodMs >= 2 * epochMs ? periodMs : lengthMs
}

/** Returns the times at which the client may delete the blocks that were not renewed. */
function deletionSchedule(rotations: KeyRotations): KeyRotations {
  const { startMs, epochMs } = rotations
  return {
    startMs: startMs + Math.round(steps.deleteFrom * epochMs),
    lengthMs: renewalPeriodMs(rotations),
    epochMs,
  }
}

interface Renewal {
  readonly rotationId: number
  /** The time until which the old blocks are kept. */
  readonly endMs: number
  /** The time until which the new blocks are kept. */
  readonly nextEndMs: number
}

export class RenewalSchedule {
  /** The senders since the last renewal or key rotation. */
  readonly #senders = new Set<string>()
  #shownRotationId: number | undefined
  #decidedPeriod: number | undefined
  #latest: Renewal | undefined

  recordSender(senderTag: string): void {
    if (this.#senders.size <= renewedSendersMax) this.#senders.add(senderTag)
  }

  renewalInProgress(nowMs: number): Renewal | undefined {
    return nowMs < (this.#latest?.endMs ?? 0) ? this.#latest : undefined
  }

  /** Whether the client labels its own blocks with the wrong parity, as it does from a key rotation until a renewal. */
  mislabels(rotationId: number): boolean {
    return (this.#shownRotationId ?? rotationId) % 2 !== rotationId % 2
  }

  /** Returns the metadata to show to the client, which starts a renewal if one is due. */
  metadataToShow(metadata: ListMetadata, rotations: KeyRotations, nowMs: number): ListMetadata {
    const { startMs, lengthMs, epochMs } = rotations
    const periodMs = renewalPeriodMs(rotations)
    const sinceMs = nowMs - startMs
    const period = Math.floor(sinceMs / periodMs)
    const epochs = (sinceMs % periodMs) / epochMs
    const rotationId = metadata.rotation_id
    // If nym-api is late, senders would renew their blocks with the previous keys.
    const areKeysCurrent = rotationId === Math.floor(sinceMs / lengthMs)
    const isDue =
      epochs >= steps.renewFrom && epochs < steps.renewUntil && period !== this.#decidedPeriod
    this.#shownRotationId ??= rotationId
    if (isDue && areKeysCurrent) {
      this.#decidedPeriod = period
      const isAffordable = this.#senders.size <= renewedSendersMax
      if (isAffordable) {
        // The parity must be right, because the client labels its own blocks with it.
        this.#shownRotationId = rotationId + (this.#shownRotationId === rotationId ? 2 : 0)
        const endMs = deletionSchedule(rotations).startMs + period * periodMs
        this.#latest = { rotationId, endMs, nextEndMs: endMs + periodMs }
      }
      if (isAffordable || sinceMs % lengthMs < periodMs) this.#senders.clear()
    }
    const mayDelete = epochs >= steps.deleteFrom && epochs < steps.deleteUntil
    return {
      ...metadata,
      rotation_id: this.#shownRotationId,
      absolute_epoch_id: mayDelete ? metadata.absolute_epoch_id : 2 ** 32 - 1,
    }
  }
}

/** Runs the SDK's thread like `runStreamWorker`, renews reply blocks, and reports each sender who has sent new ones. */
export function runRenewingStreamWorker(
  start: WorkerStart,
  platform: WorkerPlatform,
): Promise<void> {
  const schedule = new RenewalSchedule()
  let privateKey: KeyObject | undefined
  // By default, the client drops a reply that waits for more blocks if their sender has been idle for five minutes. It
  // still gives up after asking for half a minute.
  const replySurbs = {
    ...start.clientOverride.replySurbs,
    maximumReplySurbDropWaitingPeriodMs: replyBlockMsMax,
  }
  return runStreamWorker(
    { ...start, clientOverride: { ...start.clientOverride, replySurbs } },
    {
      ...platform,
      fetchFrom: (directory) => fetchWithShownMetadata(directory, schedule, platform),
      onIncoming(plaintext) {
        const renewal = schedule.renewalInProgress(Date.now())
        const supply = privateKey && supplyOfBlocks(plaintext, privateKey, renewal?.rotationId)
        if (supply === undefined) return
        if (renewal === undefined) platform.tell({ kind: 'supplied', ...supply, endMs: 0 })
        else {
          schedule.recordSender(supply.senderTag)
          platform.tell({ kind: 'renewed', ...supply, endMs: renewal.nextEndMs })
        }
      },
      tell(message) {
        if (message.kind === 'ready') privateKey = privateKeyOf(message.identity)
        if (message.kind === 'frame' && message.senderTag) schedule.recordSender(message.senderTag)
        // The transport derives `replyBlocksEndMs` from the schedule.
        if (message.kind === 'directory' && message.rotations)
          platform.tell({ ...message, rotations: deletionSchedule(message.rotations) })
        else platform.tell(message)
      },
    },
  )
}

function fetchWithShownMetadata(
  directory: NetworkDirectory,
  schedule: RenewalSchedule,
  platform: Pick<WorkerPlatform, 'tell'>,
): typeof fetch {
  return async (input, init) => {
    const response = await directory.fetch(input, init)
    const { url, headers } = response
    const name = documentNameAt(url)
    const { latest, rotations } = directory
    if ((name !== 'mixes' && name !== 'gateways') || !latest || !rotations) return response
    const list = latest.documents[name]
    const metadata = schedule.metadataToShow(list.metadata, rotations, Date.now())
    platform.tell({ kind: 'labels', areMislabelled: schedule.mislabels(list.metadata.rotation_id) })
    const shown = new Response(JSON.stringify({ ...list, metadata }), { headers })
    return Object.defineProperty(shown, 'url', { value: url })
  }
}

const x25519Pkcs8Prefix = Buffer.from('302e020100300506032b656e04220420', 'hex')

function privateKeyOf(identity: Uint8Array): KeyObject {
  const key = Buffer.concat([x25519Pkcs8Prefix, encryptionSecretKeyOf(decodeIdentity(identity))])
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' })
}

/** The layout of a message's first fragment. See docs/protocol/nym.md, "What a data packet carries". */
const keyBytes = 32
const offsets = {
  number: 5,
  link: 6,
  type: 7,
  senderTag: 8,
  content: 24,
  count: 25,
  rotation: 28,
  end: 29,
}
const contents = { unlabelledBlocks: 1, blocks: 4 }

/**
 * Returns the sender and the number of blocks, if a packet begins a message that consists only of reply blocks, and they
 * are not labelled for another rotation than a given one. The client stores such blocks without telling us.
 */
function supplyOfBlocks(
  plaintext: Uint8Array,
  privateKey: KeyObject,
  rotationId: number | undefined,
): { senderTag: SenderTag; count: number } | undefined {
  const head = decryptFragmentHead(plaintext, privateKey)
  if (head?.[offsets.number] !== 1 || head[offsets.link] !== 0 || head[offsets.type] !== 1)
    return undefined
  const content = head[offsets.content]
  const otherRotation = rotationId === undefined ? undefined : 1 + (rotationId % 2)
  const isSupply =
    content === contents.unlabelledBlocks ||
    (content === contents.blocks && head[offsets.rotation] !== otherRotation)
  if (!isSupply) return undefined
  return {
    senderTag: senderTagFromBytes(head.subarray(offsets.senderTag, offsets.content)),
    count: head.readUIntBE(offsets.count, content === contents.blocks ? 2 : 4),
  }
}

function decryptFragmentHead(plaintext: Uint8Array, privateKey: KeyObject): Buffer | undefined {
  if (plaintext.length < keyBytes + offsets.end) return undefined
  try {
    const x = Buffer.from(plaintext.subarray(0, keyBytes)).toString('base64url')
    const publicKey = createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x }, format: 'jwk' })
    const key = hkdf(blake3, diffieHellman({ privateKey, publicKey }), undefined, undefined, 16)
    return createDecipheriv('aes-128-ctr', key, new Uint8Array(16)).update(
      plaintext.subarray(keyBytes, keyBytes + offsets.end),
    )
  } catch {
    // The sender has chosen a point of small order.
    return undefined
  }
}
