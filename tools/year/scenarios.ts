/**
 * Short scripted scenarios. In each, a user, device or node is offline for a time, and fixed expectations must hold
 * afterwards.
 */
import { countTextsToOverflow } from './mailbox-quota.js'
import { missedChange } from './missed-change-scenario.js'
import { oldWelcome } from './old-welcome-scenario.js'
import {
  directCommit,
  movedByOtherDevice,
  restored,
  strandedWelcome,
} from './promptness-scenarios.js'
import type { ScenarioName } from './scenario-options.js'
import { minuteMs } from './simulated-time.js'
import {
  addSecondDevice,
  bringOnline,
  createDirectConversation,
  createGroupOfThree,
  deliveryStatesOf,
  type ScriptedScenario,
  sendToGroup,
} from './stage.js'
import { blocked, newDevice, twoDevices, withheldMessages } from './stranger-scenarios.js'

const fork: ScriptedScenario = {
  describe: 'somebody is invited to a group while a member is away; then all read each other',
  away: 18,
  async run(stage) {
    const { alice, bob, carol, key } = await createGroupOfThree(stage)
    const dave = await stage.person('dave')
    await sendToGroup(carol, key, 'carol: I am off')
    await stage.hours(1)
    await carol.close()
    await stage.days(2)
    await alice.runInSimulatedTime((rookery) => rookery.groups.invite(key, ['dave']))
    await stage.hours(1)
    await dave.runInSimulatedTime((rookery) => rookery.groups.accept(key))
    await stage.days(stage.away - 3)
    await sendToGroup(bob, key, 'bob: carol is back tomorrow')
    await stage.days(1)
    await bringOnline(carol, stage)
    await stage.days(1)
    const people = { alice, bob, carol, dave }
    for (const [name, device] of Object.entries(people)) {
      await sendToGroup(device, key, `${name}: who reads this?`)
      await stage.hours(1)
    }
    await stage.days(2)
    for (const [reader, device] of Object.entries(people)) {
      const texts = await device.texts(key)
      for (const name of Object.keys(people)) {
        const times = texts.filter((text) => text === `${name}: who reads this?`).length
        stage.expect(`${reader} reads ${name} once`, times === 1, texts)
      }
    }
    const late = (await carol.texts(key)).includes('bob: carol is back tomorrow')
    const states = await deliveryStatesOf(bob, key, 'bob: carol is back tomorrow')
    stage.expect(
      'bob knows whether carol has read him',
      late === (states.carol === 'delivered'),
      states,
    )
  },
}

const senderAway: ScriptedScenario = {
  describe:
    'somebody writes and goes on holiday; her texts are read the next day, and she is told so',
  away: 16,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    const carol = await stage.person('carol')
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'old times'))
    await stage.town.time.pass(minuteMs)
    await bob.close()
    await carol.close()
    const { key } = await alice.runInSimulatedTime((rookery) =>
      rookery.groups.create('Walks', ['bob', 'carol']),
    )
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'see you'))
    await sendToGroup(alice, key, 'bye all')
    await stage.town.time.pass(minuteMs)
    await alice.close()
    await stage.days(1)
    await bob.open()
    await carol.open()
    await stage.days(stage.away - 1)
    await bringOnline(alice, stage)
    await stage.days(2)
    stage.expect('bob has her text', (await bob.texts('@alice')).includes('see you'))
    for (const device of [bob, carol]) {
      stage.expect(
        `${device.name} has that to the group`,
        (await device.texts(key)).includes('bye all'),
      )
    }
    const toBob = await deliveryStatesOf(alice, '@bob', 'see you')
    const toAll = await deliveryStatesOf(alice, key, 'bye all')
    stage.expect('she knows that bob has it', toBob.bob === 'delivered', toBob)
    stage.expect(
      'and that all have the other',
      toAll.bob === 'delivered' && toAll.carol === 'delivered',
      toAll,
    )
    const group = await alice.runInSimulatedTime(async (rookery) =>
      (await rookery.messenger()).conversation(key),
    )
    stage.expect(
      'they are still in the group',
      group?.members.join() === 'bob,carol',
      group?.members,
    )
  },
}

const newcomer: ScriptedScenario = {
  describe: 'somebody new writes three texts to a person who is away; then both know what came',
  away: 16,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    await bob.close()
    const days = [1, Math.round(0.4 * stage.away), Math.round(0.75 * stage.away)]
    let today = 0
    for (const day of [...days, stage.away]) {
      await stage.days(day - today)
      today = day
      if (day < stage.away)
        await alice.runInSimulatedTime((rookery) => rookery.send('bob', `of day ${day}`))
    }
    await bringOnline(bob, stage)
    await stage.days(2)
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'welcome back'))
    await stage.days(1)
    const shown: string[] = await bob.texts('@alice').catch(() => [])
    stage.expect('bob reads what she writes now', shown.includes('welcome back'), shown)
    for (const text of days.map((day) => `of day ${day}`)) {
      const { bob: state } = await deliveryStatesOf(alice, '@bob', text)
      const isTruthful = shown.includes(text)
        ? state === 'delivered'
        : state === 'expired' || state === 'failed'
      stage.expect(`she knows what became of the text ${text}`, isTruthful, { state, shown })
    }
  },
}

const nodeAway: ScriptedScenario = {
  describe: 'the only node was off for weeks; a text that is written then waits there for days',
  away: 20,
  members: 1,
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    await alice.close()
    await bob.close()
    const [node] = stage.town.nodes
    await node?.stop()
    await stage.days(stage.away)
    await node?.start()
    await stage.town.time.pass(minuteMs)
    await alice.open()
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'after the pause'))
    await stage.days(4)
    const waiting = await deliveryStatesOf(alice, '@bob', 'after the pause')
    stage.expect('the text waits for him', waiting.bob === 'stored', waiting)
    await bringOnline(bob, stage)
    await stage.days(1)
    const shown = await bob.texts('@alice')
    stage.expect('bob reads it', shown.includes('after the pause'), shown)
    const states = await deliveryStatesOf(alice, '@bob', 'after the pause')
    stage.expect('she knows', states.bob === 'delivered', states)
  },
}

const stale: ScriptedScenario = {
  describe: 'somebody new writes first to a person who is away, and invites him to a group',
  away: 31,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    await bob.close()
    await stage.days(stage.away)
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'hello'))
    await stage.hours(1)
    const states = await deliveryStatesOf(alice, '@bob', 'hello')
    stage.expect('the text waits for him', states.bob === 'stored', states)
    const made = await alice
      .runInSimulatedTime((rookery) => rookery.groups.create('Walks', ['bob']))
      .then(
        ({ key }) => ({ key }),
        (error: Error) => ({ key: '', reason: error.message }),
      )
    stage.expect('he is in the group', made.key !== '', made)
    await bringOnline(bob, stage)
    await stage.days(1)
    const shown = await bob.texts('@alice')
    stage.expect('bob reads it', shown.includes('hello'), shown)
  },
}

const sequencerGone: ScriptedScenario = {
  describe: 'the node that orders the changes of a pair is gone for good; a new device gets in',
  away: 3,
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    const [home] = await alice.runInSimulatedTime((rookery) => rookery.homeNodes.list())
    const key = Buffer.from(home?.node ?? []).toString('hex')
    await stage.town.nodes.find((node) => node.key === key)?.stop()
    await stage.days(stage.away)
    for (const device of [alice, bob]) {
      await device.runInSimulatedTime(async (rookery) => {
        const homes = await rookery.homeNodes.list()
        const gone = homes.find(({ node }) => Buffer.from(node).toString('hex') === key)
        if (gone) await rookery.homeNodes.move(gone.node, { leaveSilent: () => true })
      })
    }
    const tablet = await addSecondDevice(bob, stage)
    await stage.days(3)
    await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'to all devices'))
    await stage.days(1)
    for (const device of [bob, tablet]) {
      const texts: string[] = await device.texts('@alice').catch(() => [])
      stage.expect(`${device.id} has it`, texts.includes('to all devices'), texts)
    }
  },
}

const lateMember: ScriptedScenario = {
  describe: 'a group is made with somebody who is away for long; he reads it when he is back',
  away: 20,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    const carol = await stage.person('carol')
    await bob.close()
    await stage.days(1)
    const { key } = await alice.runInSimulatedTime((rookery) =>
      rookery.groups.create('Walks', ['bob', 'carol']),
    )
    await stage.town.time.pass(minuteMs)
    await carol.runInSimulatedTime((rookery) => rookery.groups.accept(key))
    await stage.days(9)
    await sendToGroup(carol, key, 'while bob is away')
    await stage.days(Math.max(0, stage.away - 10))
    await bringOnline(bob, stage)
    await stage.days(4)
    await sendToGroup(alice, key, 'welcome back')
    await stage.days(2)
    const groups = await bob.runInSimulatedTime((rookery) => rookery.groups.list())
    const walks = groups.find(({ title }) => title === 'Walks')
    const texts: string[] = walks === undefined ? [] : await bob.texts(walks.key)
    const members = await alice.runInSimulatedTime(
      async (rookery) => (await rookery.messenger()).conversation(key)?.members,
    )
    // If Bob could not be added, he must not be listed as a member.
    const isTruthful = texts.includes('welcome back') || members?.includes('bob') === false
    stage.expect('bob reads the group, or is none of its members', isTruthful, { members, texts })
    for (const [device, text] of [
      [carol, 'while bob is away'],
      [alice, 'welcome back'],
    ] as const) {
      const states = await deliveryStatesOf(device, key, text)
      const isKnown = texts.includes(text) === (states.bob === 'delivered')
      stage.expect(`${device.name} knows what became of '${text}'`, isKnown, states)
    }
  },
}

const moved: ScriptedScenario = {
  describe: 'somebody with two devices moves to another home node; both get what is written then',
  away: 1,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    const tablet = await addSecondDevice(alice, stage)
    await bob.runInSimulatedTime((rookery) => rookery.send('alice', 'before'))
    await stage.days(2)
    for (let times = 1; times <= 3; times++) {
      await alice.runInSimulatedTime(async (rookery) => {
        const [home] = await rookery.homeNodes.list()
        if (home !== undefined) await rookery.homeNodes.move(home.node)
      })
      await stage.days(stage.away)
      await bob.runInSimulatedTime((rookery) => rookery.send('alice', `after ${times}`))
      const newcomer = await stage.person(`newcomer-${times}`)
      await newcomer.runInSimulatedTime((rookery) => rookery.send('alice', 'hello'))
      await stage.days(1)
      for (const device of [alice, tablet]) {
        const texts: string[] = await device.texts('@bob')
        stage.expect(`${device.id} has 'after ${times}'`, texts.includes(`after ${times}`), texts)
        const hello: string[] = await device.texts(`@${newcomer.name}`).catch(() => [])
        stage.expect(`${device.id} has that of ${newcomer.name}`, hello.includes('hello'), hello)
      }
    }
  },
}

const movedWithout: ScriptedScenario = {
  describe:
    'somebody moves to another home node while her second device is away; it has every text when it is back',
  away: 3,
  async run(stage) {
    const alice = await stage.person('alice')
    const bob = await stage.person('bob')
    const tablet = await addSecondDevice(alice, stage)
    await bob.runInSimulatedTime((rookery) => rookery.send('alice', 'before'))
    await stage.days(1)
    await tablet.close()
    await bob.runInSimulatedTime((rookery) => rookery.send('alice', 'while it is off'))
    await stage.hours(1)
    await alice.runInSimulatedTime(async (rookery) => {
      const [home] = await rookery.homeNodes.list()
      if (home !== undefined) await rookery.homeNodes.move(home.node)
    })
    await stage.days(stage.away)
    await bringOnline(tablet, stage)
    for (const device of [alice, tablet]) {
      const texts = await device.texts('@bob')
      const times = texts.filter((text) => text === 'while it is off').length
      stage.expect(`${device.id} shows it once`, times === 1, texts)
    }
    const states = await deliveryStatesOf(bob, '@alice', 'while it is off')
    stage.expect('its writer knows', states.alice === 'delivered', states)
  },
}

const left: ScriptedScenario = {
  describe:
    'somebody writes to a group and leaves it; a member who was away reads that, and she is not told otherwise',
  away: 3,
  async run(stage) {
    const { alice, bob, carol, key } = await createGroupOfThree(stage)
    await carol.close()
    await sendToGroup(alice, key, 'bye all')
    await stage.days(1)
    await alice.runInSimulatedTime((rookery) => rookery.groups.leave(key))
    await stage.days(stage.away)
    await bringOnline(carol, stage)
    await stage.days(4)
    for (const reader of [bob, carol]) {
      const texts = await reader.texts(key)
      const states = (await deliveryStatesOf(alice, key, 'bye all'))[reader.name]
      // Alice has left the group and gets no more receipts, so `stored` is truthful whether or not the message was
      // read.
      const isTruthful =
        states === 'stored' || texts.includes('bye all') === (states === 'delivered')
      stage.expect(`she knows whether ${reader.name} has read her`, isTruthful, {
        told: states,
        texts,
      })
    }
  },
}

const fullMailbox: ScriptedScenario = {
  describe:
    'somebody gets more than her mailbox has room for while she is away; all comes when she is back',
  away: 11,
  async run(stage) {
    const { alice, bob } = await createDirectConversation(stage)
    await bob.close()
    // A euro sign takes three bytes, so that all messages fit on one page of the history.
    const length = countTextsToOverflow(3 * 16_000)
    const texts = Array.from({ length }, (_, i) => `text ${i + 1}\n`.padEnd(16_000, '€'))
    for (const text of texts)
      await alice.runInSimulatedTime((rookery) => rookery.send('bob', text, { wait: 'written' }))
    await stage.days(stage.away)
    const last = await deliveryStatesOf(alice, '@bob', texts.at(-1) ?? '')
    stage.expect('the last message waits for space', last.bob === 'waiting', last)
    await bringOnline(bob, stage)
    await stage.days(2)
    const shown = await bob.texts('@alice')
    const missing = texts.filter((text) => !shown.includes(text)).map((text) => text.slice(0, 8))
    stage.expect('bob reads all', missing.length === 0, missing)
    const states: Record<string, number> = {}
    for (const text of texts) {
      const { bob: state = '' } = await deliveryStatesOf(alice, '@bob', text)
      states[state] = (states[state] ?? 0) + 1
    }
    stage.expect('she knows', states.delivered === texts.length, states)
  },
}

export const scenarios: Readonly<Record<ScenarioName, ScriptedScenario>> = {
  fork,
  'sender-away': senderAway,
  newcomer,
  'node-away': nodeAway,
  stale,
  'order-gone': sequencerGone,
  'missed-change': missedChange,
  restored,
  'direct-commit': directCommit,
  'moved-by-other-device': movedByOtherDevice,
  'stranded-welcome': strandedWelcome,
  'old-welcome': oldWelcome,
  moved,
  'moved-without': movedWithout,
  'late-member': lateMember,
  left,
  'full-mailbox': fullMailbox,
  held: withheldMessages,
  'two-devices': twoDevices,
  blocked,
  'new-device': newDevice,
}
