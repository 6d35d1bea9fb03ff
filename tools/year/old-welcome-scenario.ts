/** A scenario in which a user returns to Welcomes that are older than the normal retention. */
import { minuteMs } from './simulated-time.js'
import { createGroupOfThree, type ScriptedScenario, sendToGroup } from './stage.js'

export const oldWelcome: ScriptedScenario = {
  describe:
    'somebody is invited to a group and a direct chat while away; he returns weeks later, when nobody else is online',
  away: 65,
  async run(stage) {
    const { alice, bob, carol, key } = await createGroupOfThree(stage)
    const dave = await stage.person('dave')
    const write = async (text: string) => {
      await sendToGroup(bob, key, text)
      await bob.runInSimulatedTime((rookery) => rookery.send('dave', text))
      await stage.hours(1)
    }
    const expectTexts = async (expected: string) => {
      for (const conversation of [key, '@bob']) {
        const texts = await dave.texts(conversation).catch(() => [])
        stage.expect(`dave reads ${expected} in ${conversation}`, texts.join() === expected, texts)
      }
    }
    await stage.hours(1)
    await dave.close()
    await alice.runInSimulatedTime((rookery) => rookery.groups.invite(key, ['dave']))
    await alice.runInSimulatedTime((rookery) => rookery.groups.remove(key, 'carol'))
    await stage.hours(1)
    await write('early')
    for (const device of [alice, carol]) await device.close()
    await stage.days(stage.away - 8)
    await write('late')
    const { groups = [] } = (await bob.memory?.get('conversations', '@dave')) ?? {}
    stage.expect('bob has not recreated the direct chat', groups.length === 1, groups)
    await bob.close()
    await stage.days(8)
    await dave.open()
    await stage.town.time.pass(2 * minuteMs)
    await expectTexts('late')
    await dave.runInSimulatedTime((rookery) => rookery.groups.accept(key))
    await dave.runInSimulatedTime((rookery) => rookery.acceptRequest('@bob'))
    await bob.open()
    await stage.hours(4)
    await expectTexts('early,late')
  },
}
