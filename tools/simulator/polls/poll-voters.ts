/** Honest voters, who follow the rules. */
import { type Ballot, makeBallot } from '../../../proto/polls/ballot.js'
import { chanceOf } from '../chance.js'
import { drawOf, paperOf, ticketOf } from './paper.js'
import { slackMs, type VoterPlan } from './poll-scenario.js'
import { idOf, type PollStage } from './poll-stage.js'

export interface Voter {
  /** The voter's ballot, or undefined if the voter has not obtained a ticket. */
  readonly ballot: Ballot | undefined
  /** The number of members that claimed to hold the ballot. */
  readonly holders: number
}

export function startVoter(stage: PollStage, plan: VoterPlan): Voter {
  const { time, members, scenario, file, quorum } = stage
  const { name, choice, lost, drawsAtMs, castsAtMs } = plan
  const chance = chanceOf(scenario.seed, name)
  const paper = paperOf(stage, `${scenario.seed} ${name}`)
  const heard = [...members.entries()].filter(([place]) => !lost.includes(place))
  let ballot: Ballot | undefined
  let holders = 0

  function draw(): void {
    const own = drawOf(stage, name, paper)
    const notes = heard.flatMap(([, member]) => member.note(own) ?? []).slice(0, quorum)
    const answers = chance.some(heard, heard.length).flatMap(([place, member]) => {
      const answer = member.sign(own, notes)
      return answer === undefined ? [] : [[place, answer] as const]
    })
    const ticket = ticketOf(stage, paper, new Map(answers))
    ballot = ticket && makeBallot(file, ticket, choice, paper.signer)
    stage.trace(() => `${name} ${ticket ? `has a ticket by ${ticket.signers}` : 'gets no ticket'}`)
  }

  function cast(): void {
    const own = ballot
    if (own === undefined) return
    stage.trace(() => `${name} votes ${choice}: ${idOf(own).slice(0, 6)}`)
    for (const [place, member] of heard) {
      time.after(chance.between(0, slackMs), () => {
        const isHeld = member.cast(own)
        if (isHeld) holders += 1
        stage.trace(() => `member ${place} ${isHeld ? 'holds' : 'refuses'} the ballot of ${name}`)
      })
    }
  }

  time.after(drawsAtMs, draw)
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
