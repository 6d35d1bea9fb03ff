/** Proof files with a certificate or an order that the keys of a closed epoch have signed. */
import { encodeCertificate } from '../../../proto/names/certificate.js'
import { encodeOrderProof } from '../../../proto/orders/order.js'
import {
  certify,
  claimName,
  extendFederation,
  labelBytes,
  testTimeMs,
} from '../../support/federation.js'
import { testOrder } from '../../support/orders.js'
import { sampleCheckpoint } from '../checkpoint-samples.js'
import { certified, claim, fileOf, four, type Row, withUnknownField } from './builders.js'

const later = extendFederation(four)
const { prove, include } = sampleCheckpoint(later, [claim])
const valid = { ...fileOf(later, certified), inclusion: include(certified) }
const rival = certify(four, claimName(four, 'alice', { nonce: labelBytes('rival', 16) }))
const update = certify(
  four,
  claimName(four, 'alice', { sequence: 1, action: 'update', previous: claim.id }),
)
const order = testOrder(four, [{ kind: 'suspend', name: 'alice', reason: 'spam' }], testTimeMs)
const lacks = /checkpoint lacks this registration/

export const inclusionRows: Row[] = [
  ['an included certificate of a closed epoch', valid, { status: 'held', sequence: 0 }],
  [
    'a certificate of a closed epoch without an inclusion',
    { ...valid, inclusion: undefined },
    /The certificate .* closed epoch 0/,
  ],
  [
    'an inclusion of another registration in the slot',
    { ...valid, certificate: encodeCertificate(rival) },
    lacks,
  ],
  [
    'an inclusion that shows an absence',
    {
      ...valid,
      certificate: encodeCertificate(update),
      nameProof: prove('alice', 1),
      inclusion: include(update),
    },
    lacks,
  ],
  [
    'an inclusion in another set',
    {
      ...valid,
      inclusion: sampleCheckpoint(later, [claim, update.registration]).include(certified),
    },
    /the digest differs/,
  ],
  [
    'an inclusion with an unknown field',
    { ...valid, inclusion: withUnknownField(valid.inclusion) },
    /Inclusion: not in its one exact/,
  ],
  [
    'an order of a closed epoch that the checkpoint lacks',
    { ...valid, order: encodeOrderProof(order, 0) },
    /The order .* closed epoch 0/,
  ],
]
