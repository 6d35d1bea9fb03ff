/** Tests how the cause of a contact's key change is derived from its registration. */
import t from 'tap'
import { classifyKeyChange } from '../../client/messaging/contacts/key-changes.js'
import type { RecipientInfo } from '../../client/messaging/mail/mail.js'
import type { ContactRow } from '../../client/messaging/store/rows/contact-rows.js'
import {
  type Action,
  keysAllowedToLogIn,
  signRegistration,
} from '../../proto/names/registration.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'

const [first, second, third, desk, phone] = [1, 2, 3, 4, 5].map((number) =>
  p256Signer(new Uint8Array(32).fill(number)),
) as [Signer, Signer, Signer, Signer, Signer]

function addressee(
  action: Action,
  owner: Signer,
  devices: readonly Signer[],
  previousOwner?: Signer,
): RecipientInfo {
  const content = {
    federationId: new Uint8Array(32),
    epoch: 0,
    name: 'bob',
    sequence: 7,
    previous: new Uint8Array(32),
    scheme: 'native',
    ownerKey: owner.publicKey,
    devices: devices.map(({ publicKey }) => publicKey),
    homeNodes: [],
    issuedAtMs: 1,
    nonce: new Uint8Array(16),
  } as const
  const registration = signRegistration({ ...content, action }, owner, 0, previousOwner)
  return { ...content, devices: keysAllowedToLogIn(registration), registration }
}

const known: ContactRow = {
  key: 'bob',
  pinnedKey: first.publicKey,
  ownerKey: first.publicKey,
  sequence: 3,
  devices: [desk.publicKey, phone.publicKey],
  firstSeenMs: 0,
  addresses: {},
  toldUntilMs: 0,
}

t.test('classifies a key change from a single registration', async (t) => {
  const both = [desk, phone]
  t.equal(classifyKeyChange(known, addressee('rotate', second, both, first)), 'rotated')
  t.equal(classifyKeyChange(known, addressee('rotate', second, [phone], first)), 'devices-dropped')
  t.equal(classifyKeyChange(known, addressee('claim', second, [desk])), 'claimed-again')
  t.equal(classifyKeyChange(known, addressee('update', second, both)), undefined)
  t.equal(
    classifyKeyChange(known, addressee('rotate', second, both, third)),
    undefined,
    'by another key',
  )
})

t.test('keeps the cause of an unaccepted key change when another follows', async (t) => {
  const dropped: ContactRow = {
    ...known,
    ownerKey: second.publicKey,
    devices: [phone.publicKey],
    keyChange: 'devices-dropped',
  }
  const again = addressee('rotate', third, [phone], second)
  t.equal(classifyKeyChange(dropped, again), 'devices-dropped')
  t.equal(classifyKeyChange({ ...dropped, keyChange: 'claimed-again' }, again), 'claimed-again')
  t.equal(classifyKeyChange({ ...dropped, keyChange: undefined }, again), undefined)
})
