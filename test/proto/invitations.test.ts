/** Tests the parts of names by invitation that can be verified offline: the policy flag, vouchers, codes and links. */

import t from 'tap'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import {
  formatInvitationCode,
  hashInvitationSecret,
  parseInvitationCode,
} from '../../proto/invites/invitation-code.js'
import { formatInvite, parseInvite, withInvitationCode } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import {
  describePolicyProblem,
  type FederationPolicy,
  policyToWire,
  readPolicy,
} from '../../proto/members/policy.js'
import {
  decodeVoucher,
  encodeVoucher,
  verifyVoucherSignature,
} from '../../proto/members/voucher.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { labelBytes } from '../support/federation.js'
import { voucher } from './samples.js'

const policy: FederationPolicy = {
  names: { lengthMin: 2, lengthMax: 32, separators: '-._' },
  admissionBits: 18,
  quarantineMs: 30 * 86_400_000,
  retentionMs: 14 * 86_400_000,
}

t.test(
  'the invitation flag is encoded in an existing policy field that older versions accept',
  async (t) => {
    const closed: FederationPolicy = { ...policy, isByInvitation: true }
    t.strictSame(readPolicy(policyToWire(policy)), policy)
    t.strictSame(readPolicy(policyToWire(closed)), closed)
    t.strictSame(
      Object.keys(policyToWire(closed)),
      Object.keys(policyToWire(policy)),
      'no new field',
    )
    const longer = { ...readPolicy(policyToWire(closed)), quarantineMs: 60 * 86_400_000 }
    t.strictSame(readPolicy(policyToWire(longer)), longer, 'another quarantine keeps the mark')
    t.strictSame(readPolicy(policyToWire({ ...closed, quarantineMs: 0 })).isByInvitation, true)
    t.equal(
      readPolicy(policyToWire({ ...closed, quarantineMs: 822 })).quarantineMs,
      1_000,
      'not less',
    )
    t.match(
      describePolicyProblem({ ...policy, quarantineMs: 5_111 }),
      /by invitation/,
      'nobody says it by chance',
    )
  },
)

t.test('a voucher survives a round trip, and fails verification if altered', async (t) => {
  const read = decodeVoucher(encodeVoucher(voucher))
  t.strictSame(read, voucher)
  verifyVoucherSignature(read, portableSignatures)
  const nodeKey = labelBytes('another node')
  t.throws(() => verifyVoucherSignature({ ...read, nodeKey }, portableSignatures), {
    code: 'bad-signature',
  })
  t.equal(utcDayNumberOf(86_400_000 * 20_778 - 1), 20_777)
})

const secret = labelBytes('secret', 16)
const nodeKey = labelBytes('node key')
const code = formatInvitationCode(secret, nodeKey)

t.test('parses a code as people type it, and detects typos', async (t) => {
  const expected = { secret, node: nodeKey.subarray(0, 6) }
  t.match(code, /^[A-Z2-7]{40}$/)
  const spaced = code.match(/.{5}/g)?.join(' ') ?? ''
  for (const typed of [
    code,
    code.toLowerCase(),
    spaced,
    spaced.replaceAll(' ', '-'),
    `${code}\n`,
  ]) {
    t.strictSame(parseInvitationCode(typed), expected)
  }
  t.strictSame(parseInvitationCode(code.replaceAll('O', '0').replaceAll('I', '1')), expected)
  const other = code[7] === 'A' ? 'B' : 'A'
  for (const wrong of [`${code.slice(0, 7)}${other}${code.slice(8)}`, code.slice(1), '', 'hello']) {
    t.equal(parseInvitationCode(wrong), undefined, wrong)
  }
  t.notSame(hashInvitationSecret(secret), hashInvitationSecret(labelBytes('other', 16)))
})

const keyOf = (first: number) => Uint8Array.from({ length: 32 }, (_, i) => (first + i * 37) % 256)
const addresses = [250, 9].map((first) =>
  formatMixnetAddress([keyOf(first), keyOf(first + 1), keyOf(3)]),
)
const invite = { federationId: labelBytes('federation'), addresses }
const links = [formatInvite(invite), formatShortInvite(invite) ?? ''].map((one) =>
  withInvitationCode(one, code),
)

t.test('extracts the code from a link, however it was pasted', async (t) => {
  const lines = (one: string, width: number) =>
    one.match(new RegExp(`.{1,${width}}`, 'g'))?.join('\n') ?? ''
  for (const link of links) {
    for (const width of [40, 63, 76, 77])
      t.strictSame(parseInvite(lines(link, width)), { ...invite, code })
    for (const pasted of [
      `Join us: ${link} and write to me`,
      `<${link}>`,
      `https://chat.example/#${link}`,
    ]) {
      t.strictSame(parseInvite(pasted), { ...invite, code }, pasted.slice(0, 20))
    }
  }
  t.strictSame(
    formatInvite(parseInvite(links[0] ?? '')),
    formatInvite(invite),
    'it is not passed on',
  )
})

t.test(
  'reports a truncated link as cut off, instead of accepting it without its code',
  async (t) => {
    for (const link of links) {
      const begins = link.length - code.length
      for (const length of [begins, begins + 1, begins + 20, link.length - 1]) {
        t.throws(() => parseInvite(link.slice(0, length)), { message: /cut off/ }, `${length}`)
      }
      t.strictSame(parseInvite(link.slice(0, begins - 1)), invite, 'without a trace of the code')
    }
    t.strictSame(parseInvite(`${formatInvite(invite)} - come in!`), invite)
    t.strictSame(parseInvite(`${formatInvite(invite)}, hello`), invite)
  },
)
