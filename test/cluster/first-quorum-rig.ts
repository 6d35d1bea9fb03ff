/** Helpers for tests in which a first quorum decides a name. They record which member sends what to whom. */
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { nodeIdOf, type RigMember } from './driver-rig.js'

/**
 * Submits a registration to this member, as its owner would.
 * @returns An array that receives the outcome once there is one.
 */
export function submit(member: RigMember | undefined, registration: Registration): string[] {
  const outcomes: string[] = []
  member?.driver.submit(markAsVerified({ kind: 'registration', registration }), ({ outcome }) =>
    outcomes.push(outcome),
  )
  member?.turns()
  return outcomes
}

export function holds({ disk }: RigMember, { slot }: Registration): boolean {
  return disk.certificateOf(slot) !== undefined
}

/**
 * Delivers messages among these members. Messages to other nodes are dropped.
 * @returns A sorted log with the kind, sender and recipient of each message.
 */
export function run(members: readonly RigMember[], passes = 10): string[] {
  const log: string[] = []
  for (let i = 0; i < passes; i++) {
    const all = members.flatMap((from) => from.sent().map((one) => ({ from, ...one })))
    for (const { from, to, message } of all) {
      const receiver = members.find(({ index }) => to === nodeIdOf(index))
      const name = to === undefined ? 'all' : (receiver?.index ?? 'nobody')
      log.push(`${message.kind} ${from.index} ${name}`)
      for (const member of members) {
        const isMeant = to === undefined || to === nodeIdOf(member.index)
        if (member !== from && isMeant) member.queue(from.index, message)
      }
    }
    for (const member of members) member.turns()
  }
  return log.sort()
}
