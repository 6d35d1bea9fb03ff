/**
 * Builds the content of test/vectors/proto.json: inputs in hex, the bytes, ids, hashes and signatures that every
 * version and implementation must derive from them, and messages that must be refused.
 */
import { bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import {
  certifiedSlotLeafHash,
  lockLeafHash,
  toHashedLockEntry,
} from '../../proto/decisions/epoch-close.js'
import { leafHash, merkleRootAndPaths } from '../../proto/decisions/merkle.js'
import { encodeVote } from '../../proto/decisions/votes.js'
import { RefusedError } from '../../proto/errors.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import { leadingZeroBitsOfWork } from '../../proto/names/proof-of-work.js'
import {
  nymchatNonceOfRegistration,
  registrationSigningBytes,
} from '../../proto/names/registration.js'
import { domainSeparatedBytes } from '../../proto/signatures/domains.js'
import {
  absence,
  codecs,
  cover,
  federation,
  laterFederation,
  presence,
  registrations,
  sampleVotes,
  signed,
} from './samples.js'
import { ed25519Cases, p256Cases, type SignatureCase } from './signature-cases.js'

const hex = (bytes: Uint8Array | undefined) => (bytes === undefined ? null : bytesToHex(bytes))

function statements(): Record<string, unknown> {
  const [genesis, next] = laterFederation.chain.map((one) => one.manifest)
  const { federationId } = federation
  const { batch, proofs, vote } = sampleVotes
  const { paths, root } = merkleRootAndPaths(
    batch.votes.map((one) => leafHash('vote-leaf', encodeVote(one))),
  )
  return {
    federationId: hex(federationId),
    genesis: { bytes: hex(genesis?.bytes), id: hex(genesis?.id) },
    manifest: {
      bytes: hex(next?.bytes),
      id: hex(next?.id),
      slot: hex(manifestSlotId(federationId, 1)),
    },
    registrations: Object.fromEntries(
      Object.entries(registrations).map(([name, one]) => [
        name,
        {
          bytes: hex(one.bytes),
          id: hex(one.id),
          slot: hex(one.slot),
          signingBytes: hex(registrationSigningBytes(one.bytes, one.scheme)),
          signature: hex(one.signature),
          previousSignature: hex(one.previousSignature),
          ownerKey: hex(one.ownerKey),
          workBits: leadingZeroBitsOfWork(one, one.admissionCounter),
          ...(one.scheme === 'nymchat' && { nymchatNonce: nymchatNonceOfRegistration(one.bytes) }),
        },
      ]),
    ),
    vote: { bytes: hex(encodeVote(vote)), leaf: hex(leafHash('vote-leaf', encodeVote(vote))) },
    batch: {
      root: hex(root),
      paths: paths.map((path) => path.map(hex)),
      signature: hex(proofs[0]?.signature),
    },
    closing: {
      certifiedLeaves: cover.certified.map((one) => hex(certifiedSlotLeafHash(one))),
      lockLeaves: cover.locks.map((one) => hex(lockLeafHash(toHashedLockEntry(one)))),
    },
    presence: {
      bytes: hex(presence.bytes),
      signature: hex(presence.signature),
      nodeKey: hex(presence.nodeKey),
    },
    absence: {
      bytes: hex(absence.bytes),
      signature: hex(absence.signature),
      nodeKey: hex(absence.nodeKey),
    },
    challenges: Object.fromEntries(
      Object.entries(signed).map(([name, signature]) => [name, hex(signature)]),
    ),
    domainOfVoteBatch: hex(domainSeparatedBytes('vote-batch')),
    invite: formatInvite({ federationId, addresses: ['DguTj1r8.9f2K@Gateway1'] }),
  }
}

function messages(): Record<string, Record<string, string | null>> {
  return Object.fromEntries(
    Object.entries(codecs).map(([name, { encode, values }]) => [
      name,
      Object.fromEntries(
        Object.entries(values).map(([which, value]) => [which, hex(encode(value))]),
      ),
    ]),
  )
}

/** Applies the same corruptions to each kind of message. All of the results must be refused. */
function refusedMessages(): { kind: string; why: string; bytes: string | null; code: string }[] {
  return Object.entries(codecs).flatMap(([kind, { decode, encode, values }]) => {
    const [value] = Object.values(values)
    const bytes = encode(value)
    const damaged: [string, Uint8Array][] = [
      ['an unknown field at the end', concatBytes(bytes, Uint8Array.of(0xf8, 0x7f, 1))],
      ['a last byte missing', bytes.slice(0, -1)],
      ['an empty group at the end', concatBytes(bytes, Uint8Array.of(0xfb, 0x7f, 0xfc, 0x7f))],
      ['the message twice', concatBytes(bytes, bytes)],
    ]
    return damaged.map(([why, one]) => ({ kind, why, bytes: hex(one), code: codeOf(decode, one) }))
  })
}

function codeOf(decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array): string {
  try {
    decode(bytes)
  } catch (error) {
    if (error instanceof RefusedError) return error.code
    throw error
  }
  throw new Error('This vector is meant to be refused')
}

function signatureCase({ name, publicKey, message, signature, valid }: SignatureCase) {
  return {
    name,
    publicKey: hex(publicKey),
    message: hex(message),
    signature: hex(signature),
    valid,
  }
}

export function makeVectors(): unknown {
  return {
    about: 'Made by test/proto/make-vectors.ts; bytes are hex. docs/protocol/README.md.',
    statements: statements(),
    messages: messages(),
    refused: refusedMessages(),
    ed25519: ed25519Cases().map(signatureCase),
    p256: p256Cases().map(signatureCase),
  }
}
