/** A member in a poll. An honest one follows docs/protocol/polls.md, and a liar helps the colluding voters. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Ballot } from '../../../proto/polls/ballot.js'
import { type Draw, type DrawNote, noteSigningBytes } from '../../../proto/polls/drawing.js'
import { chanceOf } from '../chance.js'
import { cheapKey, signPoint } from './cheap-tickets.js'
import { choices, endMs, type PollLie } from './poll-scenario.js'
import { idOf, type PollMember, type PollStage } from './poll-stage.js'

export function createMember(stage: PollStage, place: number): PollMember {
  const lies = stage.scenario.members[place]?.lies
  return lies === undefined ? honestMember(stage, place) : liar(stage, place, lies)
}

function noteBy({ nodes }: PollStage, member: number, draw: Draw): DrawNote {
  const signature = nodes[member]?.sign(noteSigningBytes(draw)) ?? new Uint8Array()
  return { member, signature }
}

function honestMember(stage: PollStage, place: number): PollMember {
  const { planted, scenario, time, inTime } = stage
  const closesAtMs = endMs + (scenario.members[place]?.clockOffsetMs ?? 0)
  const noted = new Map<string, string>()
  const held = new Map<string, Ballot>()
  return {
    isHonest: true,
    note(draw) {
      const point = bytesToHex(draw.blinded)
      const before = noted.get(draw.name)
      if (before !== undefined && before !== point && planted !== 'notes-two-tickets') return
      noted.set(draw.name, point)
      return noteBy(stage, place, draw)
    },
    sign(draw, notes) {
      const isOwn = noted.get(draw.name) === bytesToHex(draw.blinded)
      const isGood = planted === 'signs-what-few-noted' ? isOwn : stage.isNoted(draw, notes)
      return isGood ? signPoint(cheapKey(place + 1), draw.blinded) : undefined
    },
    cast(ballot) {
      if (!stage.isBallot(ballot)) return false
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

function liar(stage: PollStage, place: number, lies: readonly PollLie[]): PollMember {
  const { scenario, members } = stage
  const chance = chanceOf(scenario.seed, `liar ${place}`)
  const known = new Map<string, Ballot>()
  const isFriend = (name: string) => scenario.friends.some((one) => one.name === name)

  /** Casts another voter's ticket with a choice that its key has not signed. */
  function copy(ballot: Ballot): void {
    const choice = (ballot.choice + 1) % choices
    const copied = { ...ballot, choice }
    known.set(idOf(copied), copied)
    for (const member of members) if (member.isHonest) member.cast(copied)
  }

  return {
    isHonest: false,
    note(draw) {
      const isRefused = lies.includes('refuses-names') && !isFriend(draw.name)
      return isRefused ? undefined : noteBy(stage, place, draw)
    },
    sign(draw) {
      const isWrong = lies.includes('signs-wrongly') && !isFriend(draw.name)
      return signPoint(cheapKey(place + (isWrong ? 2 : 1)), draw.blinded)
    },
    cast(ballot) {
      if (!lies.includes('drops-ballots')) known.set(idOf(ballot), ballot)
      if (lies.includes('copies-tickets')) copy(ballot)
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
