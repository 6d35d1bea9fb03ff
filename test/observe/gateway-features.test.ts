/** The observing gateway detects planted leaks, and reports none for equal minutes. */
import { x25519 } from '@noble/curves/ed25519.js'
import { sha256 } from '@noble/hashes/sha2.js'
import t from 'tap'
import {
  compareActiveAndIdleMinutes,
  type FrameObservation,
  findUndocumentedLeaks,
  isCurvePoint,
} from '../../tools/observe/gateway-features.js'

const hashOf = (n: number) => sha256(Uint8Array.of(n))

/** Returns the features that leak when eight of sixteen minutes also contain these frames. */
function leaksOf(more: readonly FrameObservation[]): string[] {
  const minutes = Array.from({ length: 16 }, (_, minute) => {
    const sent = Array.from(
      { length: 200 + (minute >> 1) },
      (_, i) => ({ atMs: i * 250, kind: 'sent', form: '2413' }) as const,
    )
    const hasMessages = minute % 2 === 0
    const usual = [
      ...sent,
      { atMs: 0, kind: 'ack', form: '21 259' },
      { atMs: 0, kind: 'message', form: '1643 259' },
    ] as const
    return { hasMessages, sightings: [...usual, ...(hasMessages ? more : [])] }
  })
  return findUndocumentedLeaks(compareActiveAndIdleMinutes(minutes)).map(({ feature }) => feature)
}

t.test('each kind of leak is detected', async (t) => {
  t.strictSame(leaksOf([]), [])
  t.strictSame(
    leaksOf([{ atMs: 0, kind: 'ack', form: '21 259' }]),
    [],
    'the manual admits this one',
  )
  t.strictSame(leaksOf([{ atMs: 0, kind: 'ack', form: '21 258' }]), ['sizes and Sphinx versions'])
  t.ok(leaksOf([{ atMs: 0, kind: 'login', form: '' }]).includes('logins'))
  const head = x25519.getPublicKey(hashOf(1))
  t.strictSame(leaksOf([{ atMs: 0, kind: 'message', form: '1643 259', head }]), [
    'received packets that may be no replies',
  ])
  const late = Array.from(
    { length: 20 },
    (_, i) => ({ atMs: 59_000 + i, kind: 'sent', form: '2413' }) as const,
  )
  t.strictSame(leaksOf(late), ['packets sent', 'unevenness of the gaps', 'longest gap, ms'])
})

t.test('public keys pass the curve point test, and most hashes do not', async (t) => {
  const hashes = Array.from({ length: 100 }, (_, n) => hashOf(n))
  t.ok(hashes.every((hash) => isCurvePoint(x25519.getPublicKey(hash))))
  const passing = hashes.filter(isCurvePoint).length
  t.ok(passing > 10 && passing < 40, `${passing} of 100`)
})
