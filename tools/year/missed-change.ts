/** A scenario in which a group changes while two members are offline, and its sequencer is down when they return. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { back, groupOfThree, type Scenario, say, toldOf } from './stage.js'

export const missedChange: Scenario = {
  describe:
    'a group changes twice while its creator and a newcomer are away; when they are back, the node that ordered that is off',
  away: 5,
  async run(stage) {
    const { alice, bob, carol, key } = await groupOfThree(stage)
    const dave = await stage.person('dave')
    const { sequencer = new Uint8Array() } = (await alice.memory?.get('groups', key)) ?? {}
    for (const device of [alice, dave]) await device.close()
    await bob.do((one) => one.groups.invite(key, ['dave']))
    await bob.do((one) => one.groups.remove(key, 'carol'))
    await stage.hours(1)
    await carol.close()
    await stage.town.nodes.find((node) => node.key === bytesToHex(sequencer))?.stop()
    await stage.days(stage.away)
    for (const device of [alice, dave]) await back(device, stage)
    const text = 'bob: who reads this?'
    await say(bob, key, text)
    await stage.hours(2)
    for (const reader of [alice, dave]) {
      const texts = await reader.texts(key)
      stage.expect(`${reader.name} reads bob`, texts.join() === text, texts)
    }
    const told = await toldOf(bob, key, text)
    stage.expect('bob knows that', told.alice === 'delivered' && told.dave === 'delivered', told)
  },
}
