/**
 * Runs the example in docs/protocol/deciding.md, "A contested name", through the real rules, from three rival claims to
 * one owner. `node dist/test/cluster/print-walk.js` prints it.
 */

import type { SlotInput } from '../../cluster/rules/inputs.js'
import { messagesToResend } from '../../cluster/rules/retransmission.js'
import { type Slot, valueOfClaim } from '../../cluster/rules/slot.js'
import { isClaimWorthVerifying, openSlot } from '../../cluster/rules/slot-opening.js'
import { applyInputAndRules } from '../../cluster/rules/step.js'
import { claimOf, contextOf, letterOf, parseInput, proposalOf, voteOf } from './slot-rows.js'

const honest = [0, 2, 3] as const
type Member = (typeof honest)[number]
const epoch = 0

/** The external events of each stage. The members react to them according to the rules. */
const stages: readonly ((world: World) => void)[] = [
  // There are three claims, and the liar sends a different prevote to each member.
  (world) => {
    world.claim(0, 'a')
    world.claim(2, 'a')
    world.claim(3, 'b')
    world.hears(0, '1 prevotes 0 b')
    world.hears(2, '1 prevotes 0 a')
    world.hears(3, '1 prevotes 0 c')
    world.deliver()
  },
  // The liar proposes.
  (world) => {
    world.fetchClaims()
    world.deliver()
    world.timeOut('precommit')
    for (const member of honest) world.hears(member, '1 proposes 1 b')
  },
  // Only one member receives the liar's prevote, and locks a second value.
  (world) => {
    world.hears(3, '1 prevotes 1 b')
    world.deliver()
    world.timeOut('prevote')
  },
  (world) => world.sendAgain(),
  // An honest member proposes, and all agree.
  (world) => {
    world.deliver()
    world.timeOut('precommit')
    for (let steps = 0; steps < 3; steps += 1) world.deliver()
  },
]

/** Three honest members and the messages in flight between them. The liar's messages come from `stages`. */
class World {
  readonly slots = new Map<Member, Slot>()
  readonly decided = new Map<Member, string>()
  /** The actions of each member since the stage began. */
  readonly did = new Map<Member, string[]>()
  #underWay: { readonly from: Member; readonly input: SlotInput }[] = []
  #wanted: { readonly by: Member; readonly letter: string }[] = []

  begin(): void {
    for (const member of honest) this.did.set(member, [])
  }

  claim(member: Member, letter: string): void {
    this.slots.set(member, openSlot(claimOf(letter), epoch))
    this.#feed(member, { kind: 'wake' })
  }

  hears(member: Member, text: string): void {
    this.#feed(member, parseInput(text, 4))
  }

  /** Delivers the messages that are currently in flight to all other members. */
  deliver(): void {
    for (const { from, input } of this.#underWay.splice(0)) {
      for (const to of honest) if (to !== from) this.#feed(to, input)
    }
  }

  fetchClaims(): void {
    for (const { by, letter } of this.#wanted.splice(0)) this.#receiveClaim(by, letter)
  }

  timeOut(waiting: 'prevote' | 'precommit'): void {
    for (const member of honest) {
      const { round, timers } = this.#slot(member)
      if (!timers[waiting]) continue
      this.#feed(member, { kind: 'timeout', timer: { epoch, round, step: waiting, afterMs: 0 } })
    }
  }

  /** Lets all members resend simultaneously, so each sends only what it knew before this call. */
  sendAgain(): void {
    const again = honest.map((from) => {
      return { from, ...messagesToResend(this.#slot(from), contextOf({ self: from, epoch })) }
    })
    for (const { from, votes, claims, polka } of again) {
      for (const to of honest) {
        if (to === from) continue
        for (const claim of claims) this.#receiveClaim(to, letterOf(valueOfClaim(claim)))
        this.#feed(to, { kind: 'votes', votes })
        if (polka !== undefined) this.#feed(to, { kind: 'polka', polka })
      }
    }
  }

  #receiveClaim(member: Member, letter: string): void {
    const claim = claimOf(letter)
    if (isClaimWorthVerifying(this.#slot(member), valueOfClaim(claim))) {
      this.#feed(member, { kind: 'claim', claim })
    }
  }

  #slot(member: Member): Slot {
    const slot = this.slots.get(member)
    if (slot === undefined) throw new Error('Every member has heard of a claim')
    return slot
  }

  #feed(member: Member, input: SlotInput): void {
    if (this.decided.has(member)) return
    const did = this.did.get(member) ?? []
    const before = this.#slot(member)
    const output = applyInputAndRules(before, input, contextOf({ self: member, epoch }))
    const { slot } = output
    this.slots.set(member, slot)
    for (const { kind, second } of output.conflicts) {
      did.push(`exposes ${kind === 'votes' ? second.member : second.proposal.member}`)
    }
    for (const { value } of output.wants) this.#wanted.push({ by: member, letter: letterOf(value) })
    for (const { round, value, polka } of output.proposes) {
      const letter = letterOf(value)
      did.push(`proposes ${letter}`)
      this.#deliver(member, {
        kind: 'proposal',
        proposal: proposalOf(member, round, letter, polka),
      })
    }
    const isLocked = slot.locked?.value === slot.valid?.value
    if (slot.locked?.value !== before.locked?.value)
      did.push(`locks ${letterOf(slot.locked?.value)}`)
    else if (slot.valid?.value !== before.valid?.value && !isLocked) {
      did.push(`valid: ${letterOf(slot.valid?.value)}`)
    }
    for (const { phase, round, value } of output.casts) {
      const letter = letterOf(value)
      did.push(`${phase}s ${letter}`)
      this.#deliver(member, { kind: 'votes', votes: [voteOf(member, phase, round, letter)] })
    }
    if (output.decided !== undefined) {
      const letter = letterOf(valueOfClaim(output.decided.claim))
      this.decided.set(member, letter)
      did.push(`decides ${letter}`)
    }
  }

  /** Delivers a member's message to the member itself at once, and queues it for the others. */
  #deliver(from: Member, input: SlotInput): void {
    this.#underWay.push({ from, input })
    this.#feed(from, input)
  }
}

function line(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`
}

/** Returns a Markdown table of each honest member's actions per stage, and the values that they decided. */
export function walk(): { readonly text: string; readonly decided: readonly string[] } {
  const world = new World()
  const rows = stages.map((happens, i) => {
    world.begin()
    happens(world)
    const cells = honest.map((member) => [...new Set(world.did.get(member))].join(', '))
    return line([`${i + 1}`, ...cells])
  })
  const head = line(['', ...honest.map((member) => `member ${member}`)])
  return {
    text: [head, '|---|---|---|---|', ...rows].join('\n'),
    decided: honest.map((member) => world.decided.get(member) ?? ''),
  }
}
