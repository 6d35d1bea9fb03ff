import t from 'tap'
import { bufferEarlyFrames } from '../../client/mixnet/early-frames.js'
import { earlyBytesMax, earlyFramesMax } from '../../client/mixnet/settings.js'
import type { TransportState } from '../../client/mixnet/transport.js'
import { Inbox, utf8 } from './inbox.js'

const connected: { readonly state: TransportState } = { state: 'connected' }

t.test(
  'early frames are buffered in order until the release, and later ones pass directly',
  async (t) => {
    const inbox = new Inbox()
    const early = bufferEarlyFrames(inbox)
    for (const text of ['a', 'b']) early.events.onFrame({ bytes: utf8(text) })
    t.equal(inbox.frames.length, 0)
    early.releaseTo(connected)
    t.equal(inbox.frames.length, 0, 'in a later turn')
    await inbox.until(() => inbox.frames.length === 2, 'both frames')
    early.events.onFrame({ bytes: utf8('c') })
    t.strictSame(
      inbox.frames.map(({ bytes }) => bytes),
      ['a', 'b', 'c'].map(utf8),
    )
  },
)

t.test('the buffer is bounded, and drops the newest frames when it is full', async (t) => {
  const many = new Inbox()
  const byCount = bufferEarlyFrames(many)
  for (let i = 0; i < earlyFramesMax + 10; i++) byCount.events.onFrame({ bytes: utf8(`${i}`) })
  byCount.releaseTo(connected)
  await many.until(() => many.frames.length > 0, 'the frames')
  t.equal(many.frames.length, earlyFramesMax)
  t.strictSame(many.frames[0]?.bytes, utf8('0'))

  const large = new Inbox()
  const byBytes = bufferEarlyFrames(large)
  const quarter = new Uint8Array(earlyBytesMax / 4)
  for (let i = 0; i < 5; i++) byBytes.events.onFrame({ bytes: quarter })
  byBytes.releaseTo(connected)
  await large.until(() => large.frames.length > 0, 'the frames')
  t.equal(large.frames.length, 4)
})
