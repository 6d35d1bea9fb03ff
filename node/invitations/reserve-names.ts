/**
 * Registers names that a community reserves for itself, such as `admin`, on behalf of the operator. Their owner keys
 * are derived from the node key, so an interrupted command loses nothing and can show the keys again.
 */
import { hkdfSync } from 'node:crypto'
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { ClaimOutcome, Driver } from '../../cluster/ports.js'
import { expectValidRegistration } from '../../cluster/rules/validity.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { nonceBytes } from '../../proto/limits.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { describeNameFault } from '../../proto/names/names.js'
import {
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { Federation } from '../membership/federation.js'
import { createProofOfWorkSolver } from '../nymchat/proof-of-work.js'
import { OperatorError } from '../operator/protocol.js'
import type { InvitationCodeStore } from './invitations.js'
import { isByInvitation } from './operator-requests.js'

export interface ReservingDeps {
  readonly federation: Federation
  readonly driver: Pick<Driver, 'submit'>
  readonly names: { newest(name: string): { readonly certificate: Certificate } | undefined }
  readonly invitations: Pick<InvitationCodeStore, 'vouchForOperator'>
  /** The secret seed of the node key. */
  readonly nodeSeed: Uint8Array
  readonly clock: () => number
}

export interface ReservedName {
  readonly name: string
  /** `reserved` by this or an earlier command, `taken` by another owner, or `refused` for the given `reason`. */
  readonly outcome: 'reserved' | 'taken' | 'refused'
  readonly reason?: string
  /** The owner's private key in hex. It gives full control of the name. */
  readonly privateKey?: string
}

/** Reserves the names one at a time. Yields progress as each is decided, and finally all results. */
export async function* reserveNames(
  deps: ReservingDeps,
  names: readonly string[],
): AsyncGenerator<object> {
  const reserved: ReservedName[] = []
  const work = createProofOfWorkSolver()
  try {
    for (const name of names) {
      reserved.push(await reserveOneName(deps, name.toLowerCase(), work))
      yield { progress: { name, outcome: reserved.at(-1)?.outcome } }
    }
  } finally {
    await work.close()
  }
  yield { reserved }
}

async function reserveOneName(
  deps: ReservingDeps,
  name: string,
  work: ReturnType<typeof createProofOfWorkSolver>,
): Promise<ReservedName> {
  const { federation, names } = deps
  const key = deriveOwnerKey(deps, name)
  const { publicKey } = p256Signer(key)
  const privateKey = bytesToHex(key)
  const fault = describeNameFault(name, federation.current.policy.names)
  if (fault !== undefined) return { name, outcome: 'refused', reason: fault }
  const outcomeOf = ({ action, ownerKey }: Registration): ReservedName => {
    const isOurs = action !== 'retire' && equalBytes(ownerKey, publicKey)
    return isOurs ? { name, outcome: 'reserved', privateKey } : { name, outcome: 'taken' }
  }
  const newest = names.newest(name)?.certificate.registration
  if (newest !== undefined) return outcomeOf(newest)
  try {
    const answer = await signAndSubmitClaim(deps, name, key, work)
    // The certified claim may be this node's own, from an earlier command that was interrupted while it was being
    // decided.
    if ('certificate' in answer) return outcomeOf(answer.certificate.registration)
    if (answer.outcome === 'refused') throw answer.refusal
    throw new OperatorError('The node has failed. See its log.')
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    return { name, outcome: 'refused', reason: error.message }
  }
}

async function signAndSubmitClaim(
  { federation, driver, invitations, clock }: ReservingDeps,
  name: string,
  privateKey: Uint8Array,
  work: ReturnType<typeof createProofOfWorkSolver>,
): Promise<ClaimOutcome> {
  const owner = p256Signer(privateKey)
  const manifest = federation.current
  const content: RegistrationContent = {
    federationId: federation.id,
    epoch: manifest.epoch,
    name,
    sequence: 0,
    action: 'claim',
    scheme: 'native',
    ownerKey: owner.publicKey,
    devices: [],
    // Set a home node, so that the name's later owner can receive messages right away.
    homeNodes: [federation.nodeKey.publicKey],
    issuedAtMs: clock(),
    // The nonce is the same each time for a name, so that a repeated command does not compete with an interrupted one.
    nonce: owner.publicKey.slice(1, 1 + nonceBytes),
  }
  const bits = manifest.policy.admissionBits
  const counter = await work.find(content, bits, 'operator' as SenderTag)
  const registration = signRegistration(content, owner, counter)
  expectValidRegistration(registration, manifest, undefined, nodeSignatures)
  const voucher = isByInvitation(federation)
    ? invitations.vouchForOperator(registration.id, clock())
    : undefined
  const claim = markAsVerified({ kind: 'registration', registration } as const)
  return new Promise((resolve) => driver.submit(claim, resolve, voucher))
}

function deriveOwnerKey({ federation, nodeSeed }: ReservingDeps, name: string): Uint8Array {
  const info = Buffer.from(`rookery reserved name\n${name}`)
  return p256PrivateKey(new Uint8Array(hkdfSync('sha256', nodeSeed, federation.id, info, 48)))
}
