/**
 * The receiving side of a history transfer: downloads, stores and confirms the parts that another device of the same
 * name announces.
 */
import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { AttachedFile } from '../../messaging/content/attached-file.js'
import { inOrder } from '../../messaging/files/in-order.js'
import { downloadWindow } from '../../messaging/files/limits.js'
import { PieceTaker } from '../../messaging/files/piece-taker.js'
import { countPieces, fileSizeMax } from '../../messaging/files/sealed-pieces.js'
import { decodePart } from './part-content.js'
import { openFresh, type TransferWork, waitAfter } from './transfer-work.js'
import { troubles } from './troubles.js'

const takingMs = 120_000
/** How long an online sender may take to announce the next part before the transfer is shown as waiting. */
const patienceMs = 90_000
const hourMs = 3_600_000

export async function takeHistory(work: TransferWork): Promise<void> {
  const { transfers } = work.parts.messenger
  let sinceMs = work.parts.clock.elapsedMs()
  for (let failures = 0; ; ) {
    const row = work.row()
    if (row?.state !== 'going') return
    const { part, transfer } = row
    if (part === undefined) {
      const waitedMs = work.parts.clock.elapsedMs() - sinceMs
      if (waitedMs >= patienceMs) work.waitFor(troubles['nothing-sent'])
      await work.changed(waitedMs < patienceMs ? patienceMs - waitedMs : hourMs)
      continue
    }
    const { number, messages, isLast } = part
    try {
      const content = await decodePart(await fetchFile(work, part.file))
      await transfers.add({ ...content, isLast })
      await transfers.change(work.key, (now) => {
        // The other device may have restarted the transfer in the meantime.
        if (now?.part?.number !== number || !equalBytes(now.transfer, transfer)) return undefined
        const { part: _, ...others } = now
        return {
          row: { ...others, number, messages, state: isLast ? 'done' : now.state },
          content: { kind: 'history', step: 'taken', transfer, number },
        }
      })
      work.waitFor(undefined)
      failures = 0
      sinceMs = work.parts.clock.elapsedMs()
    } catch (error) {
      failures += 1
      await waitAfter(work, error, failures)
    }
  }
}

async function fetchFile(work: TransferWork, file: AttachedFile): Promise<Uint8Array> {
  const { parts, signal } = work
  const { clock, name, homesOf } = parts
  if (file.size > fileSizeMax || file.pieces !== countPieces(file.size)) {
    throw new ClientError('refused', { code: 'other-device-newer' })
  }
  const taker = new PieceTaker({
    clock,
    signal,
    file,
    patienceMs: takingMs,
    open: () => openFresh(work),
    others: () => homesOf(name, { clock, signal }),
    onWaiting() {},
  })
  const pieces: Uint8Array[] = []
  try {
    for await (const { content } of inOrder(file.pieces, downloadWindow, (one) =>
      taker.take(one),
    )) {
      work.waitFor(undefined)
      pieces.push(content)
    }
  } finally {
    taker.close()
  }
  return concatBytes(...pieces)
}
