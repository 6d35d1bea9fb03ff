/** Helpers with which events pick their users and durations at random. */
import type { Life } from './life.js'
import type { Resident } from './resident.js'

/** Picks a user who is not a stranger, and whose device with the owner key is open. */
export function somebody({ chance, here }: Life): Resident | undefined {
  return chance.pick(here.filter((one) => one.first.isOpen && !one.isStranger))
}

/** Returns the names of all users, except strangers and the given names. */
export function others({ people }: Life, names: readonly string[]): string[] {
  return people.flatMap(({ name, isStranger }) =>
    names.includes(name) || isStranger ? [] : [name],
  )
}

export const between = ({ chance }: Life, from: number, to: number): number =>
  from + chance.below(to - from + 1)
