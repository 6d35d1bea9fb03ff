/** Tests that the bytes which reach a real home node do not contain what users write. */
import t from 'tap'
import { startMemoryFederation } from '../support/memory-federation.js'
import { nextMessage } from './next-message.js'

t.test('no request to a home node contains a text or a title', async (t) => {
  const federation = await startMemoryFederation(t)
  const frames: Uint8Array[] = []
  const { openCarrier: open } = federation.ways
  const openCarrier: typeof open = async (events) => {
    const carrier = await open(events)
    const send = carrier.send.bind(carrier)
    return Object.assign(carrier, {
      send(address: string, bytes: Uint8Array, replySurbs: number) {
        frames.push(bytes.slice())
        return send(address, bytes, replySurbs)
      },
    })
  }
  Object.assign(federation.ways, { openCarrier, openSeparateCarrier: openCarrier })
  const [alice, robert] = [await federation.register('alice'), await federation.register('robert')]
  await alice.send('robert', 'confidential text')
  t.equal((await nextMessage(robert)).text, 'confidential text')
  const { key } = await alice.groups.create('confidential title', ['robert'])
  await alice.groups.send(key, 'confidential news')
  t.equal((await nextMessage(robert)).text, 'confidential news')
  const seen = Buffer.concat(frames)
  t.ok(seen.includes('robert'), 'the recording has the recipient')
  t.notOk(seen.includes('confidential'))
})
