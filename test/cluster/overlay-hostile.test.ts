/**
 * Tests attacks that a peer could mount through a node: silencing members, getting them banned, or keeping the node
 * dialling.
 */
import { mock } from 'node:test'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { Dialer } from '../../cluster/overlay/dialer.js'
import { createFrameReader, withLengthPrefix } from '../../cluster/overlay/framing.js'
import { topicName } from '../../cluster/overlay/gossip.js'
import { peerIdOf } from '../../cluster/overlay/identity.js'
import { createInboundFrames } from '../../cluster/overlay/inbound-frames.js'
import { createPeerScores } from '../../cluster/overlay/peer-scores.js'
import {
  createTokenBucket,
  messageCostBytes,
  strangerRate,
} from '../../cluster/overlay/stranger-rate-limits.js'
import { createCloseContentJoiner } from '../../cluster/wire/close-content-parts.js'
import { encodePeerFrame } from '../../cluster/wire/peer-frame.js'
import { encodePeerMessage } from '../../cluster/wire/peer-message.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { until } from '../support/until.js'
import { idOf, knownAs, openNode } from './overlay-rig.js'
import { openStranger } from './overlay-stranger.js'
import { federation, messages } from './peer-samples.js'

const { federationId } = federation
const votes = encodePeerMessage(messages.votes as PeerMessage)

t.test("an ignored stranger cannot suppress a member's frame by delivering it first", async (t) => {
  const brought: string[] = []
  const member = await openNode(t, federationId, 'bringer that counts')
  const victim = await openNode(t, federationId, 'hears the wrong one first', {
    isMember: (id) => id === member.id,
    receive(from) {
      brought.push(from)
      return from === member.id ? undefined : 'ignore'
    },
    known: () => [knownAs(member)],
  })
  await until(() => victim.overlay.peers().includes(member.id))
  const stranger = await openStranger(t, federationId, 'quicker')
  await stranger.meet(victim)
  await stranger.dial(member)
  const { gossip } = stranger.libp2p.services
  await until(() => gossip.getSubscribers(topicName(federationId, 'votes')).length === 2)
  // The stranger publishes the identical frame, as if it had received it from the member before the victim did.
  const frame = encodePeerFrame({ federationId, number: 1, messages: [votes] })
  await stranger.publish('votes', frame)
  await until(() => brought.includes(stranger.id))
  await t.resolves(
    until(() => brought.includes(member.id)),
    'heard from whoever counts',
  )
})

type Judgement = undefined | 'ignore' | 'reject'

/** Creates an inbound frame handler whose verdicts come from `judge`, and a peer that has sent nothing yet. */
function earOf(isMemberOrDialTarget: boolean, judge: () => Judgement) {
  const conduct = createPeerScores(
    () => 0,
    () => 1_000,
  )
  const ear = createInboundFrames({
    federationId,
    scores: conduct,
    now: () => 0,
    isMember: () => isMemberOrDialTarget,
    isMemberOrDialTarget: () => isMemberOrDialTarget,
    receive: judge,
    cutOff: () => undefined,
    log: { debug: () => undefined, info: () => undefined, warn: () => undefined },
  })
  const peer = {
    node: 'node',
    peerId: peerIdOf(idOf('node')),
    connections: [],
    usableSinceMs: 0,
    isAwaited: false,
    received: { frames: 0, messages: 0, bytes: 0 },
    allowance: createTokenBucket(() => 0, strangerRate),
    joiner: createCloseContentJoiner(),
  }
  return { ear, peer }
}

t.test('does not forward a frame if any of its messages was ignored', async (t) => {
  const verdicts: Judgement[] = []
  const { ear, peer } = earOf(true, () => verdicts.shift())
  const frame = encodePeerFrame({ federationId, number: 1, messages: [votes, votes] })
  const table = [
    [[undefined, undefined], 'accept'],
    [['ignore', undefined], 'ignore'],
    [['ignore', 'ignore'], 'ignore'],
    [['ignore', 'reject'], 'reject'],
    [[undefined, 'reject'], 'reject'],
  ] as const
  for (const [given, verdict] of table) {
    verdicts.push(...given)
    t.equal(ear.handlePeerFrame('votes', peer, frame), verdict)
  }
})

t.test(
  'small requests cost a stranger more than their size, and cost a member nothing',
  async (t) => {
    const question = encodePeerMessage({ kind: 'want-certificate', slot: new Uint8Array(32) })
    const frame = encodePeerFrame({ federationId, number: 0, messages: [question, question] })
    for (const isMemberOrDialTarget of [false, true]) {
      const { ear, peer } = earOf(isMemberOrDialTarget, () => undefined)
      let received = 0
      while (received < 100_000 && ear.rateLimitPauseMs(peer) === 0) {
        ear.handlePeerFrame(undefined, peer, frame)
        received += 2
      }
      if (isMemberOrDialTarget) t.equal(received, 100_000)
      else
        t.ok(received < strangerRate.burstBytes / messageCostBytes, `${received} questions at once`)
    }
  },
)

t.test('backs off from dialling a node that accepts every connection and closes it', async (t) => {
  mock.timers.enable({ apis: ['setTimeout'] })
  t.teardown(() => mock.timers.reset())
  const node = idOf('closes the door')
  for (const wasOfUse of [false, true]) {
    let dials = 0
    const dialer: Dialer = new Dialer({
      self: idOf('keeps trying'),
      isDialled: true,
      known: () => [{ nodeKey: hexToBytes(node), multiaddrs: ['/ip4/127.0.0.1/tcp/1'] }],
      isConnected: () => false,
      isBlockedOrBanned: () => false,
      async dial() {
        dials += 1
        dialer.redialAfterLostConnection(node, { wasOfUse })
      },
      random: () => 0.5,
      log: { debug: () => undefined, info: () => undefined, warn: () => undefined },
    })
    dialer.refreshTargets()
    for (let ms = 0; ms < 120_000; ms += 100) {
      mock.timers.tick(100)
      await new Promise((resolve) => setImmediate(resolve))
    }
    dialer.close()
    if (wasOfUse) t.ok(dials > 50, `after use at once: ${dials}`)
    else t.ok(dials >= 5 && dials <= 12, `${dials} times in two minutes`)
  }
})

t.test('a frame that arrives byte by byte is buffered without overhead per chunk', async (t) => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const memory = () => {
    collect()
    const { heapUsed, external } = process.memoryUsage()
    return heapUsed + external
  }
  const length = 400_000
  const whole = withLengthPrefix(new Uint8Array(length).fill(7))
  const cut = createFrameReader(length)
  const before = memory()
  for (let at = 0; at < whole.length - 1; at++) cut(whole.slice(at, at + 1))
  t.ok(memory() - before < 10 * length, 'and not as objects')
  const [frame, ...more] = cut(whole.slice(-1))
  t.equal(frame?.length, length)
  t.ok(frame?.every((byte) => byte === 7))
  t.strictSame(more, [])
})
