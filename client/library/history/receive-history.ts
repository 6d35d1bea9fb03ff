/**
 * The receiving side of a history transfer: downloads, stores and confirms the parts that another device of the same
 * name announces.
 */
import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { AttachedFile } from '../../messaging/content/attached-file.js'
import { ChunkFetcher } from '../../messaging/files/chunk-fetcher.js'
import { countChunks, fileSizeMax } from '../../messaging/files/encrypted-chunks.js'
import { downloadWindow } from '../../messaging/files/limits.js'
import { runInOrder } from '../../messaging/files/run-in-order.js'
import { historyDownloadTimeoutMs, historyNextPartTimeoutMs } from '../limits.js'
import { decompressAndDecodePart } from './part-format.js'
import { transferReasons } from './transfer-reasons.js'
import { openAnonymousClient, type TransferTask, waitBeforeRetry } from './transfer-task.js'

const hourMs = 3_600_000

export async function receiveHistory(work: TransferTask): Promise<void> {
  const { transfers } = work.parts.messenger
  let sinceMs = work.parts.clock.elapsedMs()
  for (let failures = 0; ;) {
    const row = work.row()
    if (row?.state !== 'going') return
    const { part, transfer } = row
    if (part === undefined) {
      const waitedMs = work.parts.clock.elapsedMs() - sinceMs
      if (waitedMs >= historyNextPartTimeoutMs) work.waitFor(transferReasons['nothing-sent'])
      await work.changed(
        waitedMs < historyNextPartTimeoutMs ? historyNextPartTimeoutMs - waitedMs : hourMs,
      )
      continue
    }
    const { number, messages, isLast } = part
    try {
      const content = await decompressAndDecodePart(await downloadPart(work, part.file))
      await transfers.add({ ...content, isLast })
      await transfers.change(work.key, (current) => {
        // The other device may have restarted the transfer in the meantime.
        if (current?.part?.number !== number || !equalBytes(current.transfer, transfer))
          return undefined
        const { part: _, ...others } = current
        return {
          row: { ...others, number, messages, state: isLast ? 'done' : current.state },
          content: { kind: 'history', step: 'taken', transfer, number },
        }
      })
      work.waitFor(undefined)
      failures = 0
      sinceMs = work.parts.clock.elapsedMs()
    } catch (error) {
      failures += 1
      await waitBeforeRetry(work, error, failures)
    }
  }
}

async function downloadPart(work: TransferTask, file: AttachedFile): Promise<Uint8Array> {
  const { parts: deps, signal } = work
  const { clock, name, homesOf } = deps
  if (file.size > fileSizeMax || file.pieces !== countChunks(file.size)) {
    throw new ClientError('refused', { code: 'other-device-newer' })
  }
  const downloader = new ChunkFetcher({
    clock,
    signal,
    file,
    patienceMs: historyDownloadTimeoutMs,
    open: () => openAnonymousClient(work),
    others: () => homesOf(name, { clock, signal }),
    onWaiting() {},
  })
  const pieces: Uint8Array[] = []
  try {
    for await (const { content } of runInOrder(file.pieces, downloadWindow, (one) =>
      downloader.fetchAndDecryptChunk(one),
    )) {
      work.waitFor(undefined)
      pieces.push(content)
    }
  } finally {
    downloader.close()
  }
  return concatBytes(...pieces)
}
