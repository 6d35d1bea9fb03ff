/** Scenarios in which a message must be shown at once, because its author is not there to send it again. */
import { chmodSync, cpSync, renameSync, rmSync } from 'node:fs'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Device } from './device.js'
import { minuteMs } from './simulated-time.js'
import {
  addSecondDevice,
  createDirectConversation,
  type ScenarioContext,
  type ScriptedScenario,
} from './stage.js'

async function expectSoon(
  stage: ScenarioContext,
  reader: Device,
  chat: string,
  text: string,
): Promise<void> {
  await stage.town.time.pass(minuteMs)
  const texts = await reader.texts(chat)
  stage.expect(`${reader.id} shows '${text}'`, texts.includes(text), texts)
}

export const restored: ScriptedScenario = {
  describe: 'a restored folder writes while the node that would confirm its new keys is off',
  away: 0,
  store: 'sqlite',
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    await stage.hours(2)
    const copy = `${bob.folder}-copy`
    await bob.editStoreWhileStopped(async () => cpSync(bob.folder, copy, { recursive: true }))
    const [group] = (await bob.memory?.all('groups')) ?? []
    await stage.town.nodes.find(({ key }) => group && key === bytesToHex(group.sequencer))?.stop()
    for (let i = 0; i < 5; i++) await bob.runInSimulatedTime((one) => one.send('alice', 'lost'))
    await stage.hours(1)
    await bob.close()
    rmSync(bob.folder, { recursive: true })
    renameSync(copy, bob.folder)
    chmodSync(bob.folder, 0o700)
    await alice.close()
    await bob.open()
    await stage.town.time.pass(minuteMs)
    await bob.runInSimulatedTime((one) => one.send('alice', 'restored'))
    await bob.close()
    await alice.open()
    await expectSoon(stage, alice, '@bob', 'restored')
  },
}

export const movedByOtherDevice: ScriptedScenario = {
  describe: 'one of two devices moves the name to another home node',
  away: 0,
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    const laptop = await addSecondDevice(bob, stage)
    await stage.hours(2)
    await laptop.restart()
    await bob.runInSimulatedTime(async ({ homeNodes }) => {
      const [home] = await homeNodes.list()
      if (home !== undefined) await homeNodes.move(home.node)
    })
    await alice.restart()
    await alice.runInSimulatedTime((one) => one.send('bob', 'after the move'))
    await expectSoon(stage, laptop, '@alice', 'after the move')
  },
}

export const strandedWelcome: ScriptedScenario = {
  describe: 'a first message waits at a home node that goes off, and a second one at another',
  away: 0,
  async run(stage) {
    const [alice, bob] = [await stage.person('alice'), await stage.person('bob')]
    await bob.close()
    await alice.runInSimulatedTime((one) => one.send('bob', 'first'))
    await stage.town.time.pass(minuteMs)
    const { takenBy } = (await alice.memory?.all('outbox'))?.find(({ invited }) => invited) ?? {}
    await stage.town.nodes.find(({ key }) => takenBy && key === bytesToHex(takenBy))?.stop()
    await alice.runInSimulatedTime((one) => one.send('bob', 'second'))
    await alice.close()
    await bob.open()
    await expectSoon(stage, bob, '@alice', 'second')
  },
}

export const directCommit: ScriptedScenario = {
  describe: 'a user returns while the node is off that has the new keys of a direct conversation',
  away: 0,
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    await alice.close()
    await addSecondDevice(bob, stage)
    await stage.hours(2)
    const [group] = (await bob.memory?.all('groups')) ?? []
    await stage.town.nodes.find(({ key }) => group && key === bytesToHex(group.sequencer))?.stop()
    await bob.runInSimulatedTime((one) => one.send('alice', 'with new keys'))
    await stage.town.time.pass(5 * minuteMs)
    await alice.open()
    await expectSoon(stage, alice, '@bob', 'with new keys')
  },
}
