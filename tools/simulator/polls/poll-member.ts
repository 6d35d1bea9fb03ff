/** A member in a poll. An honest one follows docs/protocol/polls.md, and a liar helps the colluding voters. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Ballot } from '../../../proto/polls/ballot.js'
import {
  type TicketAck,
  type TicketRequest,
  ticketAckSigningBytes,
} from '../../../proto/polls/ticket-request.js'
import { createRandomStream } from '../random-streams.js'
import { fakeKeyFromSecret, signPoint } from './cheap-tickets.js'
import { choices, endMs, type PollLie } from './poll-scenario.js'
import { idOf, type PollMember, type PollWorld } from './poll-world.js'

export function createMember(world: PollWorld, memberIndex: number): PollMember {
  const lies = world.scenario.members[memberIndex]?.lies
  return lies === undefined
    ? createHonestMember(world, memberIndex)
    : createLyingMember(world, memberIndex, lies)
}

function signAcknowledgement({ nodes }: PollWorld, member: number, draw: TicketRequest): TicketAck {
  const signature = nodes[member]?.sign(ticketAckSigningBytes(draw)) ?? new Uint8Array()
  return { member, signature }
}

function createHonestMember(world: PollWorld, memberIndex: number): PollMember {
  const { planted, scenario, time, inTime } = world
  const closesAtMs = endMs + (scenario.members[memberIndex]?.clockOffsetMs ?? 0)
  const noted = new Map<string, string>()
  const held = new Map<string, Ballot>()
  return {
    isHonest: true,
    note(draw) {
      const point = bytesToHex(draw.blinded)
      const before = noted.get(draw.name)
      if (before !== undefined && before !== point && planted !== 'notes-two-tickets') return
      noted.set(draw.name, point)
      return signAcknowledgement(world, memberIndex, draw)
    },
    sign(draw, notes) {
      const isOwn = noted.get(draw.name) === bytesToHex(draw.blinded)
      const isGood = planted === 'signs-what-few-noted' ? isOwn : world.isNoted(draw, notes)
      return isGood ? signPoint(fakeKeyFromSecret(memberIndex + 1), draw.blinded) : undefined
    },
    cast(ballot) {
      if (!world.isBallot(ballot)) return false
      const isOpen = time.nowMs < closesAtMs
      if (isOpen) inTime.add(idOf(ballot))
      else if (planted !== 'takes-late-ballots') return false
      held.set(idOf(ballot), ballot)
      return true
    },
    crash() {
      // All state is on disk and survives a crash, unless one of these faults is planted.
      if (planted === 'notes-are-forgotten') noted.clear()
      if (planted === 'ballots-are-forgotten') held.clear()
    },
    lists: () => [[...held.values()]],
  }
}

function createLyingMember(
  world: PollWorld,
  memberIndex: number,
  lies: readonly PollLie[],
): PollMember {
  const { scenario, members } = world
  const chance = createRandomStream(scenario.seed, `liar ${memberIndex}`)
  const known = new Map<string, Ballot>()
  const isColluder = (name: string) => scenario.friends.some((one) => one.name === name)

  /** Casts another voter's ticket with a choice that its key has not signed. */
  function castAlteredCopy(ballot: Ballot): void {
    const choice = (ballot.choice + 1) % choices
    const copied = { ...ballot, choice }
    known.set(idOf(copied), copied)
    for (const member of members) if (member.isHonest) member.cast(copied)
  }

  return {
    isHonest: false,
    note(draw) {
      const isRefused = lies.includes('refuses-names') && !isColluder(draw.name)
      return isRefused ? undefined : signAcknowledgement(world, memberIndex, draw)
    },
    sign(draw) {
      const isWrong = lies.includes('signs-wrongly') && !isColluder(draw.name)
      return signPoint(fakeKeyFromSecret(memberIndex + (isWrong ? 2 : 1)), draw.blinded)
    },
    cast(ballot) {
      if (!lies.includes('drops-ballots')) known.set(idOf(ballot), ballot)
      if (lies.includes('copies-tickets')) castAlteredCopy(ballot)
      return true
    },
    crash: () => {},
    lists() {
      const all = [...known.values()]
      if (lies.includes('signs-two-lists')) {
        const some = chance.some(all, Math.ceil(all.length / 2))
        return [some, all.filter((one) => !some.includes(one))]
      }
      return [lies.includes('hides-ballots') ? all.filter(() => chance.happens(0.5)) : all]
    },
  }
}
