/** A scenario in which a group changes while two members are offline, and its sequencer is down when they return. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  bringOnline,
  createGroupOfThree,
  deliveryStatesOf,
  type ScriptedScenario,
  sendToGroup,
} from './stage.js'

export const missedChange: ScriptedScenario = {
  describe:
    'a group changes twice while its creator and a newcomer are away; when they are back, the node that ordered that is off',
  away: 5,
  async run(stage) {
    const { alice, bob, carol, key } = await createGroupOfThree(stage)
    const dave = await stage.person('dave')
    const { sequencer = new Uint8Array() } = (await alice.memory?.get('groups', key)) ?? {}
    for (const device of [alice, dave]) await device.close()
    await bob.runInSimulatedTime((rookery) => rookery.groups.invite(key, ['dave']))
    await bob.runInSimulatedTime((rookery) => rookery.groups.remove(key, 'carol'))
    await stage.hours(1)
    await carol.close()
    await stage.town.nodes.find((node) => node.key === bytesToHex(sequencer))?.stop()
    await stage.days(stage.away)
    for (const device of [alice, dave]) await bringOnline(device, stage)
    const text = 'bob: who reads this?'
    await sendToGroup(bob, key, text)
    await stage.hours(2)
    for (const reader of [alice, dave]) {
      const texts = await reader.texts(key)
      stage.expect(`${reader.name} reads bob`, texts.join() === text, texts)
    }
    const states = await deliveryStatesOf(bob, key, text)
    stage.expect(
      'bob knows that',
      states.alice === 'delivered' && states.dave === 'delivered',
      states,
    )
  },
}
