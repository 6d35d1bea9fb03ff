/**
 * Scenarios in which a stranger sends more than a recipient stores before accepting, or in which a decision to accept
 * or block must reach all of a user's devices.
 */
import { addSecondDevice, bringOnline, deliveryStatesOf, type ScriptedScenario } from './stage.js'

/** Messages that together exceed the number of characters that a client stores from a stranger. */
const longTexts = Array.from({ length: 16 }, (_, i) => `text ${i + 1}\n`.padEnd(16_000, '.'))

export const withheldMessages: ScriptedScenario = {
  describe: 'a program writes more than is kept of a stranger, and is away while it is accepted',
  away: 20,
  async run(stage) {
    const bot = await stage.person('bot')
    const bob = await stage.person('bob')
    for (const text of longTexts)
      await bot.runInSimulatedTime((rookery) => rookery.send('bob', text, { wait: 'written' }))
    await stage.days(1)
    const last = await deliveryStatesOf(bot, '@bob', longTexts.at(-1) ?? '')
    stage.expect('the last one is held', last.bob === 'held', last)
    await bot.close()
    await bob.runInSimulatedTime((rookery) => rookery.contacts.accept('bot'))
    await stage.days(stage.away)
    await bringOnline(bot, stage)
    await stage.days(2)
    const texts = await bob.texts('@bot')
    stage.expect('bob reads all', longTexts.join() === texts.join(), texts.map(headOf))
    const states = await Promise.all(longTexts.map((text) => deliveryStatesOf(bot, '@bob', text)))
    const isKnown = states.every((told) => told.bob === 'delivered')
    stage.expect('the program knows', isKnown, states)
  },
}

export const twoDevices: ScriptedScenario = {
  describe: 'one device accepts somebody, then blocks her; the other one does the same',
  away: 2,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    const tablet = await addSecondDevice(bob, stage)
    await stage.days(1)
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'hello'))
    await stage.hours(1)
    await bob.runInSimulatedTime((rookery) => rookery.contacts.accept('alice'))
    await stage.days(stage.away)
    const all = await tablet.runInSimulatedTime((rookery) => rookery.conversations())
    const standing = all.find(({ key }) => key === '@alice')?.standing
    stage.expect('the tablet has accepted her', standing === 'open', standing)
    await bob.runInSimulatedTime((rookery) => rookery.contacts.block('alice'))
    await stage.days(stage.away)
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'are you there?'))
    await stage.hours(1)
    const shown = await tablet.texts('@alice')
    stage.expect('the tablet hides what she writes', !shown.includes('are you there?'), shown)
    const told = await deliveryStatesOf(alice, '@bob', 'are you there?')
    stage.expect('she knows that it is held', told.bob === 'held', told)
    await tablet.runInSimulatedTime((rookery) => rookery.contacts.unblock('alice'))
    await stage.days(stage.away)
    for (const device of [bob, tablet]) {
      const texts = await device.texts('@alice')
      stage.expect(`${device.id} shows it now`, texts.includes('are you there?'), texts)
    }
  },
}

export const blocked: ScriptedScenario = {
  describe: 'a stranger is blocked for some days, and writes meanwhile; it comes afterwards',
  away: 3,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'hello'))
    await stage.hours(1)
    await bob.runInSimulatedTime((rookery) => rookery.contacts.block('alice'))
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'are you there?'))
    await stage.days(stage.away)
    const told = await deliveryStatesOf(alice, '@bob', 'are you there?')
    stage.expect('she knows that it is held', told.bob === 'held', told)
    const answer = await bob
      .runInSimulatedTime((rookery) => rookery.contacts.unblock('alice'))
      .catch((error: Error) => error.message)
    stage.expect('she is unblocked', typeof answer !== 'string', answer)
    await stage.days(2)
    const texts = await bob.texts('@alice')
    stage.expect('it comes now', texts.includes('are you there?'), texts)
  },
}

export const newDevice: ScriptedScenario = {
  describe:
    'somebody gets a second device while a stranger waits for an answer; it has to wait there, too',
  away: 1,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'hello'))
    await stage.days(stage.away)
    const tablet = await addSecondDevice(bob, stage)
    await stage.days(stage.away)
    for (const text of longTexts) {
      await alice.runInSimulatedTime((rookery) => rookery.send('bob', text, { wait: 'written' }))
    }
    await stage.days(stage.away)
    const all = await tablet.runInSimulatedTime((rookery) => rookery.conversations())
    const standing = all.find(({ key }) => key === '@alice')?.standing
    stage.expect('the tablet asks whether to accept her', standing === 'request', standing)
    const [onPhone, onTablet] = [await bob.texts('@alice'), await tablet.texts('@alice')]
    const isSame = onPhone.slice(1).join() === onTablet.join()
    const seen = [onPhone, onTablet].map((texts) => texts.map(headOf))
    stage.expect('both show the same texts since then', isSame, seen)
  },
}

const headOf = (text: string) => text.split('\n', 1)[0]
