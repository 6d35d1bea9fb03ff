/** Tests invalid input, registration and routes of the nymCHAT server, beyond the recorded conversation. */
import t from 'tap'
import { RefusedError } from '../../proto/errors.js'
import { searchProofOfWorkCounter } from '../../proto/names/proof-of-work.js'
import { nymchatNonceOfRegistration } from '../../proto/names/registration.js'
import { clientFrames, parseNonce } from '../../proto/nymchat/frames.js'
import { serialiseSendContent } from '../../proto/nymchat/message.js'
import { keyOfPem, pemOfKey } from '../../proto/nymchat/public-key.js'
import { signatureOfHex, signTextAsDerHex } from '../../proto/nymchat/signature.js'
import {
  NymchatClient,
  newNymchatSigner,
  newNymchatTag,
  parseRepliesSentToTag,
} from '../../tools/fuzz/nymchat-client.js'
import { testClock } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { differences } from './differences.js'
import { minuteMs, open } from './server-world.js'

t.test('invalid input gets the documented reply or none, and affects no other user', async (t) => {
  const { world, registered } = await open(t)
  const [alice, bob] = [await registered('alice'), await registered('bob')]
  for (const { what, frame, ours, why } of differences) {
    const tag = newNymchatTag()
    const said = await world.handleFrame(frame, tag)
    t.strictSame(
      said.map(({ senderTag }) => senderTag),
      ours === undefined ? [] : [tag],
      `${what}: nobody else is told anything`,
    )
    t.equal(parseRepliesSentToTag(said, tag)[0]?.content, ours, `${what}: ${why}`)
    const heard = await alice.send('bob', what)
    t.strictSame(
      heard.map(({ senderTag }) => senderTag),
      [bob.tag, alice.tag],
      `${what}: others go on`,
    )
  }
  t.ok(differences.length > 30)
  t.equal(
    await alice.ask(clientFrames.query('bob')),
    `{"username": "bob", "publicKey": ${JSON.stringify(pemOfKey(bob.signer.publicKey))}}`,
  )
  t.strictSame(world.faults, [])
})

t.test('handles each field of each action being missing or of any type', async (t) => {
  const { world, registered } = await open(t)
  const alice = await registered('alice')
  await registered('bob')
  const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'x' })
  const good: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    register: { usernym: 'carol', publicKey: pemOfKey(newNymchatSigner().publicKey) },
    registrationResponse: { username: 'carol', signature: '00' },
    login: { usernym: 'alice' },
    loginResponse: { username: 'alice', signature: '00' },
    query: { username: 'alice' },
    send: { content, signature: signTextAsDerHex(alice.signer, content) },
  }
  const values = [
    ...['null', '""', '0', '5', '1e400', '1180591620717411303424', 'true', 'false', '[]', '{}'],
    ...[
      '["alice"]',
      '{"alice": "alice"}',
      '"\\ud800"',
      '"\\u0000"',
      '"__proto__"',
      '"hasOwnProperty"',
    ],
    `"${'x'.repeat(900_000)}"`,
  ]
  for (const [action, fields] of Object.entries(good)) {
    for (const field of Object.keys(fields)) {
      for (const value of [undefined, ...values]) {
        const others = Object.entries({ action, ...fields })
          .filter(([name]) => name !== field)
          .map(([name, one]) => `${JSON.stringify(name)}: ${JSON.stringify(one)}`)
        const own = value === undefined ? [] : [`${JSON.stringify(field)}: ${value}`]
        const tag = newNymchatTag()
        const replies = parseRepliesSentToTag(
          await world.handleFrame(`{${[...others, ...own].join(',')}}`, tag),
          tag,
        )
        const what = `${action} with ${field} ${value?.slice(0, 30) ?? 'missing'}`
        t.equal(replies.length, 1, what)
        // The username in a challenge response is ignored, as the original server does.
        if (field !== 'username' || action === 'query') {
          t.match(replies[0]?.content, /^error: |^No user found$/, what)
        }
      }
    }
  }
  t.strictSame((await alice.login())[0], 'success')
  t.strictSame(world.faults, [])
})

t.test('drops frames that are not text, have no sender tag or are too long', async (t) => {
  const { world } = await open(t)
  const frames = [Uint8Array.of(), Uint8Array.of(0xff), Buffer.from('\ufeff{}'), Buffer.from('{}')]
  for (const frame of frames) t.strictSame(await world.handleFrame(frame, 'tag'), [])
  t.strictSame(await world.handleFrame('{"action": "hasOwnProperty"}', 'tag'), [])
  await world.server.handle(Buffer.from(clientFrames.query('ada')), undefined)
  t.strictSame(await world.handleFrame(new Uint8Array(1_048_577), 'tag'), [])
  t.strictSame(world.said(), [])
  matches(t, world.server.counts, { dropped: { anonymous: 1, oversized: 1, unreadable: 5 } })
})

t.test('a registration contains what its owner signed, and is visible to all users', async (t) => {
  const { world } = await open(t, { admissionBits: 12 })
  const carol = new NymchatClient(world, 'carol')
  const pem = pemOfKey(carol.signer.publicKey)
  const nonce = parseNonce(await carol.ask(clientFrames.register('carol', pem)))
  const signature = signTextAsDerHex(carol.signer, nonce)
  t.equal(await carol.ask(clientFrames.registrationResponse('other', signature)), 'success')
  const registration = world.newest('carol')?.certificate.registration
  if (registration === undefined) throw new Error('not certified')
  t.equal(
    nymchatNonceOfRegistration(registration.bytes),
    nonce,
    'the nonce commits to the registration',
  )
  t.strictSame(registration.signature, signatureOfHex(signature))
  t.strictSame(registration.homeNodes, [world.federation.nodeKey.publicKey])
  t.strictSame(registration.devices, [])
  t.strictSame(registration.ownerKey, keyOfPem(pem))
  t.equal(await carol.ask(clientFrames.register('carol', pem)), 'error: username already in use')
  t.strictSame(world.faults, [])
})

t.test(
  'repeating the response retrieves a registration that was not decided in time',
  async (t) => {
    const timeouts: (() => void)[] = []
    const held: (() => void)[] = []
    let isHeld = true
    const { world } = await open(t, {
      timers: {
        now: Date.now,
        after: (_ms, run) => {
          timeouts.push(run)
          return () => undefined
        },
      },
      driver: (real) => ({
        submit: (claim, answer) => {
          if (isHeld) held.push(() => real.submit(claim, answer))
          else real.submit(claim, answer)
        },
      }),
    })
    const carol = new NymchatClient(world, 'carol')
    const nonce = parseNonce(
      await carol.ask(clientFrames.register('carol', pemOfKey(carol.signer.publicKey))),
    )
    const response = clientFrames.registrationResponse(
      'carol',
      signTextAsDerHex(carol.signer, nonce),
    )
    const first = carol.ask(response)
    while (timeouts.length < 1) await new Promise(setImmediate)
    timeouts[0]?.()
    t.equal(await first, 'error: database failure')
    const second = carol.ask(response)
    while (timeouts.length < 2) await new Promise(setImmediate)
    t.equal(held.length, 1, 'it is submitted once')
    isHeld = false
    held[0]?.()
    t.equal(await second, 'success')
    t.equal(await carol.ask(response), 'error: no pending registration for sender')
  },
)

t.test('refuses a registration while proof of work is busy, and allows a retry', async (t) => {
  let isBusy = true
  const { world } = await open(t, {
    admissionBits: 4,
    work: {
      async find(worked, bits) {
        if (isBusy) throw new RefusedError('busy', 'Not now.')
        const search = searchProofOfWorkCounter(worked, bits)
        for (;;) {
          const { done, value } = search.next()
          if (done) return value
        }
      },
    },
  })
  const carol = new NymchatClient(world, 'carol')
  const nonce = parseNonce(
    await carol.ask(clientFrames.register('carol', pemOfKey(carol.signer.publicKey))),
  )
  const response = clientFrames.registrationResponse('carol', signTextAsDerHex(carol.signer, nonce))
  t.equal(await carol.ask(response), 'error: too many registrations at once, try again later')
  isBusy = false
  t.equal(await carol.ask(response), 'success')
})

t.test("challenges expire, and only a sender's newest one is valid", async (t) => {
  const clock = testClock()
  const { world, registered } = await open(t, { clock })
  const alice = await registered('alice')
  const nonce = parseNonce(await alice.ask(clientFrames.login('alice')))
  const late = clientFrames.loginResponse('alice', signTextAsDerHex(alice.signer, nonce))
  clock.advance(11 * minuteMs)
  t.equal(await alice.ask(late), 'error: no pending login for sender')
  const older = parseNonce(await alice.ask(clientFrames.login('alice')))
  await alice.ask(clientFrames.login('alice'))
  const response = clientFrames.loginResponse('alice', signTextAsDerHex(alice.signer, older))
  t.equal(await alice.ask(response), 'error: invalid signature')
  t.equal(await alice.ask(response), 'error: no pending login for sender', 'good for one answer')
  const stranger = new NymchatClient(world, 'alice')
  t.strictSame(await stranger.login(), ['error: invalid signature'])
})
