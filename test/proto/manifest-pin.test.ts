/** Tests the manifest that an invite names. test/released shows that older clients read such invites. */

import t from 'tap'
import { withInvitationCode as withLink } from '../../client/web/page/invitation-link.js'
import { formatInvitationCode } from '../../proto/invites/invitation-code.js'
import { formatInvite, parseInvite, withInvitationCode } from '../../proto/invites/invite.js'
import { manifestPinOf } from '../../proto/invites/manifest-pin.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import { labelBytes } from '../support/federation.js'

const addresses = [formatMixnetAddress([labelBytes('a'), labelBytes('b'), labelBytes('c')])]
const plain = { federationId: labelBytes('federation'), addresses }
const invite = { ...plain, manifest: manifestPinOf({ epoch: 12, id: labelBytes('manifest') }) }
const code = formatInvitationCode(labelBytes('secret', 16), labelBytes('node'))

for (const format of [formatInvite, formatShortInvite]) {
  const text = format(invite)

  t.test(`${format.name}: the pin survives codes, links, line breaks and sentences`, async (t) => {
    t.strictSame(parseInvite(withInvitationCode(text, code)), { ...invite, code })
    const copies = [
      text,
      `Join us: "${text}". See you at 10:30.`,
      `${text} face to face`,
      encodeURIComponent(text),
      text.replace(/.{19}/g, '$&\r\n> '),
    ]
    for (const copy of copies) t.strictSame(parseInvite(copy), invite)
  })

  t.test(`${format.name}: a truncated pin is an error, and other text is no pin`, async (t) => {
    for (const cut of [1, 32, 34]) t.throws(() => parseInvite(text.slice(0, -cut)), /cut off/)
    for (const after of [' at 10:30.', ': our invite', `\n\n${text}`])
      t.strictSame(parseInvite(`${format(plain)}${after}`), plain)
  })
}

t.test("the page takes a link's pin only if that is newer than its own", async (t) => {
  const older = { ...plain, manifest: manifestPinOf({ epoch: 3, id: labelBytes('older') }) }
  for (const own of [plain, older]) t.strictSame(withLink(formatInvite(invite), own), invite)
  t.strictSame(withLink(formatInvite(older), invite), invite)
  t.strictSame(withLink(formatInvite({ ...invite, recoveryId: labelBytes('other') }), plain), plain)
})
