/** Makes test/vectors/records.json. Each case states its verdict by hand, and `records.test.ts` checks it. */
import { base64, bech32 } from '@scure/base'
import {
  asciiBytes,
  bytesToHex,
  concatBytes,
  uint32BigEndianBytes,
} from '../../proto/basics/bytes.js'
import { encode } from '../../proto/codec.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { createNameSignature } from '../../proto/records/name-signature.js'
import { encodeRequest, encodeResponse } from '../../proto/requests/requests.js'
import { domainSeparatedBytes } from '../../proto/signatures/domains.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import * as wire from '../../proto/wire.js'
import { labelBytes } from '../support/federation.js'

const sshFields = [asciiBytes('ssh-ed25519'), labelBytes('ssh key')]
const sshBlob = concatBytes(...sshFields.flatMap((one) => [uint32BigEndianBytes(one.length), one]))

export const sampleValues = {
  nym: formatMixnetAddress([labelBytes('identity'), labelBytes('sphinx'), labelBytes('gateway')]),
  ssh: `ssh-ed25519 ${base64.encode(sshBlob)}`,
  age: bech32.encode('age', bech32.toWords(labelBytes('age key'))),
  url: 'https://shop.example/',
  text: 'Geöffnet bis 18 Uhr',
  later: 'a type of a later version',
}

const federationId = labelBytes('federation')
const [owner, device, stranger] = ['owner', 'device', 'stranger'].map((one) =>
  p256Signer(labelBytes(one)),
)
const issuedAtMs = Date.UTC(2027, 0, 1)
const hourMs = 3_600_000

/** Signs any content, also an invalid one. */
function signed(
  changes = {},
  { signer = device, federation = federationId, domain = 'records' } = {},
) {
  const content = {
    name: 'shop',
    ownerKey: owner.publicKey,
    sequence: 2,
    number: 7,
    issuedAtMs,
    expiresAtMs: issuedAtMs + hourMs,
    records: Object.entries(sampleValues).map(([type, value]) => ({ type, value })),
    device: signer.publicKey,
    ...changes,
  }
  const signature = signer.sign(
    domainSeparatedBytes(domain, federation, encode(wire.RecordSet, content)),
  )
  return encode(wire.RecordSet, { ...content, signature })
}

const withRecord = (type: string, value: string) => signed({ records: [{ type, value }] })
const ofSize = (bytes: number) =>
  withRecord('text', 'x'.repeat(bytes + 200 - withRecord('text', 'x'.repeat(200)).length))

export function makeRecordVectors() {
  const sets = {
    valid: {
      'all types': signed(),
      'no records': signed({ records: [] }),
      'an earlier registration': signed({ sequence: 0 }),
      '90 days': signed({ expiresAtMs: issuedAtMs + 90 * 24 * hourMs }),
      '4,096 bytes': ofSize(4_096),
    },
    oversized: { '4,097 bytes': ofSize(4_097) },
    unauthorised: {
      'an unlisted device': signed({}, { signer: stranger }),
      'the owner key, which is no listed device': signed({}, { signer: owner }),
      'another owner key': signed({ ownerKey: stranger.publicKey }),
      'a later registration': signed({ sequence: 3 }),
    },
    'bad-signature': {
      'another name': signed({ name: 'shoe' }),
      'another federation': signed({}, { federation: labelBytes('other') }),
      'another domain': signed({}, { domain: 'name-signature' }),
      'another signer than the stated one': signed(
        { device: device.publicKey },
        { signer: stranger },
      ),
    },
    malformed: {
      'number 0': signed({ number: 0 }),
      'less than an hour': signed({ expiresAtMs: issuedAtMs + hourMs - 1 }),
      'more than 90 days': signed({ expiresAtMs: issuedAtMs + 90 * 24 * hourMs + 1 }),
      'a capital in the type': withRecord('Text', 'a'),
      'an empty value': withRecord('text', ''),
      'an escape sequence': withRecord('later', '\u001b[2J'),
      'a change of direction': withRecord('text', 'a\u202eb'),
      'an address without a gateway': withRecord('nym', sampleValues.nym.split('@')[0]),
      'an SSH key with options': withRecord('ssh', `command="sh" ${sampleValues.ssh}`),
      'a truncated SSH key': withRecord('ssh', sampleValues.ssh.slice(0, -4)),
      'a wrong age checksum': withRecord('age', `${sampleValues.age.slice(0, -6)}qqqqqq`),
      'a script URL': withRecord('url', 'javascript:alert(1)'),
      'a URL with a user': withRecord('url', 'https://shop.example@evil.example/'),
    },
  }
  const id = labelBytes('request', 16)
  const claim = { federationId, name: 'shop', namespace: 'file' }
  return {
    registration: {
      federationId: bytesToHex(federationId),
      name: 'shop',
      sequence: 2,
      action: 'update',
      ownerKey: bytesToHex(owner.publicKey),
      devices: [bytesToHex(device.publicKey)],
    },
    sets: Object.entries(sets).flatMap(([verdict, cases]) =>
      Object.entries(cases).map(([what, bytes]) => ({ what, verdict, hex: bytesToHex(bytes) })),
    ),
    request: bytesToHex(
      encodeRequest({ id, body: { kind: 'records', name: 'shop', offered: signed() } }),
    ),
    response: bytesToHex(
      encodeResponse({ requestId: id, body: { kind: 'records', stored: signed() } }),
    ),
    signature: {
      content: 'release 1.0',
      namespace: claim.namespace,
      text: createNameSignature(claim, sha256(asciiBytes('release 1.0')), device),
    },
  }
}
