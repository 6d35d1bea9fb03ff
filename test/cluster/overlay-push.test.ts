/** Tests push requests between overlays, with real libp2p on loopback. */
import t from 'tap'
import type { KnownNode, OverlayOptions } from '../../cluster/overlay/open-overlay.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { labelBytes } from '../support/federation.js'
import { until } from '../support/until.js'
import { type CleanUp, knownAs, openNode } from './overlay-rig.js'
import { federation } from './peer-samples.js'

async function openPair(t: CleanUp, label: string, ofSecond: Partial<OverlayOptions>) {
  const known: KnownNode[] = []
  const a = await openNode(t, federation.federationId, `${label} 0`, { known: () => known })
  const b = await openNode(t, federation.federationId, `${label} 1`, {
    known: () => known,
    ...ofSecond,
  })
  known.push(knownAs(a), knownAs(b))
  for (const { overlay } of [a, b]) overlay.onKnownNodesChanged()
  await until(() => a.overlay.peers().includes(b.id) && b.overlay.peers().includes(a.id))
  return { a, b }
}

t.test('push tokens reach the push relay together with the id of their sender', async (t) => {
  const rung: string[] = []
  const ring = (from: string, number: Uint8Array) => void rung.push(`${from} ${bytesToHex(number)}`)
  const { a, b } = await openPair(t, 'rings', { ring })
  const numbers = Array.from({ length: 10 }, (_, i) => labelBytes(`number ${i}`))
  const taken = await Promise.all(numbers.map((number) => a.overlay.requestPush(b.id, number)))
  t.ok(taken.every((one) => one))
  await until(() => rung.length === numbers.length)
  t.strictSame(
    rung,
    numbers.map((number) => `${a.id} ${bytesToHex(number)}`),
  )
  t.equal(b.overlay.stats().peers[0]?.faults, 0)
  await b.overlay.close()
  await until(() => a.overlay.peers().length === 0)
  t.equal(await a.overlay.requestPush(b.id, labelBytes('late')), false, 'it is away')
})

t.test('a push request to a node without push support fails without a penalty', async (t) => {
  const { a, b } = await openPair(t, 'rings in vain', {})
  t.equal(await a.overlay.requestPush(b.id, labelBytes('number')), false)
  t.equal(b.overlay.stats().peers[0]?.faults, 0)
  t.ok(a.overlay.peers().includes(b.id), 'they stay connected')
})
