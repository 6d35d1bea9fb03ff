/**
 * Fake nodes with blob stores that a test can fill, empty or make lie, and a clock whose timers fire immediately and in
 * order.
 */
import { randomBytes } from 'node:crypto'
import type { DedicatedLane } from '../../../client/core/context.js'
import { ClientError } from '../../../client/core/errors.js'
import type { Clock } from '../../../client/core/ports.js'
import type { AttachedFile } from '../../../client/messaging/content/attached-file.js'
import { countChunks, encryptChunk } from '../../../client/messaging/files/encrypted-chunks.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { RefusalCode } from '../../../proto/errors.js'
import type { FileRequestBody, FileResponseBody } from '../../../proto/requests/files.js'

export interface FakeBlobStore {
  readonly key: Uint8Array
  readonly pieces: (Uint8Array | undefined)[]
  /** All requests that the node has received. */
  readonly heard: FileRequestBody[]
  isGone: boolean
  hasBlobStore: boolean
  refusal: RefusalCode | undefined
  /** If set, returns the bytes that the node serves instead of a chunk. */
  lie: ((number: number) => Uint8Array | undefined) | undefined
  onRequest: (body: FileRequestBody) => void
}

export function createFakeBlobStore(content: Partial<FakeBlobStore> = {}): FakeBlobStore {
  const kind = { isGone: false, hasBlobStore: true, refusal: undefined, lie: undefined }
  const own = { key: new Uint8Array(randomBytes(32)), pieces: [], heard: [] }
  return { ...kind, ...own, onRequest: () => {}, ...content }
}

export function jumpingClock(): Clock {
  let nowMs = 0
  const timers: { readonly atMs: number; readonly callback: () => void }[] = []
  const fire = () => {
    timers.sort((a, b) => a.atMs - b.atMs)
    const next = timers.shift()
    if (next === undefined) return
    nowMs = Math.max(nowMs, next.atMs)
    next.callback()
  }
  return {
    nowMs: () => nowMs,
    elapsedMs: () => nowMs,
    startTimer(delayMs, callback) {
      const timer = { atMs: nowMs + delayMs, callback }
      timers.push(timer)
      setImmediate(fire)
      return () => {
        const at = timers.indexOf(timer)
        if (at !== -1) timers.splice(at, 1)
      }
    },
  }
}

/** Returns a stub client of a federation of these nodes, with only the members that file transfers use. */
export function clientOf(...shelves: readonly FakeBlobStore[]): DedicatedLane {
  const at = (address: string) => {
    const found = shelves.find(({ key }) => bytesToHex(key) === address)
    if (found === undefined || found.isGone) throw new ClientError('timeout', 'Nobody answers.')
    return found
  }
  const federation = {
    addresses: [],
    addressOf: bytesToHex,
    deadlineShareForNode: (deadline: unknown) => deadline,
    quickRequestDeadline: (deadline: unknown) => deadline,
    async withMemberNode(
      { nodeKey }: { nodeKey: Uint8Array },
      deadline: unknown,
      work: (...given: unknown[]) => unknown,
    ) {
      const address = bytesToHex(nodeKey)
      return work({ address, hasBlobStore: at(address).hasBlobStore }, deadline)
    },
    async ask(address: string, body: FileRequestBody) {
      const node = at(address)
      node.heard.push(body)
      node.onRequest(body)
      return { requestId: new Uint8Array(16), body: answerOf(node, body, address) }
    },
  }
  return { federation: federation as unknown as DedicatedLane['federation'], close: async () => {} }
}

function answerOf(node: FakeBlobStore, body: FileRequestBody, address: string): FileResponseBody {
  if (body.kind === 'shelf-state') {
    const isThere = Array.from(node.pieces, (piece) => piece !== undefined)
    const file = isThere.includes(true) ? { isThere, untilMs: 1 } : undefined
    return { kind: 'shelf-state', file }
  }
  if (body.kind === 'take-piece') {
    return {
      kind: 'take-piece',
      piece: (node.lie ?? ((number) => node.pieces[number]))(body.number),
    }
  }
  if (node.refusal !== undefined) {
    const refusal = {
      kind: 'refusal',
      code: node.refusal,
      sentence: 'No.',
      retry: node.refusal !== 'malformed',
      retryAfterMs: 1,
    } as const
    throw new ClientError('refused', 'No.', { refusal, node: address })
  }
  if (node.pieces.length === 0) node.pieces.length = body.pieces
  node.pieces[body.number] = body.piece
  return { kind: 'shelve', untilMs: 1 }
}

export function fileOf(content: Uint8Array, node: Uint8Array): AttachedFile {
  const [id, key] = [new Uint8Array(randomBytes(32)), new Uint8Array(randomBytes(32))]
  const pieces = countChunks(content.length)
  return { id, key, node, pieces, size: content.length, type: 'image/jpeg', name: '' }
}

export function encryptedChunksOf(file: AttachedFile, content: Uint8Array): Uint8Array[] {
  return Array.from({ length: file.pieces }, (_, number) => encryptChunk(file, number, content))
}
