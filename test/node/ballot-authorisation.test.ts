/** Tests that only a device of a name can obtain its ballot ticket. Knowing the device's public key is not enough. */
import t from 'tap'
import { matches } from '../support/matches.js'
import { Caller, expectKind, newOwner, startTestNode, testClock } from './support/node.js'
import { openPoll, signedHead, Voter } from './support/polls.js'

t.test('a request signed by another key does not use up the ballot of a name', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const ann = { name: 'ann', device: newOwner() }
  expectKind(await caller.claim(ann.name, ann.device), 'register')
  const file = await openPoll([caller], signedHead(node, ann, clock()))

  const otherKey = newOwner()
  const device = {
    publicKey: ann.device.publicKey,
    sign: (message: Uint8Array) => otherKey.sign(message),
  }
  matches(t, await new Voter(file, { name: 'ann', device }).draw(caller), {
    kind: 'refusal',
    code: 'bad-signature',
  })
  t.equal((await new Voter(file, ann).draw(caller)).kind, 'draw-ballot', 'Ann still gets hers')
})
