/** Opens further devices of a name, for the tests of history transfers. */
import { hour } from './gaps.js'
import { Device, register, type World } from './people.js'

/** Opens a second device that the name lists, but that no conversation has added yet. */
export async function listed(place: World, first: Device): Promise<Device> {
  const laptop = new Device(place, first.name)
  register(place, first.name, [first, laptop], 2)
  await laptop.open()
  return laptop
}

/** Opens a second device, and waits until the name's conversations have added it. */
export async function further(place: World, first: Device): Promise<Device> {
  const laptop = await listed(place, first)
  await first.messenger.syncDevices()
  await place.clock.pass(3 * hour)
  return laptop
}
