/** Helpers with which events pick their users and durations at random. */

import type { SimulatedUser } from './simulated-user.js'
import type { Simulation } from './simulation.js'

/** Picks a user who is not a stranger, and whose device with the owner key is open. */
export function pickOnlineUser({ chance, here }: Simulation): SimulatedUser | undefined {
  return chance.pick(here.filter((one) => one.first.isOpen && !one.isStranger))
}

/** Returns the names of all users, except strangers and the given names. */
export function nonStrangerNamesExcept({ people }: Simulation, names: readonly string[]): string[] {
  return people.flatMap(({ name, isStranger }) =>
    names.includes(name) || isStranger ? [] : [name],
  )
}

export const randomBetween = ({ chance }: Simulation, from: number, to: number): number =>
  from + chance.below(to - from + 1)
