/** Implements the key store and the data store in memory only, for tests, pages and one-off lookups. */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createHpkeOpener, type Opener } from './hpke.js'
import type { CheckpointMemory, CheckpointRecord } from './names/checkpoint-memory.js'
import type {
  KeptInvitation,
  KeyEntry,
  Keys,
  Memory,
  RandomBytes,
  StoredNameOrder,
} from './ports.js'
import { systemRandom } from './ports.js'

export function createInMemoryKeys(random: RandomBytes = systemRandom): Keys {
  const entries: (KeyEntry & { readonly signer: Signer; readonly opener: Opener })[] = []
  const entryOf = (publicKey: Uint8Array) =>
    entries.find((entry) => equalBytes(entry.publicKey, publicKey))
  return {
    async create(label) {
      const privateKey = p256PrivateKey(random(48))
      const signer = p256Signer(privateKey)
      const opener = createHpkeOpener(privateKey)
      entries.push({ ...label, publicKey: signer.publicKey, signer, opener })
      return signer
    },
    signer: async (publicKey) => entryOf(publicKey)?.signer,
    opener: async (publicKey) => entryOf(publicKey)?.opener,
    async list() {
      return entries.map(({ purpose, name, publicKey }) => ({ purpose, name, publicKey }))
    },
  }
}

export function createInMemoryStore(): Memory & CheckpointMemory {
  let manifests: readonly CertifiedManifest[] = []
  let nodes: readonly Presence[] = []
  const certificates = new Map<string, Certificate>()
  const drafts = new Map<string, Registration>()
  let orders: readonly StoredNameOrder[] = []
  let checkpoints: CheckpointRecord | undefined
  let invitation: KeptInvitation | undefined
  return {
    loadManifests: async () => manifests,
    saveManifests: async (chain) => {
      manifests = chain
    },
    loadNodes: async () => nodes,
    saveNodes: async (presences) => {
      nodes = presences
    },
    loadCertificate: async (name) => certificates.get(name),
    saveCertificate: async (certificate) => {
      const { name, sequence } = certificate.registration
      const known = certificates.get(name)
      if (known !== undefined && known.registration.sequence >= sequence) return
      certificates.set(name, certificate)
    },
    replaceCertificate: async (pinned, next) => {
      const { name } = pinned.registration
      if (certificates.get(name) !== pinned) return
      if (next === undefined) certificates.delete(name)
      else certificates.set(name, next)
    },
    loadNameOrders: async () => orders,
    saveNameOrders: async (stored) => {
      orders = stored
    },
    loadCheckpointRecord: async () => checkpoints,
    saveCheckpointRecord: async (record) => {
      checkpoints = record
    },
    loadDraft: async (name) => drafts.get(name),
    saveDraft: async (draft) => {
      drafts.set(draft.name, draft)
    },
    dropDraft: async (name) => {
      drafts.delete(name)
    },
    loadInvitation: async () => invitation,
    saveInvitation: async (stored) => {
      invitation = stored
    },
  }
}
