/**
 * The durable record of the manifests that this node's operator has approved. The member prevotes no other manifest on
 * its own. See docs/protocol/epochs.md, "Voting on a manifest".
 */
import { existsSync, readFileSync } from 'node:fs'
import { equalBytes } from '../../proto/basics/bytes.js'
import { expectTimestampMs } from '../../proto/codec.js'
import {
  decodeProposedManifest,
  encodeProposedManifest,
} from '../../proto/members/approval-notice.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { writeDurably } from '../keys/durable-file.js'
import { FederationError } from './federation.js'
import type { ManifestProposal } from './proposal-file.js'

/** A proposal as one member knew it when its operator approved it. */
export interface DatedApproval {
  readonly proposal: ManifestProposal
  readonly approvedAtMs: number
}

interface StoredApproval {
  /** An `ApprovedManifest` in base64. */
  readonly proposal: string
  readonly approvedAtMs: number
}

export class OperatorApprovals {
  readonly #path: string
  #all: readonly DatedApproval[]

  /**
   * Reads the record. A missing file means that nothing is approved.
   * @throws FederationError if the file is damaged
   */
  constructor(path: string) {
    this.#path = path
    this.#all = existsSync(path) ? readApprovals(path) : []
  }

  /** All recorded approvals, the last one first. */
  get all(): readonly DatedApproval[] {
    return this.#all
  }

  has({ id }: Manifest): boolean {
    return this.#all.some(({ proposal }) => equalBytes(proposal.manifest.id, id))
  }

  /**
   * Records an approval, which is on disk when this returns. It replaces an earlier approval of the same manifest, and
   * those for other epochs.
   */
  add(approval: DatedApproval): void {
    const { epoch, id } = approval.proposal.manifest
    const others = this.#all.filter(
      ({ proposal: { manifest } }) => manifest.epoch === epoch && !equalBytes(manifest.id, id),
    )
    const all = [approval, ...others]
    const approvals = all.map(
      ({ proposal, approvedAtMs }): StoredApproval => ({
        proposal: Buffer.from(encodeProposedManifest(proposal)).toString('base64'),
        approvedAtMs,
      }),
    )
    writeDurably(this.#path, `${JSON.stringify({ approvals }, undefined, 2)}\n`, { replace: true })
    this.#all = all
  }
}

function readApprovals(path: string): DatedApproval[] {
  try {
    const { approvals } = JSON.parse(readFileSync(path, 'utf8')) as { approvals: StoredApproval[] }
    return approvals.map(({ proposal, approvedAtMs }) => ({
      proposal: decodeProposedManifest(Buffer.from(proposal, 'base64')),
      approvedAtMs: expectTimestampMs(approvedAtMs, 'Time of an approval'),
    }))
  } catch (cause) {
    const message = `${path} is damaged (${(cause as Error).message}). Delete it, and approve open proposals again.`
    throw new FederationError(message, { cause })
  }
}
