import type { Test } from 'tap'
import { Device, register, type World } from './people.js'
import { closeAll } from './three-members.js'

/** Does what `recover` does: a new device with a new owner key replaces the old one. */
export async function recover(t: Test, place: World, lost: Device): Promise<Device> {
  lost.kill()
  const fresh = new Device(place, lost.name)
  register(place, lost.name, [fresh], place.office.registered(lost.name).sequence + 1)
  await fresh.open()
  t.teardown(() => closeAll([fresh]))
  return fresh
}
