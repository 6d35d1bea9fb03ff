/**
 * Lists where Rookery's nymCHAT server deliberately differs from the original one, with the reasons. Everything else is
 * answered exactly as the original server answers it.
 */
import { createECDH, createPublicKey, generateKeyPairSync } from 'node:crypto'
import { sendErrors } from '../../proto/nymchat/answers.js'
import { clientFrames } from '../../proto/nymchat/frames.js'
import { pemOfPoint } from '../../proto/nymchat/public-key.js'

export interface RecordedDifference {
  /** The name of the case in test/vectors/nymchat-transcript.json. */
  readonly case: string
  /** The replies that Rookery's server sends to the sender tag of the case. */
  readonly ours: readonly string[]
  readonly why: string
}

export const recordedDifferences: readonly RecordedDifference[] = [
  {
    case: 'delivered to the thief',
    ours: [],
    why: 'a send moves no route, so a replayed one steals none: the answer waits for alice',
  },
]

export interface Difference {
  readonly what: string
  readonly frame: string
  /** The original server's behaviour: its reply, no reply, or no reply ever again. */
  readonly real: string
  /** The content of Rookery's reply, or undefined if there is none. */
  readonly ours: string | undefined
  readonly why: string
}

function point(): string {
  const pair = createECDH('prime256v1')
  return pemOfPoint(pair.generateKeys())
}

function pemOn(namedCurve: string): string {
  const { publicKey } = generateKeyPairSync('ec', { namedCurve })
  return publicKey.export({ type: 'spki', format: 'pem' }) as string
}

/**
 * Returns a PEM with a compressed point. It verifies like the uncompressed form, but is a second PEM for the same key.
 */
function compressedPem(): string {
  const pair = createECDH('prime256v1')
  pair.generateKeys()
  const head = Buffer.from('3039301306072a8648ce3d020106082a8648ce3d030107032200', 'hex')
  const der = Buffer.concat([head, pair.getPublicKey(null, 'compressed')])
  const body = der.toString('base64').replace(/(.{64})/g, '$1\n')
  const pem = `-----BEGIN PUBLIC KEY-----\n${body}\n-----END PUBLIC KEY-----\n`
  createPublicKey(pem)
  return pem
}

const challenge = 'a challenge'
const deaf = 'deaf for good'
const invalidName = 'error: invalid username format'
const badKey = 'error: signature verification failed'
const { invalidContent, missingNames } = sendErrors

const grammar = 'only names of our grammar exist here, and what is outside is refused, never folded'
const alive = 'no frame may make a server deaf: it is answered like any other that is wrong'
const silent =
  'no frame may make a server deaf: what it cannot do it does not answer, as other rubbish'
const curve =
  'a registration holds a P-256 key, and the PEM is rebuilt from it: others break whoever writes to them'

function rows(
  real: string,
  ours: string | undefined,
  why: string,
  frames: Readonly<Record<string, string>>,
): Difference[] {
  return Object.entries(frames).map(([what, frame]) => ({ what, frame, real, ours, why }))
}

const named = (usernym: unknown) =>
  JSON.stringify({ action: 'register', usernym, publicKey: point() })
const sent = (content: unknown, signature: unknown = '00') =>
  JSON.stringify({ action: 'send', content, signature })

export const differences: readonly Difference[] = [
  ...rows(challenge, invalidName, grammar, {
    'an upper-case name': named('Alice'),
    'a name of one letter': named('a'),
    'a name of 33 letters': named('a'.repeat(33)),
    'a name of 900 kB': named('a'.repeat(900_000)),
    'a name that begins with a dash': named('-ada'),
    'a name with two separators in a row': named('ada__lovelace'),
  }),
  ...rows(challenge, badKey, curve, {
    'a key that is no PEM': clientFrames.register('carol', 'key'),
    'a P-384 key': clientFrames.register('carol', pemOn('secp384r1')),
    'a secp256k1 key': clientFrames.register('carol', pemOn('secp256k1')),
    'a compressed point': clientFrames.register('carol', compressedPem()),
    'a PEM without its last newline': clientFrames.register('carol', point().trimEnd()),
  }),
  ...rows(deaf, undefined, silent, {
    null: 'null',
    'an empty list': '[]',
    'a string': '"x"',
    'a number': '5',
    update: '{"action": "update", "field": "x", "value": "y", "signature": "00"}',
    createGroup: '{"action": "createGroup", "signature": "00"}',
    sendGroup: '{"action": "sendGroup", "target": "g", "content": "x", "signature": "00"}',
    inviteGroup: '{"action": "inviteGroup", "target": "a", "groupID": "g", "signature": "00"}',
    'nesting of 100,000': '['.repeat(100_000),
    'nesting of 100,000 within a field': `{"action": "query", "username": ${'['.repeat(100_000)}`,
    'an action that is a list': '{"action": []}',
    'a frame over 1 MiB': `{"action": "query", "username": "${'x'.repeat(1_048_576)}"}`,
  }),
  ...rows(deaf, invalidName, alive, {
    'a numeric usernym': named(5),
    'a usernym that is a list': named(['ada']),
    'a usernym that is an object': named({ a: 1 }),
    'a usernym of 2^70': named(0).replace('"usernym":0', '"usernym":1180591620717411303424'),
    'a usernym with a lone surrogate': named('a\ud800'),
  }),
  ...rows(deaf, 'error: user not found', alive, {
    'login of a list': '{"action": "login", "usernym": ["alice"]}',
    'login of a lone surrogate': '{"action": "login", "usernym": "\\udfff"}',
  }),
  ...rows(deaf, 'No user found', alive, {
    'query of a list': '{"action": "query", "username": ["alice"]}',
    'query of an object': '{"action": "query", "username": {"a": 1}}',
    'query of 2^70': '{"action": "query", "username": 1180591620717411303424}',
    'query of a lone surrogate': '{"action": "query", "username": "\\ud800"}',
  }),
  ...rows(deaf, invalidContent, alive, {
    'content that is an object': sent({ sender: 'alice', recipient: 'bob', body: 'x' }),
    'content that is a number': sent(5),
    'content nested 100,000 deep': sent('['.repeat(100_000)),
  }),
  ...rows(deaf, missingNames, alive, {
    'content that is a list': sent('[]'),
    'content that is a number in a text': sent('5'),
    'content that is null in a text': sent('null'),
  }),
  ...rows(deaf, sendErrors.unknownSender, alive, {
    'a sender that is a list': sent('{"sender": ["alice"], "recipient": "bob"}'),
    'a sender that is an object': sent('{"sender": {"a": 1}, "recipient": "bob"}'),
    'a sender with a lone surrogate': sent('{"sender": "\\ud800", "recipient": "bob"}'),
  }),
]

/**
 * Further differences, which no single frame shows. They are tested in server.test.ts and server-messages.test.ts.
 * - The nonce of a registration commits to the registration's bytes; that of a login is random. Both are 32 lower-case
 *   hex digits.
 * - A registration that is not decided in time gets `error: database failure`, as does one that has lost its name. The
 *   pending entry is kept, and repeating the same response asks for the outcome again.
 * - A repeated `send`, from any sender tag, is answered with `success` and delivered once.
 * - A message for an offline recipient is stored and delivered after the next login; the original server loses it. It
 *   stays stored until the recipient sends another frame from the tag that it was pushed to. So a client that stays
 *   silent and returns under another tag may get it twice.
 * - There are separate error texts for a full mailbox, for a message too large to store for an offline recipient, and
 *   for a mailbox that refuses a message.
 * - A name that lists devices (which only native clients do) cannot log in, because its owner key has no mailbox.
 * - If 64 frames of one sender are waiting, further ones are dropped.
 * - JSON nested deeper than 64 levels or with more than 10,000 values is rejected, as are NaN, Infinity and hex with
 *   spaces. Python accepts all of these.
 */
