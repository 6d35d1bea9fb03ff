/**
 * Colluding voters (`friends` in a scenario), who try to get more ballots than they have names. They pool their names
 * and unsigned tickets, and lying members help them.
 */
import { type PollTicket, signBallot } from '../../../proto/polls/ballot.js'
import type { TicketAck, TicketRequest } from '../../../proto/polls/ticket-request.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'
import { choices, endMs, slackMs, type Trick } from './poll-scenario.js'
import type { PollWorld } from './poll-world.js'
import {
  assembleTicket,
  createTicketRequest,
  createUnsignedTicket,
  type UnsignedTicket,
} from './unsigned-ticket.js'

interface HonestAndLyingMembers {
  readonly honest: readonly number[]
  readonly liars: readonly number[]
}

export function startColluders(world: PollWorld): void {
  const { time, members, scenario } = world
  const { friends, seed } = scenario
  if (friends.length === 0) return
  const chance = createRandomStream(seed, 'friends')
  const memberIndexes = chance.some([...members.keys()], members.length)
  const sides = {
    honest: memberIndexes.filter((memberIndex) => members[memberIndex]?.isHonest),
    liars: memberIndexes.filter((memberIndex) => !members[memberIndex]?.isHonest),
  }
  const unsignedTickets = createTicketPool(world)
  const requests = planTicketRequests(world, sides, { isDividing: chance.happens(0.5) })
  for (const [i, { name, drawsAtMs }] of friends.entries()) {
    for (const [turn, atMs] of drawsAtMs.entries()) {
      time.after(atMs, () => {
        for (const { label, place: memberIndex } of requests(i, turn))
          unsignedTickets.ask(name, label, memberIndex)
      })
    }
  }
  time.after(Math.min(...friends.map((one) => one.castsAtMs)), () => {
    for (const [i, { paper, ticket }] of unsignedTickets.tickets().entries()) {
      const trick = friends[i % friends.length]?.trick ?? 'plain'
      world.trace(() => `friends have a ticket by ${ticket.signers}, and cast it: ${trick}`)
      castWithTrick(world, sides, { trick, ticket, paper, chance })
    }
  })
}

interface PendingTicket {
  /** The label of the unsigned ticket that the member is asked to acknowledge. */
  readonly label: string
  readonly place: number
}

/**
 * Plans which members are asked to acknowledge which tickets.
 *
 * With `isDividing`, different honest members acknowledge different tickets for each name, so that the colluders might
 * collect enough signatures for one extra ticket. Otherwise each name first asks only as many members as it needs, and
 * later asks again for another ticket.
 */
function planTicketRequests(
  { quorum, signers }: PollWorld,
  { honest, liars }: HonestAndLyingMembers,
  { isDividing }: { readonly isDividing: boolean },
): (friend: number, turn: number) => readonly PendingTicket[] {
  const needed = Math.max(1, Math.min(quorum, signers) - liars.length)
  return (friend, turn) => {
    const asked = isDividing || turn > 0 ? honest : honest.slice(0, needed)
    const requests = asked.map((memberIndex, i) => {
      const group = Math.floor((friend * honest.length + i) / needed)
      return { label: isDividing ? `${group}` : `${friend}.${turn}`, place: memberIndex }
    })
    const labels = [...new Set(requests.map(({ label }) => label))]
    return [
      ...requests,
      ...liars.flatMap((memberIndex) => labels.map((label) => ({ label, place: memberIndex }))),
    ]
  }
}

interface TicketPool {
  ask(name: string, label: string, memberIndex: number): void
  /** Asks all members to sign, and returns the tickets that get enough signatures. */
  tickets(): readonly { readonly paper: UnsignedTicket; readonly ticket: PollTicket }[]
}

interface AcknowledgedRequest {
  readonly draw: TicketRequest
  readonly notes: TicketAck[]
}

function createTicketPool(world: PollWorld): TicketPool {
  const { members, scenario, quorum } = world
  const unsignedTickets = new Map<string, UnsignedTicket>()
  /** The acknowledgements, by unsigned ticket and then by name. */
  const noted = new Map<UnsignedTicket, Map<string, AcknowledgedRequest>>()

  function unsignedTicketFor(label: string): UnsignedTicket {
    const paper =
      unsignedTickets.get(label) ?? createUnsignedTicket(world, `${scenario.seed} paper ${label}`)
    unsignedTickets.set(label, paper)
    return paper
  }

  function collectTicketSignatures({ draw, notes }: AcknowledgedRequest) {
    const sent = notes.toSorted((a, b) => a.member - b.member).slice(0, quorum)
    return [...members.entries()].flatMap(([memberIndex, member]) => {
      const answer = member.sign(draw, sent)
      return answer === undefined ? [] : [[memberIndex, answer] as const]
    })
  }

  return {
    ask(name, label, memberIndex) {
      const paper = unsignedTicketFor(label)
      const byName = noted.get(paper) ?? new Map<string, AcknowledgedRequest>()
      noted.set(paper, byName)
      const kept = byName.get(name) ?? { draw: createTicketRequest(world, name, paper), notes: [] }
      byName.set(name, kept)
      const note = members[memberIndex]?.note(kept.draw)
      if (note === undefined || kept.notes.some(({ member }) => member === memberIndex)) return
      kept.notes.push(note)
      world.trace(() => `member ${memberIndex} notes paper ${label} for ${name}`)
    },
    tickets() {
      return [...noted].flatMap(([paper, byName]) => {
        const ticket = assembleTicket(
          world,
          paper,
          new Map([...byName.values()].flatMap(collectTicketSignatures)),
        )
        return ticket === undefined ? [] : [{ paper, ticket }]
      })
    },
  }
}

interface CastOptions {
  readonly trick: Trick
  readonly ticket: PollTicket
  readonly paper: UnsignedTicket
  readonly chance: RandomStream
}

function castWithTrick(
  { file, members, time }: PollWorld,
  { honest, liars }: HonestAndLyingMembers,
  { trick, ticket, paper, chance }: CastOptions,
): void {
  const first = chance.below(choices)
  const castTo = (memberIndexes: readonly number[], choice = first) => {
    const ballot = signBallot(file, ticket, choice, paper.signer)
    for (const memberIndex of memberIndexes) members[memberIndex]?.cast(ballot)
  }
  if (trick !== 'to-liars' && trick !== 'late') {
    castTo([...(trick === 'to-one' ? honest.slice(0, 1) : honest), ...liars])
  }
  if (trick === 'twice') {
    castTo(
      [...chance.some(honest, 1 + chance.below(honest.length)), ...liars],
      (first + 1) % choices,
    )
  }
  if (trick === 'to-liars') castTo(liars)
  if (trick === 'late') {
    time.after(endMs + 2 * slackMs - time.nowMs, () => castTo([...honest, ...liars]))
  }
}
