/**
 * Brings old messages to another device of ours. Each part waits at a home node of ours, as files do, and its key goes to that device
 * alone. The next part is told when the device has the one before: what nobody takes fills no node.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { contactFileId } from '../../../proto/requests/contact-file-id.js'
import { ClientError } from '../../core/errors.js'
import type { AttachedFile } from '../../messaging/content/attached-file.js'
import {
  countPieces,
  fileSizeMax,
  sealedPieceBytes,
  sealPiece,
} from '../../messaging/files/sealed-pieces.js'
import { upload } from '../../messaging/files/upload.js'
import type { TransferRounds, TransferRow } from '../../messaging/store/message-store.js'
import { type PackedPart, packPart } from './pack-part.js'
import { openFresh, type TransferWork, waitAfter } from './transfer-work.js'
import { troubles } from './troubles.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** Nodes keep files for two weeks. */
const keptMs = 14 * dayMs
/** Half of what a home node keeps for a name: pictures of friends need room, too. */
const bytesKeptMax = 64 * 2 ** 20
/** So long a device that is open may take for one part. */
const patienceMs = 90_000
const reachAgainMs = 30_000

interface ReadyPart extends PackedPart {
  readonly transfer: Uint8Array
  readonly number: number
  file: AttachedFile
  /** A node has all of it. */
  isThere: boolean
}

export async function sendHistory(work: TransferWork): Promise<void> {
  let ready: ReadyPart | undefined
  let hasTold = false
  for (let failures = 0; ; ) {
    const row = work.row()
    if (row?.state !== 'going' || row.rounds === undefined) return
    if (ready && !equalBytes(ready.transfer, row.transfer)) ready = undefined
    try {
      if (row.part === undefined) {
        const reached = await work.parts.messenger.transfers.reach(row.device)
        if (reached !== 'told') {
          work.waitFor(troubles[reached === 'absent' ? 'not-in-chats' : 'earlier-program'])
          await work.changed(reachAgainMs)
          continue
        }
        ready ??= await pack(work, row, row.rounds)
        if (await leave(work, ready, row.rounds)) {
          await tell(work, ready, row.rounds)
          // The other device has taken the part before, however long that took.
          work.waitFor(undefined)
          ready = undefined
          hasTold = true
        }
      } else if (hasTold && ready === undefined && !row.part.isLast) {
        // It leaves while the other device takes the one before.
        ready = await pack(work, row, row.rounds)
        await leave(work, ready, row.rounds)
      } else await untilTaken(work, row, row.rounds)
      failures = 0
    } catch (error) {
      failures += 1
      await waitAfter(work, error, failures)
    }
  }
}

async function pack(
  { parts }: TransferWork,
  { transfer, number, part }: TransferRow,
  rounds: TransferRounds,
): Promise<ReadyPart> {
  const { memory, name, random } = parts
  const next = (part?.number ?? number) + 1
  const packed = await packPart(memory, name, next, rounds)
  const size = packed.content.length
  if (size > fileSizeMax) throw new RangeError(`A part of ${size} bytes.`)
  const [token] = (await memory.get('words', name))?.words ?? []
  const file: AttachedFile = {
    id: contactFileId(random(32), name, token),
    key: random(32),
    // Known when it leaves.
    node: new Uint8Array(32),
    size,
    pieces: countPieces(size),
    type: 'application/gzip',
    name: '',
  }
  return { ...packed, transfer, number: next, file, isThere: false }
}

/** @returns false: there is no room for it yet */
async function leave(
  work: TransferWork,
  ready: ReadyPart,
  { bytes, begunAt }: TransferRounds,
): Promise<boolean> {
  if (ready.isThere) return true
  const { parts, signal } = work
  const { clock, name } = parts
  const { file, content } = ready
  const spans = 1 + Math.max(0, Math.floor((clock.nowMs() - begunAt / 1_000) / keptMs))
  if (bytes + bytesOf(file) > spans * bytesKeptMax) {
    work.waitFor(troubles['half-sent'])
    await work.changed(hourMs)
    return false
  }
  const ending = { clock, signal }
  const nodes = await parts.homesOf(name, ending)
  // The other device asks this one first, and then the others.
  ready.file = { ...file, node: nodes[0] ?? file.node }
  const client = await openFresh(work)
  try {
    await upload(client, {
      ...ending,
      name,
      nodes,
      fileId: file.id,
      pieces: file.pieces,
      piece: async (number) => sealPiece(file, number, content),
      onPieces: () => work.waitFor(undefined),
    })
  } finally {
    client.close().catch(() => {})
  }
  ready.isThere = true
  return true
}

const bytesOf = ({ pieces }: AttachedFile) => pieces * sealedPieceBytes

async function tell(
  { parts, key }: TransferWork,
  { transfer, number, file, messages, isLast, next }: ReadyPart,
  rounds: TransferRounds,
): Promise<void> {
  const nowMs = parts.clock.nowMs()
  await parts.messenger.transfers.change(key, (now) => {
    if (now?.state !== 'going' || !equalBytes(now.transfer, transfer)) return undefined
    const { allMessages } = now
    const part = { number, file, messages: now.messages + messages, allMessages, isLast }
    const bytes = rounds.bytes + bytesOf(file)
    const told = { bytes, partAtMs: nowMs, toldAtMs: nowMs, toldTimes: 1 }
    return {
      row: { ...now, part, rounds: { ...rounds, ...next, ...told } },
      content: { kind: 'history', step: 'part', transfer, ...part },
      isOnlyIfTold: true,
    }
  })
}

/** A message may be lost, and a device may stay away. */
async function untilTaken(
  work: TransferWork,
  { part, transfer }: TransferRow,
  { toldAtMs, partAtMs }: TransferRounds,
): Promise<void> {
  const { clock, messenger } = work.parts
  const nowMs = clock.nowMs()
  if (nowMs - partAtMs > keptMs - dayMs) {
    const sentence =
      'The other device did not receive the messages within two weeks. Start again when Rookery is open there.'
    throw new ClientError('refused', sentence)
  }
  const sinceMs = Math.abs(nowMs - toldAtMs)
  if (sinceMs < dayMs) {
    if (sinceMs >= patienceMs) work.waitFor(troubles['not-taken'])
    return work.changed(sinceMs < patienceMs ? patienceMs - sinceMs : hourMs)
  }
  await messenger.transfers.change(work.key, (now) => {
    if (now?.rounds === undefined || now.part?.number !== part?.number) return undefined
    const toldTimes = now.rounds.toldTimes + 1
    const row = { ...now, rounds: { ...now.rounds, toldAtMs: nowMs, toldTimes } }
    if (now.part === undefined) return { row }
    return { row, content: { kind: 'history', step: 'part', transfer, ...now.part } }
  })
}
