/**
 * The sending side of a history transfer. Each part is uploaded to one of the name's home nodes like a file, and its
 * key is sent to the other device alone. The next part is announced only after the device has confirmed the previous
 * one, so a transfer that is never downloaded cannot fill a node.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { contactFileId } from '../../../proto/requests/contact-file-id.js'
import { ClientError } from '../../core/errors.js'
import type { AttachedFile } from '../../messaging/content/attached-file.js'
import {
  countChunks,
  encryptChunk,
  encryptedChunkBytes,
  fileSizeMax,
} from '../../messaging/files/encrypted-chunks.js'
import { uploadChunks } from '../../messaging/files/upload-chunks.js'
import type { TransferRounds, TransferRow } from '../../messaging/store/rows/history-rows.js'
import {
  historyConfirmTimeoutMs,
  historyReachRetryMs,
  historyRetentionMs,
  historyStoredBytesMax,
} from '../limits.js'
import { type PackedPart, packNextHistoryPart } from './pack-part.js'
import { transferReasons } from './transfer-reasons.js'
import { openAnonymousClient, type TransferTask, waitBeforeRetry } from './transfer-task.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

interface ReadyPart extends PackedPart {
  readonly transfer: Uint8Array
  readonly number: number
  file: AttachedFile
  /** Whether a node has the whole part. */
  isThere: boolean
}

export async function sendHistory(work: TransferTask): Promise<void> {
  let ready: ReadyPart | undefined
  let hasAnnounced = false
  for (let failures = 0; ;) {
    const row = work.row()
    if (row?.state !== 'going' || row.rounds === undefined) return
    if (ready && !equalBytes(ready.transfer, row.transfer)) ready = undefined
    try {
      if (row.part === undefined) {
        const reached = await work.parts.messenger.transfers.reach(row.device)
        if (reached !== 'told') {
          work.waitFor(transferReasons[reached === 'absent' ? 'not-in-chats' : 'earlier-program'])
          await work.changed(historyReachRetryMs)
          continue
        }
        ready ??= await prepareNextPart(work, row, row.rounds)
        if (await ensurePartUploaded(work, ready, row.rounds)) {
          await announcePartToReceiver(work, ready, row.rounds)
          // The other device has confirmed the previous part, so the transfer is no longer waiting.
          work.waitFor(undefined)
          ready = undefined
          hasAnnounced = true
        }
      } else if (hasAnnounced && ready === undefined && !row.part.isLast) {
        // Upload the next part while the other device downloads the previous one.
        ready = await prepareNextPart(work, row, row.rounds)
        await ensurePartUploaded(work, ready, row.rounds)
      } else await waitForConfirmation(work, row, row.rounds)
      failures = 0
    } catch (error) {
      failures += 1
      await waitBeforeRetry(work, error, failures)
    }
  }
}

async function prepareNextPart(
  { parts: deps }: TransferTask,
  { transfer, number, part }: TransferRow,
  rounds: TransferRounds,
): Promise<ReadyPart> {
  const { memory, name, random } = deps
  const next = (part?.number ?? number) + 1
  const packed = await packNextHistoryPart(memory, name, next, rounds)
  const size = packed.content.length
  if (size > fileSizeMax) throw new RangeError(`A part of ${size} bytes.`)
  const [token] = (await memory.get('words', name))?.words ?? []
  const file: AttachedFile = {
    id: contactFileId(random(32), name, token),
    key: random(32),
    // A placeholder. The node is chosen when the part is uploaded.
    node: new Uint8Array(32),
    size,
    pieces: countChunks(size),
    type: 'application/gzip',
    name: '',
  }
  return { ...packed, transfer, number: next, file, isThere: false }
}

/**
 * Uploads a part to a home node, unless it is already there.
 * @returns False if the transfer's quota has no space for it yet.
 */
async function ensurePartUploaded(
  work: TransferTask,
  ready: ReadyPart,
  { bytes, begunAt }: TransferRounds,
): Promise<boolean> {
  if (ready.isThere) return true
  const { parts: deps, signal } = work
  const { clock, name } = deps
  const { file, content } = ready
  const retentionPeriods =
    1 + Math.max(0, Math.floor((clock.nowMs() - begunAt / 1_000) / historyRetentionMs))
  if (bytes + uploadedBytesOf(file) > retentionPeriods * historyStoredBytesMax) {
    work.waitFor(transferReasons['half-sent'])
    await work.changed(hourMs)
    return false
  }
  const waitOptions = { clock, signal }
  const nodes = await deps.homesOf(name, waitOptions)
  // The other device tries this node first, and then the other home nodes.
  ready.file = { ...file, node: nodes[0] ?? file.node }
  const client = await openAnonymousClient(work)
  try {
    await uploadChunks(client, {
      ...waitOptions,
      name,
      nodes,
      fileId: file.id,
      pieces: file.pieces,
      piece: async (number) => encryptChunk(file, number, content),
      onPieces: () => work.waitFor(undefined),
    })
  } finally {
    client.close().catch(() => {})
  }
  ready.isThere = true
  return true
}

const uploadedBytesOf = ({ pieces }: AttachedFile) => pieces * encryptedChunkBytes

async function announcePartToReceiver(
  { parts: deps, key }: TransferTask,
  { transfer, number, file, messages, isLast, next }: ReadyPart,
  rounds: TransferRounds,
): Promise<void> {
  const nowMs = deps.clock.nowMs()
  await deps.messenger.transfers.change(key, (current) => {
    if (current?.state !== 'going' || !equalBytes(current.transfer, transfer)) return undefined
    const { allMessages } = current
    const part = { number, file, messages: current.messages + messages, allMessages, isLast }
    const bytes = rounds.bytes + uploadedBytesOf(file)
    const announcement = { bytes, partAtMs: nowMs, toldAtMs: nowMs, toldTimes: 1 }
    return {
      row: { ...current, part, rounds: { ...rounds, ...next, ...announcement } },
      content: { kind: 'history', step: 'part', transfer, ...part },
      isOnlyIfTold: true,
    }
  })
}

/**
 * Waits for the other device to confirm the current part. The announcement may be lost, so it is repeated daily. The
 * device may also stay offline, so the transfer fails shortly before the node drops the part.
 */
async function waitForConfirmation(
  work: TransferTask,
  { part, transfer }: TransferRow,
  { toldAtMs, partAtMs }: TransferRounds,
): Promise<void> {
  const { clock, messenger } = work.parts
  const nowMs = clock.nowMs()
  if (nowMs - partAtMs > historyRetentionMs - dayMs) {
    const errorMessage =
      'The other device did not receive the messages within two weeks. Start again when Rookery is open there.'
    throw new ClientError('refused', errorMessage)
  }
  const sinceMs = Math.abs(nowMs - toldAtMs)
  if (sinceMs < dayMs) {
    if (sinceMs >= historyConfirmTimeoutMs) work.waitFor(transferReasons['not-taken'])
    return work.changed(
      sinceMs < historyConfirmTimeoutMs ? historyConfirmTimeoutMs - sinceMs : hourMs,
    )
  }
  await messenger.transfers.change(work.key, (current) => {
    if (current?.rounds === undefined || current.part?.number !== part?.number) return undefined
    const toldTimes = current.rounds.toldTimes + 1
    const row = { ...current, rounds: { ...current.rounds, toldAtMs: nowMs, toldTimes } }
    if (current.part === undefined) return { row }
    return { row, content: { kind: 'history', step: 'part', transfer, ...current.part } }
  })
}
