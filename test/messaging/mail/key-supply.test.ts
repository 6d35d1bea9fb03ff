/** Tests publishing key packages at home nodes: they never run out unnoticed, and are never generated without limit. */
import t from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { postOffice } from '../post-office.js'

t.test(
  'publishes separate key packages at each home node, and tops them up when few are left',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const bob = await office.enter()
    const { made } = await office.open(bob, 'bob', device)
    await office.clock.settle()
    const published = (member: number) =>
      office.at(member).shelves.get(bytesToHex(device.publicKey))
    const all = [1, 2].flatMap((member) => published(member)?.packages ?? []).map(bytesToHex)
    t.equal(all.length, 50)
    t.equal(new Set(all).size, 50, 'none is at two nodes')
    t.ok([1, 2].every((member) => published(member)?.lastResort !== undefined))
    matches(t, made, { packages: 50, lastResorts: 2 })
    const sender = await office.enter()
    const take = () => office.clock.outcome(sender.mail.takeKeyPackages('bob', sender.within()))
    for (let i = 0; i < 15; i++) matches(t, await take(), [{ isLastResort: false }])
    await office.clock.pass(600_000)
    t.equal(published(2)?.packages.length, 10, 'ten are enough')
    await take()
    await office.clock.pass(600_000)
    t.equal(published(2)?.packages.length, 25)
    matches(t, made, { packages: 66, lastResorts: 2 })
  },
)

t.test(
  'checks daily, not at every login, whether a new last-resort key package is due',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2])
    const bob = await office.enter()
    const first = await office.open(bob, 'bob', device)
    await office.clock.settle()
    office.at(2).restart()
    await office.clock.pass(60_000)
    t.equal(office.at(2).logins, 2)
    t.equal(first.made.lastResorts, 1)
    await office.clock.outcome(first.mailbox.close())
    office.at(2).sessionSeconds = 86_400
    const dayMs = 86_400_000
    const timings = { pingMs: dayMs, fetchMs: dayMs, homesMs: dayMs, supplyMs: dayMs / 8 }
    const second = await office.open(bob, 'bob', device, { timings })
    await office.clock.pass(0.9 * dayMs)
    t.equal(second.made.lastResorts, 1)
    await office.clock.pass(dayMs)
    t.equal(second.made.lastResorts, 2)
  },
)

t.test('limits the key packages per day for a node that always reports none left', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  office.twist(2, (said) =>
    said.kind === 'publish-key-packages' ? { ...said, available: 0 } : said,
  )
  const { made } = await office.open(bob, 'bob', device)
  await office.clock.pass(6 * 3_600_000)
  t.equal(made.packages, 250)
  t.equal(made.lastResorts, 1)
})

t.test(
  'fetch() resolves only after key packages are published, so that others can write',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const bob = await office.enter()
    const { mailbox } = await office.open(bob, 'bob', device)
    t.ok(mailbox.homes.every((home) => !home.isSupplied))
    let published: number[] = []
    const fetching = mailbox.fetch(bob.within()).then((taken) => {
      // Check immediately, because a command exits as soon as it has fetched.
      published = [1, 2].map(
        (member) =>
          office.at(member).shelves.get(bytesToHex(device.publicKey))?.packages.length ?? 0,
      )
      return taken
    })
    t.equal(await office.clock.outcome(fetching), 0)
    t.strictSame(published, [25, 25])
    t.ok(mailbox.homes.every((home) => home.isSupplied))
    await office.clock.outcome(mailbox.close())
  },
)
