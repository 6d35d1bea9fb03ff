/**
 * The durable record of the manifests that this node's operator has approved. The member prevotes no other manifest on
 * its own. See docs/protocol/epochs.md, "Voting on a manifest".
 */
import { existsSync, readFileSync } from 'node:fs'
import { equalBytes } from '../../proto/basics/bytes.js'
import { decodeManifest, type Manifest } from '../../proto/members/manifest.js'
import { writeDurably } from '../keys/durable-file.js'
import { FederationError } from './federation.js'

export class OperatorApprovals {
  readonly #path: string
  #manifests: readonly Manifest[]

  /**
   * Reads the record. A missing file means that nothing is approved.
   * @throws FederationError if the file is damaged
   */
  constructor(path: string) {
    this.#path = path
    this.#manifests = existsSync(path) ? readApprovals(path) : []
  }

  has({ id }: Manifest): boolean {
    return this.#manifests.some((one) => equalBytes(one.id, id))
  }

  /** Records an approval, and forgets those for other epochs. It is on disk when this returns. */
  add(manifest: Manifest): void {
    if (this.has(manifest)) return
    const manifests = [...this.#manifests.filter(({ epoch }) => epoch === manifest.epoch), manifest]
    const approvals = manifests.map(({ bytes }) => Buffer.from(bytes).toString('base64'))
    writeDurably(this.#path, `${JSON.stringify({ approvals }, undefined, 2)}\n`, { replace: true })
    this.#manifests = manifests
  }
}

function readApprovals(path: string): Manifest[] {
  try {
    const { approvals } = JSON.parse(readFileSync(path, 'utf8')) as { readonly approvals: string[] }
    return approvals.map((text) => decodeManifest(Buffer.from(text, 'base64')))
  } catch (cause) {
    const message = `${path} is damaged (${(cause as Error).message}). Delete it, and approve open proposals again.`
    throw new FederationError(message, { cause })
  }
}
