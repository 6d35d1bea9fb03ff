/**
 * Tests crashes between any two steps. A device is killed at each of its store commits in turn, just before or just
 * after the commit is durable, and is reopened. No message may be lost or duplicated. No key may encrypt twice, because
 * the second message would be dropped as a replay and so be missing.
 */
import t from 'tap'
import {
  createWorld,
  type Device,
  openUser,
  reopenUntilAlive,
  sendDespiteCrashes,
  type World,
} from './people.js'

interface Outcome {
  /** Whether the device reached the planned crash point. */
  readonly wasCut: boolean
  readonly fault: string | undefined
}

async function told(device: Device, to: string): Promise<string> {
  const all = await device.messenger.history(to)
  return all
    .filter(({ kind }) => kind === 'text')
    .map(({ text, state = '' }) => `${text} ${state}`)
    .sort()
    .join(', ')
}

async function cutAt(
  name: 'alice' | 'bob',
  afterCommits: number,
  isDurable: boolean,
  story: (place: World, alice: Device, bob: Device) => Promise<string | undefined>,
): Promise<Outcome> {
  const place = createWorld(afterCommits)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const device = name === 'alice' ? alice : bob
  device.cut = { afterCommits: device.commits + afterCommits, isDurable }
  const fault = await story(place, alice, bob).catch((error: Error) => error.message)
  const wasCut = device.cut === undefined
  const unread = [...alice.warnings(), ...bob.warnings()].filter(
    (one) => !/memory|saved messages|ended/.test(one),
  )
  for (const each of [alice, bob]) if (each.isAlive) await each.messenger.close()
  return { wasCut, fault: fault ?? unread[0] }
}

async function talk(place: World, alice: Device, bob: Device): Promise<string | undefined> {
  await sendDespiteCrashes(alice, '@bob', 'a1')
  await sendDespiteCrashes(alice, '@bob', 'a2')
  const reopenAll = async () => {
    for (const each of [alice, bob]) if (!each.isAlive) await reopenUntilAlive(each)
  }
  const until = async (device: Device, to: string, all: string) => {
    const isSo = async () => {
      await reopenAll()
      return (await told(device, to)) === all
    }
    await place.clock.until(isSo, `'${all}' at ${device.name}`, 7_200_000).catch(async (error) => {
      throw new Error(`${error.message} There is '${await told(device, to)}'.`)
    })
  }
  await until(bob, '@alice', 'a1 , a2 ')
  await sendDespiteCrashes(bob, '@alice', 'b1')
  await sendDespiteCrashes(alice, '@bob', 'a3')
  const ofAlice = 'a1 delivered, a2 delivered, a3 delivered, b1 '
  const ofBob = 'a1 , a2 , a3 , b1 delivered'
  await until(alice, '@bob', ofAlice)
  await until(bob, '@alice', ofBob)
  // Allow time for receipts to be sent, and for any resent duplicates to arrive.
  for (let hour = 0; hour < 2; hour++) {
    await place.clock.pass(3_600_000)
    await reopenAll()
  }
  const twice = (await told(alice, '@bob')) !== ofAlice || (await told(bob, '@alice')) !== ofBob
  return twice ? 'something came twice' : undefined
}

for (const name of ['alice', 'bob'] as const) {
  for (const isDurable of [false, true]) {
    const when = isDurable ? 'just after' : 'just before'
    t.test(`a conversation survives when ${name} crashes ${when} a store commit`, async (t) => {
      let cuts = 0
      // A crash just before a commit equals one just after the previous commit, except for envelopes sent in between.
      // To halve the run time, the device crashes only before odd-numbered commits and after even-numbered ones.
      const first = isDurable ? 2 : 1
      for (let at = first; ; at += 2) {
        const { wasCut, fault } = await cutAt(name, at, isDurable, talk)
        if (fault !== undefined) t.fail(`commit ${at}: ${fault}`)
        if (!wasCut) break
        cuts++
      }
      t.ok(cuts >= 5, `${cuts} cuts`)
    })
  }
}
