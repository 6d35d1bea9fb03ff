/** Removes work that slows the simulation down and tests nothing about messages. */
import { p256 } from '@noble/curves/nist.js'
import { IDBCursor, IDBKeyRange } from 'fake-indexeddb'
import { hpkeCipherSuite } from '../../client/core/hpke-suite.js'
import { PageScrubber } from '../../client/platform/sqlite/page-scrubber.js'
import { portableCipher } from '../../client/store/portable-sealing.js'
import { speedUpClientCrypto } from './fast-crypto.js'
import { cacheSignatureChecks } from './known-signatures.js'

/**
 * The shortest period of `setInterval`. Each node checks its presence twice a second and signs a new one every five
 * seconds, while its peers need one only every minute. Messengers do not use `setInterval`.
 */
const intervalMsMin = 20_000

/** Call this after `installSimulatedTime`, and before any node starts. */
export function installSpeedUps(): void {
  cacheSignatureChecks()
  narrowDescendingCursors()
  // No check of the year reads the unused bytes of a database.
  Object.defineProperty(PageScrubber.prototype, 'hasWork', { value: false })
  speedUpClientCrypto({ p256, hpkeCipherSuite, portableCipher })
  const { setInterval: repeat } = globalThis
  Object.assign(globalThis, {
    setInterval: (run: () => void, ms: number): unknown => repeat(run, Math.max(ms, intervalMsMin)),
  })
}

interface FakeCursor {
  readonly direction: string
  readonly _position: unknown
  _range: { readonly lower: unknown; readonly lowerOpen: boolean } | undefined
  _iterate(...keys: unknown[]): unknown
}

/** A cursor of fake-indexeddb searches its whole range for each step, so reading a page would take quadratic time. */
function narrowDescendingCursors(): void {
  const prototype = IDBCursor.prototype as unknown as FakeCursor
  const { _iterate: iterate } = prototype
  prototype._iterate = function (...keys) {
    const { direction, _position: position, _range: range } = this
    if (direction === 'prev' && position !== undefined && range?.lower !== undefined)
      this._range = IDBKeyRange.bound(range.lower, position, range.lowerOpen)
    return iterate.apply(this, keys)
  }
}
