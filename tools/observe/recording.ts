/** Records everything that a curious node could log: every frame from the mixnet and every message from other nodes. */
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs'
import type { NodeOptions } from '../../node/start-node.js'
import { bytesToHex } from '../../proto/basics/bytes.js'

export type RecordingEntry =
  /** The node has started, possibly after being killed. */
  | { readonly kind: 'start'; readonly atMs: number }
  | { readonly kind: 'frame'; readonly atMs: number; readonly tag?: string; readonly hex: string }
  /** A message from another node, in `said`. Its byte fields are hexadecimal if the entry was read from a file. */
  | { readonly kind: 'peer'; readonly atMs: number; readonly from: string; readonly said: unknown }

/** Returns a function that appends an entry to `file`. It writes synchronously, because the node may be killed. */
export function createRecordingWriter(file: string): (entry: RecordingEntry) => void {
  const descriptor = openSync(file, 'a', 0o600)
  process.once('exit', () => closeSync(descriptor))
  return (entry) => writeSync(descriptor, `${JSON.stringify(entry, hexOfBytes)}\n`)
}

/** Wraps a node's options so that the node passes everything that it receives to `write`. */
export function withRecording(
  options: NodeOptions,
  write: (entry: RecordingEntry) => void,
): NodeOptions {
  write({ kind: 'start', atMs: Date.now() })
  const peer = (from: string, said: unknown) =>
    write({ kind: 'peer', atMs: Date.now(), from, said })
  const { openCarrier, overlay } = options
  return {
    ...options,
    openCarrier: (events, ...more) =>
      openCarrier(
        {
          ...events,
          onFrame(frame) {
            const { senderTag: tag, bytes } = frame
            write({ kind: 'frame', atMs: Date.now(), ...(tag && { tag }), hex: bytesToHex(bytes) })
            events.onFrame(frame)
          },
        },
        ...more,
      ),
    overlay: overlay && {
      ...overlay,
      open: ({ receive, relay, ...opened }) =>
        overlay.open({
          ...opened,
          receive(from, message) {
            peer(from, message)
            return receive(from, message)
          },
          relay: relay && {
            ...relay,
            take(from, message) {
              peer(from, { kind: 'relayed', ...message })
              return relay.take(from, message)
            },
          },
        }),
    },
  }
}

function hexOfBytes(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? bytesToHex(value) : value
}

export function readRecording(file: string): RecordingEntry[] {
  const lines = readFileSync(file, 'utf8').split('\n')
  // A kill may have truncated the last line.
  return lines.flatMap((line) => (line.endsWith('}') ? [JSON.parse(line) as RecordingEntry] : []))
}
