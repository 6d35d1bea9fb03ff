/** A group for tests in which admins, devices and nodes come and go. */
import type { Test } from 'tap'
import { createSettledGroup, day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { Device, register } from './people.js'

/** Creates a settled group of the admin alice, bob and carol, at nodes of the current version. */
export async function createWalks(t: Test) {
  const group = await createSettledGroup(6621)
  const { world, clock, alice, bob, phone, laptop, key } = group
  const { office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  closeAtEnd(t, alice, bob, phone, laptop)
  /** Registers a new device beside `kept`. */
  const addDevice = async (name: string, ...kept: Device[]) => {
    const device = new Device(world, name)
    const { sequence, ownerKey } = office.registered(name)
    register(world, name, [...kept, device], sequence + 1, ownerKey)
    await device.open()
    closeAtEnd(t, device)
    return device
  }
  const expectAllRead = async (text: string, writer: Device, ...readers: Device[]) => {
    if (writer.messenger.conversation(key)?.standing === 'request')
      await writer.messenger.acceptRequest(key)
    await writer.messenger.sendGroup(key, text)
    await clock.pass(hour)
    for (const reader of readers) t.equal((await reader.texts(key)).at(-1), text, reader.name)
  }
  const restrict = async () => {
    await alice.messenger.changeRoles(key, { restrict: ['rename', 'timer'] })
    await clock.pass(minute)
  }
  const changeSettings = async ({ messenger }: Device) => {
    await messenger.rename(key, settings.title)
    await messenger.setLifetime(key, settings.lifetimeMs)
    await clock.pass(hour)
  }
  return { ...group, office, addDevice, expectAllRead, restrict, changeSettings }
}

export const settings = { title: 'Hikes', lifetimeMs: 7 * day }
