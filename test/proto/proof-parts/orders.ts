/** Proof files for each check of an order. The orders are newer than the checkpoint, so it reveals none of the faults. */
import type { ProofFile } from '../../../proto/checkpoints/proof-file.js'
import { encode } from '../../../proto/codec.js'
import { leafHash, merkleRoot } from '../../../proto/decisions/merkle.js'
import { encodeOrderEntry } from '../../../proto/orders/entry.js'
import { encodeOrderProof, type Order, signOrderApproval } from '../../../proto/orders/order.js'
import * as wire from '../../../proto/wire.js'
import { certify, labelBytes, type TestMember, testTimeMs } from '../../support/federation.js'
import { testOrder } from '../../support/orders.js'
import { recoverFederation } from '../../support/recovered-federation.js'
import {
  certified,
  claim,
  fileOf,
  four,
  memberAt,
  otherId,
  type Row,
  withUnknownField,
  withWrongSignature,
} from './builders.js'

const suspension = { kind: 'suspend', name: 'alice', reason: 'spam' } as const
const order = testOrder(four, [suspension], testTimeMs + 90_000)
const valid = { ...fileOf(four, certified), order: encodeOrderProof(order, 0) }
const recovered = recoverFederation(four)
const salt = labelBytes('salt', 16)

/** Returns a file with a changed order, which these members have signed. */
function signed(
  change: Partial<Order>,
  members = [0, 1, 2],
  keyOf = (member: TestMember) => member.voting(0),
): ProofFile {
  const changed = { ...order, ...change }
  const approvals = members.map((i) => signOrderApproval(changed, i, keyOf(memberAt(i))))
  return { ...valid, order: encodeOrderProof({ ...changed, approvals }, changed.entryCount - 1) }
}

/** Returns a file with a signed order of `entryCount` entries, the last of which has these fields. */
function withEntry(fields: wire.OrderEntry.$Properties, entryCount = 1): ProofFile {
  const encodedEntries = Array.from({ length: entryCount - 1 }, (_, i) =>
    encodeOrderEntry({ kind: 'lift', name: `user${i}` }, salt),
  )
  encodedEntries.push(encode(wire.OrderEntry, { salt, name: 'alice', reason: 2, ...fields }))
  const root = merkleRoot(encodedEntries.map((entry) => leafHash('order-leaf', entry)))
  return signed({ encodedEntries, entryCount, root })
}

/** Returns a file whose order was changed after it was signed. */
function tampered(fields: wire.OrderProof.$Properties): ProofFile {
  return {
    ...valid,
    order: encode(wire.OrderProof, { ...wire.OrderProof.decode(valid.order), ...fields }),
  }
}

const suspended = { status: 'held', sequence: 0, suspended: true } as const
const unsigned = /order lacks valid approvals/
const wrongPath = /the path is invalid/

export const orderRows: Row[] = [
  ['an order with 256 entries', withEntry({}, 256), suspended],
  ['a suspension for an unknown reason', withEntry({ reason: 99 }), suspended],
  [
    'an order with a wrong signature',
    tampered({ approvals: withWrongSignature(order.approvals) }),
    unsigned,
  ],
  ['an order with too many approvals', signed({}, [0, 1, 2, 3]), unsigned],
  ['an order with a duplicate approval', signed({}, [0, 1, 1]), /not by rising member/],
  ['an order with unsorted approvals', signed({}, [1, 0, 2]), /not by rising member/],
  ['an order with an approval of no member', signed({}, [0, 1, 4]), unsigned],
  ['an order with approvals by node keys', signed({}, undefined, ({ node }) => node), unsigned],
  ['an order of another federation', signed({ federationId: otherId }), unsigned],
  ['an order of an unknown epoch', signed({ epoch: 1 }), /Epoch 1 is not in the manifest chain/],
  [
    'an order from before a recovery',
    { ...fileOf(recovered, certify(recovered, claim)), order: valid.order },
    /The order .* before a recovery/,
  ],
  ['an order with a changed time', tampered({ issuedAtMs: order.issuedAtMs + 1 }), unsigned],
  [
    'an order with a changed entry',
    tampered({ entry: encodeOrderEntry({ kind: 'lift', name: 'alice' }, salt) }),
    unsigned,
  ],
  ['an order with a path that is too long', tampered({ path: [otherId] }), wrongPath],
  ['an entry outside its order', tampered({ index: 1 }), wrongPath],
  ['an order with 257 entries', withEntry({}, 257), wrongPath],
  ['an entry with a short salt', withEntry({ salt: salt.slice(1) }), /Salt/],
  ['a suspension with a label', withEntry({ label: 'A' }), /do not belong together/],
  [
    'the label of a member as an order',
    withEntry({ name: '', reason: 0, nodeKey: otherId, label: 'A' }),
    /another subject/,
  ],
  [
    'an order with an unknown field',
    { ...valid, order: withUnknownField(valid.order) },
    /Order proof: not in its one exact/,
  ],
]
