/** Honest voters, who follow the rules. */
import { type Ballot, signBallot } from '../../../proto/polls/ballot.js'
import { createRandomStream } from '../random-streams.js'
import { slackMs, type VoterPlan } from './poll-scenario.js'
import { idOf, type PollWorld } from './poll-world.js'
import { assembleTicket, createTicketRequest, createUnsignedTicket } from './unsigned-ticket.js'

export interface VoterOutcome {
  /** The voter's ballot, or undefined if the voter has not obtained a ticket. */
  readonly ballot: Ballot | undefined
  /** The number of members that claimed to hold the ballot. */
  readonly holders: number
}

export function startVoter(world: PollWorld, plan: VoterPlan): VoterOutcome {
  const { time, members, scenario, file, quorum } = world
  const { name, choice, lost, drawsAtMs, castsAtMs } = plan
  const chance = createRandomStream(scenario.seed, name)
  const unsignedTicket = createUnsignedTicket(world, `${scenario.seed} ${name}`)
  const reachable = [...members.entries()].filter(([memberIndex]) => !lost.includes(memberIndex))
  let ballot: Ballot | undefined
  let holders = 0

  function obtainTicket(): void {
    const own = createTicketRequest(world, name, unsignedTicket)
    const notes = reachable.flatMap(([, member]) => member.note(own) ?? []).slice(0, quorum)
    const answers = chance.some(reachable, reachable.length).flatMap(([memberIndex, member]) => {
      const answer = member.sign(own, notes)
      return answer === undefined ? [] : [[memberIndex, answer] as const]
    })
    const ticket = assembleTicket(world, unsignedTicket, new Map(answers))
    ballot = ticket && signBallot(file, ticket, choice, unsignedTicket.signer)
    world.trace(() => `${name} ${ticket ? `has a ticket by ${ticket.signers}` : 'gets no ticket'}`)
  }

  function cast(): void {
    const own = ballot
    if (own === undefined) return
    world.trace(() => `${name} votes ${choice}: ${idOf(own).slice(0, 6)}`)
    for (const [memberIndex, member] of reachable) {
      time.after(chance.between(0, slackMs), () => {
        const isHeld = member.cast(own)
        if (isHeld) holders += 1
        world.trace(
          () => `member ${memberIndex} ${isHeld ? 'holds' : 'refuses'} the ballot of ${name}`,
        )
      })
    }
  }

  time.after(drawsAtMs, obtainTicket)
  time.after(Math.max(drawsAtMs, castsAtMs), cast)
  return {
    get ballot() {
      return ballot
    },
    get holders() {
      return holders
    },
  }
}
