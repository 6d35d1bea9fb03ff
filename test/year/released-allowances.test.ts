/** Tests when the year lets a new device in a group with 0.3.0 wait for the member who takes over from the admins. */
import t from 'tap'
import { ReleasedAllowances } from '../../tools/year/released-promises.js'

/** Returns the devices of bob that may wait. The only admin has left, and alice has not opened her invitation. */
function waitingDevices({
  isAliceHere = false,
  hasAliceLeaf = true,
  isReleased = false,
  successor = '',
  hasBobJoined = false,
  isCreatorRetired = false,
}) {
  const names = ['alice', 'bob', 'carol']
  const keyOf = (name) => new TextEncoder().encode(name)
  const people = names.map((name) => {
    const device = { id: `${name}-1`, isReleased, signer: { publicKey: keyOf(name) } }
    const isHere = name !== 'alice' || isAliceHere
    const devices =
      name === 'bob' && hasBobJoined ? [device, { id: 'bob-2', isReleased }] : [device]
    return {
      name,
      isHere,
      first: device,
      owned: devices.map((device) => ({ device, returnedAtMs: 0 })),
    }
  })
  const allowances = new ReleasedAllowances({
    town: { nodes: [], time: { elapsedMs: 0 } },
    people,
    stableSinceMs: 0,
    nodeLostAtMs: 0,
    retired: new Set(isCreatorRetired ? ['frank'] : []),
    ledger: {
      isGone: () => false,
      rights: { membershipRightOf: () => '', isRevoked: () => false },
    },
    decisions: { acceptedDurationMs: () => 0 },
  })
  const leaves = hasAliceLeaf ? ['alice', 'carol'] : ['carol']
  const put = {
    key: 'group',
    epoch: 1,
    roles: { admins: ['frank'], seniority: names },
    members: leaves.map((name) => ({ name, deviceKey: keyOf(name) })),
  }
  allowances.recordSaved('carol-1', [
    { table: 'groups', put },
    { table: 'conversations', put: { key: 'group', successor } },
  ])
  allowances.recordCreator('group', 'frank')
  if (hasBobJoined) allowances.recordSaved('bob-1', [{ table: 'groups', put }])
  const message = { conversation: 'group', from: 'carol', device: 'carol-1', atMs: 1 }
  return allowances.deliveryConditionsOf(message, 'bob', 2).cutOff
}

t.test('a new device may wait only while the next admin is away', async (t) => {
  t.strictSame(waitingDevices({}), ['bob-1'])
  t.strictSame(waitingDevices({ isAliceHere: true }), [])
  t.strictSame(waitingDevices({ hasAliceLeaf: false }), [])
})

t.test('a next admin on 0.3.0 who has never joined can add nobody', async (t) => {
  t.strictSame(waitingDevices({ isAliceHere: true, isReleased: true }), ['bob-1'])
})

t.test('only a writer on 0.3.0 may miss a reader who never joined a replaced group', async (t) => {
  const here = { hasAliceLeaf: false }
  t.strictSame(waitingDevices({ ...here, isReleased: true, successor: 'next' }), ['bob-1'])
  t.strictSame(waitingDevices({ ...here, isReleased: true }), [])
  t.strictSame(waitingDevices({ ...here, successor: 'next' }), [])
})

t.test("a further device on 0.3.0 may wait for a retired creator's successor", async (t) => {
  const stuck = { hasBobJoined: true, isCreatorRetired: true, isReleased: true }
  t.strictSame(waitingDevices(stuck), ['bob-2'])
  t.strictSame(waitingDevices({ ...stuck, isAliceHere: true }), [])
  t.strictSame(waitingDevices({ ...stuck, isCreatorRetired: false }), [])
  t.strictSame(waitingDevices({ ...stuck, isReleased: false }), [])
})
