/** Tests the text form of group links, and the join requests and refusals that are sent for them. */
import t from 'tap'
import {
  decodeJoinRefusal,
  decodeJoinRequest,
  encodeJoinRefusal,
  encodeJoinRequest,
  hashLinkSecret,
  provesLinkSecret,
} from '../../client/messaging/content/join-request.js'
import {
  formatGroupLink,
  type GroupLink,
  groupFingerprintOf,
  parseGroupLink,
} from '../../proto/invites/group-link.js'
import { joinRequestBytesMax, timeMsMax } from '../../proto/limits.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'

const filled = (byte: number, length: number) => new Uint8Array(length).fill(byte)
const federationId = filled(1, 32)
const secret = filled(2, 16)
const link: GroupLink = {
  secret,
  mark: groupFingerprintOf(secret, filled(3, 32)),
  names: ['alice', 'bob'],
  title: 'Größe 🎉',
}
const text = formatGroupLink(federationId, link)

t.test('finds a link within pasted text', async (t) => {
  t.equal(
    text,
    'rookery-group:gqbaeaqcaibaeaqcaibaeaqcaibesflabp7xx2yiaicwc3djmnsqgytpmjdxfq5wyopwkihqt6hitmrxm6xa',
    'a changed link is a changed protocol',
  )
  for (const pasted of [
    text,
    text.toUpperCase(),
    `https://chat.example/#/?${text}&rookery:${'ab'.repeat(32)}@a.b@c`,
    `Come!\n> ${text.slice(0, 40)}\n> ${text.slice(40)}\n> See you there`,
    `“${text}”.`,
  ]) {
    t.strictSame(parseGroupLink(federationId, pasted), link, pasted)
  }
})

t.test('rejects a damaged link, or one of another federation, with the reason', async (t) => {
  for (let end = 14; end < text.length; end++) {
    t.throws(() => parseGroupLink(federationId, text.slice(0, end)), /cut off/)
  }
  for (let at = 17; at < text.length; at++) {
    const slip = text.slice(0, at) + (text[at] === 'a' ? 'b' : 'a') + text.slice(at + 1)
    t.throws(() => parseGroupLink(federationId, slip), { code: 'malformed' }, slip)
  }
  t.throws(() => parseGroupLink(filled(9, 32), text), /another community/)
  t.throws(() => parseGroupLink(federationId, 'rookery:abc'), /must contain 'rookery-group:'/)
})

t.test('shortens the title to fit beside the longest names', async (t) => {
  const names = ['a', 'b', 'c'].map((letter) => letter.repeat(64))
  const long = formatGroupLink(federationId, { ...link, names, title: '🎉'.repeat(32) })
  const { title, ...others } = parseGroupLink(federationId, long)
  t.strictSame(others, { secret, mark: link.mark, names })
  t.match(title, /^(🎉){2,}$/u, 'whole characters')
})

t.test("requests and refusals are signed, and do not reveal the link's secret", async (t) => {
  const signer = p256Signer(p256PrivateKey(filled(7, 48)))
  const other = p256Signer(p256PrivateKey(filled(8, 48)))
  const deviceKey = signer.publicKey
  const name = 'n'.repeat(64)
  const knock = {
    id: filled(4, 16),
    link: hashLinkSecret(secret),
    name,
    deviceKey,
    sentAtMs: timeMsMax,
  }
  const bytes = encodeJoinRequest(federationId, signer, knock)
  t.ok(bytes.length <= joinRequestBytesMax)
  t.strictSame(decodeJoinRequest(federationId, portableSignatures, bytes), knock)
  t.ok(provesLinkSecret(knock, secret))
  t.notOk(provesLinkSecret(knock, filled(3, 16)))
  t.notOk(Buffer.from(bytes).includes(Buffer.from(secret)))
  const stolen = encodeJoinRequest(federationId, other, knock)
  t.throws(() => decodeJoinRequest(federationId, portableSignatures, stolen), {
    code: 'bad-signature',
  })
  t.throws(() => decodeJoinRequest(filled(9, 32), portableSignatures, bytes), {
    code: 'bad-signature',
  })

  const refusal = { knock: knock.id, reason: 'withdrawn', deviceKey } as const
  const said = encodeJoinRefusal(federationId, signer, refusal)
  t.strictSame(decodeJoinRefusal(federationId, portableSignatures, said), refusal)
  const forged = encodeJoinRefusal(federationId, other, refusal)
  t.throws(() => decodeJoinRefusal(federationId, portableSignatures, forged), {
    code: 'bad-signature',
  })
})
