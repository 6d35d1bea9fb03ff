/** Proof files for each check of a certificate and its registration. */
import type { ProofFile } from '../../../proto/checkpoints/proof-file.js'
import { encode } from '../../../proto/codec.js'
import {
  type Certificate,
  encodeCertificate,
  precommitVoteOf,
} from '../../../proto/names/certificate.js'
import {
  nameSlotId,
  type Registration,
  registrationId,
  registrationSigningBytes,
  type Scheme,
  signRegistration,
} from '../../../proto/names/registration.js'
import * as wire from '../../../proto/wire.js'
import {
  certify,
  claimContent,
  claimName,
  extendFederation,
  testOwner,
} from '../../support/federation.js'
import {
  certified,
  claim,
  fileOf,
  four,
  memberAt,
  otherId,
  type Row,
  withFlippedBit,
  withUnknownField,
  wrongVoteRows,
} from './builders.js'

const [owner, nextOwner] = [testOwner('owner of alice'), testOwner('next owner of alice')]
const valid = fileOf(four, certified)
const following = { sequence: 1, previous: claim.id }
const rotation = signRegistration(
  claimContent(four, 'alice', { ...following, action: 'rotate', ownerKey: nextOwner.publicKey }),
  nextOwner,
  0,
  owner,
)
const nymchat = { scheme: wire.Scheme.NYMCHAT }
const update = { ...following, action: wire.Action.UPDATE }
const devices = Array.from({ length: 9 }, (_, i) => testOwner(`device ${i}`).publicKey)
const nodeKeys = (...members: number[]) => members.map((i) => memberAt(i).node.publicKey)

function withCertificate(certificate: Certificate): ProofFile {
  return { ...valid, certificate: encodeCertificate(certificate) }
}

function withRegistration(registration: Registration): ProofFile {
  return fileOf(four, certify(four, registration), registration.sequence > 0 ? [claim] : [])
}

/** Returns a file in which the owner and a quorum have signed these bytes, whether or not they are valid. */
function withBytes(bytes: Uint8Array, signedAs: Scheme = 'native'): ProofFile {
  const { sequence } = wire.Registration.decode(bytes)
  const slot = nameSlotId(four.federationId, 'alice', sequence)
  const signature = owner.sign(registrationSigningBytes(bytes, signedAs))
  return withRegistration({ ...claim, bytes, id: registrationId(bytes), sequence, slot, signature })
}

function withFields(fields: wire.Registration.$Properties, signedAs?: Scheme): ProofFile {
  const changed = { ...wire.Registration.decode(claim.bytes), ...fields }
  return withBytes(encode(wire.Registration, changed), signedAs)
}

const notByOwner = /not signed by its owner's key/
const notNymchat = /Scheme nymchat is for a first claim/
const held = (sequence: number) => ({ status: 'held', sequence }) as const

export const certificateRows: Row[] = [
  ['a rotated name', withRegistration(rotation), held(1)],
  [
    'a rotation with a wrong second signature, which only the predecessor could reveal',
    withRegistration({ ...rotation, previousSignature: rotation.signature }),
    held(1),
  ],
  ['a name of a nymCHAT user', withFields(nymchat, 'nymchat'), held(0)],
  [
    'eight devices and three home nodes',
    withFields({ ...update, devices: devices.slice(1), homeNodes: nodeKeys(0, 1, 2) }),
    held(1),
  ],
  [
    'votes of a later round in larger batches',
    withCertificate(certify(four, claim, { round: 2, siblings: 4 })),
    held(0),
  ],
  ...wrongVoteRows('a certificate', precommitVoteOf(certified), (precommits) =>
    withCertificate({ ...certified, precommits }),
  ),
  [
    'a certificate with an unknown field',
    { ...valid, certificate: withUnknownField(valid.certificate) },
    /Certificate: not in its one exact/,
  ],
  [
    'a certificate of an unknown epoch',
    withCertificate(certify(extendFederation(four), claim)),
    /Epoch 1 is not in the manifest chain/,
  ],
  [
    'a certificate that is older than its registration',
    withFields({ epoch: 1 }),
    /older than the epoch that its claim names/,
  ],
  [
    'a certificate of another federation',
    withRegistration(claimName(four, 'alice', { federationId: otherId })),
    /certificate is of another federation/,
  ],
  [
    'a wrong signature by the owner',
    withRegistration({ ...claim, signature: withFlippedBit(claim.signature) }),
    notByOwner,
  ],
  [
    'a rotation that only the old key has signed',
    withRegistration({ ...rotation, signature: rotation.previousSignature as Uint8Array }),
    notByOwner,
  ],
  [
    'a rotation without a second signature',
    withRegistration({ ...rotation, previousSignature: undefined }),
    /A rotation is signed by the old key/,
  ],
  [
    'a claim with a second signature',
    withRegistration({ ...claim, previousSignature: claim.signature }),
    /Only a rotation has/,
  ],
  ['a nymCHAT name with a native signature', withFields(nymchat), notByOwner],
  ['a native name with a nymCHAT signature', withFields({}, 'nymchat'), notByOwner],
  [
    'a nymCHAT name with a device',
    withFields({ ...nymchat, devices: devices.slice(0, 1) }, 'nymchat'),
    notNymchat,
  ],
  [
    'a nymCHAT name with two home nodes',
    withFields({ ...nymchat, homeNodes: nodeKeys(0, 1) }, 'nymchat'),
    notNymchat,
  ],
  ['a nymCHAT name at sequence 1', withFields({ ...nymchat, ...following }, 'nymchat'), notNymchat],
  [
    'a registration with an unknown field',
    withBytes(withUnknownField(claim.bytes)),
    /Registration: not in its one exact/,
  ],
  ['a registration without an action', withFields({ ...following, action: 0 }), /Action: unknown/],
  ['a registration without a scheme', withFields({ scheme: 0 }), /Scheme: unknown/],
  ['a registration without an admission', withFields({ admission: 0 }), /Admission: unknown/],
  ['a short nonce', withFields({ nonce: claim.nonce.slice(1) }), /Nonce/],
  [
    'a registration from after the last date',
    withFields({ issuedAtMs: 8_640_000_000_000_001 }),
    /later than any date/,
  ],
  ['nine devices', withFields({ devices }), /At most 8 devices/],
  ['a short device key', withFields({ devices: [otherId] }), /A device key has 33 bytes/],
  [
    'a duplicate device',
    withFields({ devices: [owner.publicKey, owner.publicKey] }),
    /device is listed twice/,
  ],
  ['four home nodes', withFields({ homeNodes: nodeKeys(0, 1, 2, 3) }), /At most 3 home nodes/],
  ['a short key of a home node', withFields({ homeNodes: [otherId.slice(1)] }), /key has 32 bytes/],
  ['a duplicate home node', withFields({ homeNodes: nodeKeys(0, 0) }), /home node is listed twice/],
  ['an update at sequence 0', withFields({ action: update.action }), /Sequence 0 is a claim/],
  ['a first claim with a predecessor', withFields({ previous: otherId }), /supersedes nothing/],
  [
    'an update without a predecessor',
    withFields({ ...update, previous: new Uint8Array() }),
    /names the one that it supersedes/,
  ],
]
