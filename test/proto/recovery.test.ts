/** The record of a recovery, its signers, and the invites that name it. */
import t from 'tap'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import {
  decodeCertifiedManifest,
  encodeCertifiedManifest,
  extendChain,
  firstValidEpochOf,
} from '../../proto/members/manifest.js'
import { recoveryFingerprintOf, verifyRecovery } from '../../proto/members/recovery.js'
import { openCertificate } from '../../proto/names/certificate.js'
import { portableSignatures as signatures } from '../../proto/signatures/portable-signatures.js'
import {
  certify,
  claimName,
  extendFederation,
  labelBytes,
  nextManifest,
  testFederation,
} from '../support/federation.js'
import { recoverFederation } from '../support/recovered-federation.js'

const federation = testFederation(4)
const ada = claimName(federation, 'ada')
const recovered = recoverFederation(federation, { base: [ada], votingKeys: [0, 1] })
const { entry } = recovered

t.test('a recovery survives its encoding, and is no ordinary epoch change', async (t) => {
  const decoded = decodeCertifiedManifest(encodeCertifiedManifest(entry))
  t.strictSame(verifyRecovery(federation.chain, decoded, signatures).chain, recovered.chain)
  t.throws(() => extendChain(federation.chain, entry, signatures), { code: 'malformed' })
  const ordinary = nextManifest(federation, federation.members)
  for (const mixed of [ordinary, { ...ordinary, recovery: entry.recovery }]) {
    t.throws(() => verifyRecovery(federation.chain, mixed, signatures), { code: 'malformed' })
  }
  t.match(recoveryFingerprintOf(entry.recovery.id), /^([0-9a-f]{4}-){9}[0-9a-f]{4}$/)
})

t.test('a quorum needs q node keys and f + 1 voting keys', async (t) => {
  const supportOf = (nodeKeys: number[], votingKeys: number[]) => {
    const next = recoverFederation(federation, { nodeKeys, votingKeys }).entry
    return verifyRecovery(federation.chain, next, signatures).signers.support
  }
  t.equal(supportOf([0, 1, 2], [0, 1]), 'quorum')
  t.equal(supportOf([0, 1, 2, 3], [0]), 'fewer')
  t.equal(supportOf([0, 1], [0, 1]), 'fewer')
  t.equal(supportOf([], []), 'fewer')
})

t.test('signers cannot be invented', async (t) => {
  const [first] = entry.recovery.approvals
  const [ordinary] = nextManifest(federation, recovered.members).approvals
  if (first === undefined || ordinary === undefined) throw new RangeError('There are approvals.')
  const cases = [
    ['malformed', [first, first]],
    ['bad-signature', [{ ...first, member: 4 }]],
    ['bad-signature', [{ ...first, votingSignature: first.nodeSignature }]],
    ['bad-signature', [{ ...first, nodeSignature: ordinary.signature }]],
  ] as const
  for (const [code, approvals] of cases) {
    const forged = { ...entry, recovery: { ...entry.recovery, approvals } }
    t.throws(() => verifyRecovery(federation.chain, forged, signatures), { code })
  }
})

t.test('certificates from before a recovery are invalid, also in later epochs', async (t) => {
  for (const { chain } of [recovered, extendFederation(recovered)]) {
    t.equal(firstValidEpochOf(chain), 1)
    t.throws(() => openCertificate(certify(federation, ada), chain, signatures), {
      code: 'old-epoch',
    })
    t.equal(openCertificate(certify(recovered, ada), chain, signatures).epoch, 1)
  }
})

t.test('both forms of an invite can name a record', async (t) => {
  const addressOf = (i: number) =>
    formatMixnetAddress([labelBytes(`a ${i}`), labelBytes(`b ${i}`), labelBytes(`c ${i}`)])
  for (const length of [1, 16]) {
    const addresses = Array.from({ length }, (_, i) => addressOf(i))
    const invite = {
      federationId: federation.federationId,
      recoveryId: entry.recovery.id,
      addresses,
    }
    for (const text of [formatInvite(invite), formatShortInvite(invite)]) {
      t.strictSame(parseInvite(`Join us: ${text}. See you`), invite)
    }
    const cut = formatInvite(invite).replace(/.@/, '@')
    t.throws(() => parseInvite(cut), { code: 'malformed' }, 'a damaged id is not dropped silently')
  }
})
