/** Tests a device that gets the Welcome of its renewal without the commit, while the sequencer is down. */
import t, { type Test } from 'tap'
import { createClub } from './club.js'
import { hour, minute } from './gaps.js'
import { queueChange } from './three-members.js'

/** Lets alice or bob, as an admin, add carol's closed device again and write. It then gets only the Welcome and the text. */
async function openWithWelcomeOnly(t: Test, admin: 'alice' | 'bob') {
  const club = await createClub(t)
  const { office, clock, alice, carol, key, [admin]: inviter } = club
  await carol.messenger.close()
  if (inviter !== alice) await alice.messenger.changeRoles(key, { promote: [admin] })
  await clock.pass(minute)
  await inviter.messenger.close()
  await queueChange(inviter, key, {
    want: 'renew',
    name: 'carol',
    deviceKey: carol.signer.publicKey,
  })
  await inviter.open()
  await clock.pass(minute)
  const sentBefore = office.accepted.length
  await inviter.messenger.sendGroup(key, 'News')
  await clock.pass(minute)
  const passing = office.accepted.filter(({ isLasting }, index) => isLasting || index >= sentBefore)
  for (const one of club.all) if (one !== carol) await one.messenger.close()
  await clock.pass(hour)
  office.silent.add('alice')
  const withheld: (() => Promise<void>)[] = []
  carol.options = {
    openMailbox: (options) =>
      office.openMailbox({
        ...options,
        async take(arrived) {
          if (passing.some(({ envelope }) => envelope === arrived.envelope))
            await options.take(arrived)
          else withheld.push(() => options.take(arrived))
        },
      }),
  }
  await carol.open()
  return { ...club, withheld }
}

t.test("an admin's Welcome counts within five minutes", async (t) => {
  const { clock, carol, key } = await openWithWelcomeOnly(t, 'alice')
  await clock.pass(4 * minute)
  t.strictSame(await carol.texts(key), ['News'])
})

t.test('a Welcome from an unknown admin is kept until his promotion arrives', async (t) => {
  const { clock, carol, key, withheld } = await openWithWelcomeOnly(t, 'bob')
  await clock.pass(4 * minute)
  t.strictSame(await carol.texts(key), [])
  for (const deliver of withheld) await deliver()
  await clock.pass(4 * minute)
  t.strictSame(await carol.texts(key), ['News'])
})
