/** Signs with all voting keys of one epoch, as a thief of those keys can. It also creates a world's first names. */
import type { MessageOf } from '../../../cluster/messages.js'
import { compareBytes } from '../../../proto/basics/bytes.js'
import { type Checkpoint, checkpointSigningBytes } from '../../../proto/checkpoints/checkpoint.js'
import {
  type CertifiedSlot,
  type SlotLock,
  signEpochClose,
  summariseCloseContent,
} from '../../../proto/decisions/epoch-close.js'
import { type Phase, type ProvenVote, signBatch } from '../../../proto/decisions/votes.js'
import { hashBytes, orderSaltBytes } from '../../../proto/limits.js'
import type { Manifest } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { type Registration, signRegistration } from '../../../proto/names/registration.js'
import { encodeOrderEntry, type OrderEntry } from '../../../proto/orders/entry.js'
import { createOrder, type Order, signOrderApproval } from '../../../proto/orders/order.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { nameOfNode, worldStartMs } from '../node-identity.js'
import { fakeP256Signer } from '../signatures.js'
import { votingSigner } from '../voting-keys.js'

export interface RegistrationPlan {
  readonly name: string
  readonly action: Registration['action']
  /** The label of the owner key. */
  readonly owner: string
  readonly previous?: Registration | undefined
  /** The label of the key that signs a rotation as the old owner. */
  readonly oldOwner?: string
}

export function registrationOf(
  { federationId, epoch }: Manifest,
  plan: RegistrationPlan,
): Registration {
  const { name, action, previous, oldOwner } = plan
  const owner = fakeP256Signer(plan.owner)
  const content = {
    federationId,
    epoch,
    name,
    sequence: (previous?.sequence ?? -1) + 1,
    previous: previous?.id,
    action,
    scheme: 'native',
    ownerKey: owner.publicKey,
    devices: [],
    homeNodes: [],
    issuedAtMs: worldStartMs,
    nonce: new Uint8Array(16),
  } as const
  return signRegistration(content, owner, 0, oldOwner ? fakeP256Signer(oldOwner) : undefined)
}

export class EpochKeys {
  readonly manifest: Manifest
  readonly #signers: readonly Signer[]

  /** @param nodes The node behind each member of the manifest. */
  constructor(manifest: Manifest, nodes: readonly number[]) {
    this.manifest = manifest
    this.#signers = nodes.map((node) => votingSigner(nameOfNode(node), manifest.epoch))
  }

  get #quorum(): readonly Signer[] {
    return this.#signers.slice(0, this.manifest.quorum)
  }

  votes({ slot, id: value }: CertifiedSlot, phase: Phase, round = 0): ProvenVote[] {
    const { federationId, epoch } = this.manifest
    const vote = { federationId, epoch, slot, round, phase, value }
    return this.#quorum.flatMap((signer, member) =>
      signBatch([vote], member, 1, signer).proofs.map((proof) => ({ vote, proof })),
    )
  }

  certificate(registration: Registration): Certificate {
    const precommits = this.votes(registration, 'precommit').map(({ proof }) => proof)
    return { registration, epoch: this.manifest.epoch, round: 0, precommits }
  }

  lock(registration: Registration): SlotLock {
    const prevotes = this.votes(registration, 'prevote').map(({ proof }) => proof)
    return { registration, epoch: this.manifest.epoch, round: 0, prevotes }
  }

  /** Returns each member's epoch close with this content. */
  closes(slots: readonly CertifiedSlot[], locks: readonly SlotLock[]): MessageOf<'closing'>[] {
    const { federationId, epoch } = this.manifest
    const certified = slots
      .map(({ slot, id }) => ({ slot, id }))
      .sort((a, b) => compareBytes(a.slot, b.slot))
    const cover = { certified, locks }
    const summary = summariseCloseContent(cover)
    return this.#signers.map((signer, member) => ({
      kind: 'closing',
      closing: signEpochClose({ federationId, epoch, member, ...summary }, signer),
      cover,
    }))
  }

  order(entry: OrderEntry, issuedAtMs: number): Order {
    const { federationId, epoch } = this.manifest
    const encodedEntries = [encodeOrderEntry(entry, new Uint8Array(orderSaltBytes))]
    const order = createOrder({ federationId, epoch, issuedAtMs, encodedEntries })
    return {
      ...order,
      approvals: this.#quorum.map((signer, i) => signOrderApproval(order, i, signer)),
    }
  }

  checkpoint(namesRoot: Uint8Array, timeMs: number): Checkpoint {
    const { federationId, epoch } = this.manifest
    const header = { epoch, timeMs, namesRoot, ordersRoot: new Uint8Array(hashBytes) }
    const bytes = checkpointSigningBytes(federationId, header)
    return {
      ...header,
      signatures: this.#quorum.map((signer, member) => ({ member, signature: signer.sign(bytes) })),
    }
  }
}
