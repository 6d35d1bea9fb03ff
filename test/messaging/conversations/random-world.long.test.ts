/**
 * A seeded random test with six users, two of whom have two devices. They exchange direct and group messages over a
 * mixnet that loses, duplicates and reorders, while devices crash and restart at arbitrary store commits. They also
 * react to, edit and delete messages. In the end each message must be on each recipient device exactly once and
 * identical everywhere, and its sender must know that it was delivered.
 */
import t from 'tap'
import type { Message } from '../../../client/messaging/events.js'
import {
  counted,
  createWorld,
  type Device,
  openDevices,
  reopenUntilAlive,
  sendDespiteCrashes,
  type World,
} from './people.js'

const names = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank']
const rounds = 10

class Town {
  readonly devices: Device[] = []
  readonly groups: string[] = []
  #texts = 0
  #amended = 0
  amendments = 0

  constructor(readonly place: World) {}

  async settle(): Promise<void> {
    for (const [i, name] of names.entries()) {
      this.devices.push(...(await openDevices(this.place, name, i < 2 ? 2 : 1)))
    }
  }

  draw(below: number): number {
    const [a = 0, b = 0] = this.place.random(2)
    return (a * 256 + b) % below
  }

  pick<T>(all: readonly T[]): T {
    const one = all[this.draw(all.length)]
    if (one === undefined) throw new Error('Nothing to pick from.')
    return one
  }

  async begin(): Promise<void> {
    const [alice, , bob] = this.devices
    if (alice === undefined || bob === undefined) throw new Error('Nobody lives here.')
    this.groups.push(await alice.messenger.createGroup('Walks', ['bob', 'carol']))
    this.groups.push(await bob.messenger.createGroup('Books', ['dave', 'erin', 'alice']))
  }

  /** Has a random device send a message, and may schedule a crash at one of a device's next store commits. */
  async live(): Promise<void> {
    const device = this.pick(this.devices)
    const text = `${device.name} ${++this.#texts}`
    const group = this.pick(this.groups)
    const isIn = await this.isIn(device, group)
    if (isIn && this.draw(2) === 0) await sendDespiteCrashes(device, group, text)
    else
      await sendDespiteCrashes(
        device,
        `@${this.pick(names.filter((one) => one !== device.name))}`,
        text,
      )
    if (this.draw(3) === 0) {
      const victim = this.pick(this.devices)
      victim.cut = {
        afterCommits: victim.commits + 1 + this.draw(6),
        isDurable: this.draw(2) === 0,
      }
    }
  }

  /** Has a random device react to a recent message, or edit or delete it if it is its own. */
  async amend(): Promise<void> {
    const device = this.pick(this.devices)
    if (!device.isAlive) await reopenUntilAlive(device)
    const open = device.messenger.conversations().filter(({ standing }) => standing === 'open')
    if (open.length === 0) return
    const last = await device.messenger.history(this.pick(open).key, { limit: 5 })
    const texts = last.filter(({ kind }) => kind === 'text')
    if (texts.length === 0) return
    const { key, text, sender } = this.pick(texts)
    const what = sender === device.name ? this.draw(4) : 0
    try {
      if (what === 3) await device.messenger.deleteForAll(key)
      else if (what > 0) await device.messenger.edit(key, `${text}, ${++this.#amended}`)
      else await device.messenger.react(key, this.pick(['👍', '🎉', '']))
      this.amendments += 1
    } catch (error) {
      if (device.isAlive) throw error
    }
  }

  /** Returns the messages that differ between the devices that have them. */
  async differences(): Promise<string[]> {
    const views = new Map<string, Set<string>>()
    for (const device of this.devices) {
      for (const { key } of device.messenger.conversations()) {
        for (const message of await device.messenger.history(key, { limit: 200 })) {
          const { id, sender, kind, note, text, reactions } = message
          if (kind === 'note' && note !== 'deleted') continue
          const seen = views.get(`${sender}/${id}`) ?? new Set()
          views.set(`${sender}/${id}`, seen.add(JSON.stringify([text, note, reactions])))
        }
      }
    }
    return [...views.values()].filter(({ size }) => size > 1).map((all) => [...all].join(' or '))
  }

  /** Moves alice to other home nodes, away from the sequencer of her group. */
  moveAlice(): void {
    const { office } = this.place
    const homeNodes = [201, 202].map((number) => new Uint8Array(32).fill(number))
    office.setHomeNodes('alice', homeNodes)
  }

  /** Has two members invite guests concurrently, so that one commit loses its slot. */
  async inviteTwice(): Promise<void> {
    const [walks = ''] = this.groups
    for (const [name, guest] of [
      ['alice', 'dave'],
      ['carol', 'erin'],
    ] as const) {
      const device = this.devices.find((one) => one.name === name)
      if (device === undefined) throw new Error('Nobody there.')
      for (;;) {
        await this.revive()
        await this.isIn(device, walks)
        if (
          await device.messenger.invite(walks, [guest]).then(
            () => true,
            () => false,
          )
        )
          break
        if (device.isAlive) await this.place.clock.pass(60_000)
      }
    }
  }

  async isIn(device: Device, group: string): Promise<boolean> {
    if (!device.isAlive) await reopenUntilAlive(device)
    const standing = device.messenger.conversation(group)?.standing
    if (standing === 'request') await device.messenger.acceptRequest(group).catch(() => undefined)
    return standing === 'open' || standing === 'request'
  }

  async revive(): Promise<void> {
    for (const device of this.devices) if (!device.isAlive) await reopenUntilAlive(device)
  }

  async messages(device: Device): Promise<Message[]> {
    const all: Message[] = []
    for (const { key } of device.messenger.conversations()) {
      all.push(...(await device.messenger.history(key, { limit: 200 })))
    }
    return all.filter(({ kind }) => kind === 'text')
  }

  async faults(): Promise<string[]> {
    const faults: string[] = []
    const held = new Map<Device, Message[]>()
    for (const device of this.devices) held.set(device, await this.messages(device))
    for (const [device, messages] of held) {
      for (const [text, count] of Object.entries(counted(messages.map((one) => one.text)))) {
        if (count > 1) faults.push(`'${text}' is ${count} times at ${device.name}`)
      }
      // Messages from the user's other devices are the responsibility of those devices.
      for (const message of messages.filter((one) => one.direction === 'out')) {
        const isFor = (one: Device) =>
          one.name === device.name || message.deliveries?.[one.name] !== undefined
        for (const other of this.devices.filter(isFor)) {
          const isThere = held.get(other)?.some(({ text }) => text === message.text)
          if (!isThere) faults.push(`'${message.text}' is missing at a device of ${other.name}`)
        }
      }
    }
    return faults
  }

  /** Returns the messages that the sending device does not see as delivered to all recipients. */
  async undelivered(): Promise<string[]> {
    const open: string[] = []
    for (const device of this.devices) {
      for (const message of await this.messages(device)) {
        const isAuthor = device.events.some(
          (event) =>
            event.kind === 'message' &&
            event.message.key === message.key &&
            event.message.state === 'waiting',
        )
        if (isAuthor && message.state !== 'delivered') {
          open.push(`'${message.text}' is ${JSON.stringify(message.deliveries)}`)
        }
      }
    }
    return open
  }
}

for (const seed of [11]) {
  t.test(
    `seed ${seed}: every message arrives exactly once, states are accurate, and groups agree`,
    async (t) => {
      const place = createWorld(seed)
      const town = new Town(place)
      await town.settle()
      const beginning = town.begin()
      await place.clock.until(() => town.groups.length === 2, 'two groups')
      await beginning
      place.office.faults = { loss: 0.08, repeat: 0.1, reorder: 0.3, delayMsMax: 3_000 }
      for (let round = 0; round < rounds; round++) {
        for (let i = 0; i < 3; i++) {
          await town.live()
          await town.amend()
        }
        await place.clock.pass(town.draw(30_000))
        if (round === rounds / 2) {
          town.moveAlice()
          await town.inviteTwice()
        }
        await town.revive()
      }
      for (const device of town.devices) device.cut = undefined
      await town.revive()
      await place.clock.pass(3_600_000)
      // Each member sends a last message to each group. A device on a forked state would not receive it.
      for (const group of town.groups) {
        for (const device of town.devices) {
          if (await town.isIn(device, group))
            await sendDespiteCrashes(device, group, `last of ${device.address} in ${group}`)
        }
      }
      // Copies for the sender's own devices arrive after a node has reported delivery to all others, so wait for both.
      const isCalm = async () =>
        (await town.undelivered()).length === 0 &&
        (await town.faults()).length === 0 &&
        (await town.differences()).length === 0
      await place.clock.until(isCalm, 'calm', 2 * 86_400_000).catch(() => undefined)
      t.strictSame(await town.undelivered(), [], 'every sender knows')
      t.strictSame(await town.faults(), [], 'every text once')
      t.strictSame(await town.differences(), [], 'the same everywhere')
      t.ok(town.amendments > rounds)
      for (const group of town.groups) {
        const views = town.devices.flatMap((device) => {
          const seen = device.messenger.conversation(group)
          return seen ? [[device.name, ...seen.members].sort().join()] : []
        })
        t.equal(
          new Set(views).size,
          1,
          `all see the same members: ${[...new Set(views)].join(' / ')}`,
        )
      }
      const walks = town.devices[0]?.messenger.conversation(town.groups[0] ?? '')
      t.strictSame(walks?.members, ['bob', 'carol', 'dave', 'erin'])
      const unread = town.devices
        .flatMap((one) => one.warnings())
        .filter((one) => !/memory|ended/.test(one))
      t.strictSame(unread, [])
      const closing = town.devices.map((device) => device.messenger.close())
      await place.clock.pass(60_000)
      await Promise.all(closing)
    },
  )
}
