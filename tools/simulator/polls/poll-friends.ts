/**
 * Colluding voters (`friends` in a scenario), who try to get more ballots than they have names. They pool their names
 * and unsigned tickets, and lying members help them.
 */
import { makeBallot, type Ticket } from '../../../proto/polls/ballot.js'
import type { Draw, DrawNote } from '../../../proto/polls/drawing.js'
import { type Chance, chanceOf } from '../chance.js'
import { drawOf, type Paper, paperOf, ticketOf } from './paper.js'
import { choices, endMs, slackMs, type Trick } from './poll-scenario.js'
import type { PollStage } from './poll-stage.js'

interface Sides {
  readonly honest: readonly number[]
  readonly liars: readonly number[]
}

export function startFriends(stage: PollStage): void {
  const { time, members, scenario } = stage
  const { friends, seed } = scenario
  if (friends.length === 0) return
  const chance = chanceOf(seed, 'friends')
  const places = chance.some([...members.keys()], members.length)
  const sides = {
    honest: places.filter((place) => members[place]?.isHonest),
    liars: places.filter((place) => !members[place]?.isHonest),
  }
  const papers = createPapers(stage)
  const wishes = wishesOf(stage, sides, { isDividing: chance.happens(0.5) })
  for (const [i, { name, drawsAtMs }] of friends.entries()) {
    for (const [turn, atMs] of drawsAtMs.entries()) {
      time.after(atMs, () => {
        for (const { label, place } of wishes(i, turn)) papers.ask(name, label, place)
      })
    }
  }
  time.after(Math.min(...friends.map((one) => one.castsAtMs)), () => {
    for (const [i, { paper, ticket }] of papers.tickets().entries()) {
      const trick = friends[i % friends.length]?.trick ?? 'plain'
      stage.trace(() => `friends have a ticket by ${ticket.signers}, and cast it: ${trick}`)
      cast(stage, sides, { trick, ticket, paper, chance })
    }
  })
}

interface Wish {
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
function wishesOf(
  { quorum, signers }: PollStage,
  { honest, liars }: Sides,
  { isDividing }: { readonly isDividing: boolean },
): (friend: number, turn: number) => readonly Wish[] {
  const needed = Math.max(1, Math.min(quorum, signers) - liars.length)
  return (friend, turn) => {
    const asked = isDividing || turn > 0 ? honest : honest.slice(0, needed)
    const wishes = asked.map((place, i) => {
      const group = Math.floor((friend * honest.length + i) / needed)
      return { label: isDividing ? `${group}` : `${friend}.${turn}`, place }
    })
    const labels = [...new Set(wishes.map(({ label }) => label))]
    return [...wishes, ...liars.flatMap((place) => labels.map((label) => ({ label, place })))]
  }
}

interface Papers {
  ask(name: string, label: string, place: number): void
  /** Asks all members to sign, and returns the tickets that get enough signatures. */
  tickets(): readonly { readonly paper: Paper; readonly ticket: Ticket }[]
}

interface Noted {
  readonly draw: Draw
  readonly notes: DrawNote[]
}

function createPapers(stage: PollStage): Papers {
  const { members, scenario, quorum } = stage
  const papers = new Map<string, Paper>()
  /** The acknowledgements, by unsigned ticket and then by name. */
  const noted = new Map<Paper, Map<string, Noted>>()

  function paperCalled(label: string): Paper {
    const paper = papers.get(label) ?? paperOf(stage, `${scenario.seed} paper ${label}`)
    papers.set(label, paper)
    return paper
  }

  function answersTo({ draw, notes }: Noted) {
    const sent = notes.toSorted((a, b) => a.member - b.member).slice(0, quorum)
    return [...members.entries()].flatMap(([place, member]) => {
      const answer = member.sign(draw, sent)
      return answer === undefined ? [] : [[place, answer] as const]
    })
  }

  return {
    ask(name, label, place) {
      const paper = paperCalled(label)
      const byName = noted.get(paper) ?? new Map<string, Noted>()
      noted.set(paper, byName)
      const kept = byName.get(name) ?? { draw: drawOf(stage, name, paper), notes: [] }
      byName.set(name, kept)
      const note = members[place]?.note(kept.draw)
      if (note === undefined || kept.notes.some(({ member }) => member === place)) return
      kept.notes.push(note)
      stage.trace(() => `member ${place} notes paper ${label} for ${name}`)
    },
    tickets() {
      return [...noted].flatMap(([paper, byName]) => {
        const ticket = ticketOf(stage, paper, new Map([...byName.values()].flatMap(answersTo)))
        return ticket === undefined ? [] : [{ paper, ticket }]
      })
    },
  }
}

interface Play {
  readonly trick: Trick
  readonly ticket: Ticket
  readonly paper: Paper
  readonly chance: Chance
}

function cast(
  { file, members, time }: PollStage,
  { honest, liars }: Sides,
  { trick, ticket, paper, chance }: Play,
): void {
  const first = chance.below(choices)
  const castTo = (places: readonly number[], choice = first) => {
    const ballot = makeBallot(file, ticket, choice, paper.signer)
    for (const place of places) members[place]?.cast(ballot)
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
