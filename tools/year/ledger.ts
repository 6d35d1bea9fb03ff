/** What was written, where it was shown, and what its writer was told: a text that breaks its promise is found here (pure). */
import { timesAgainMax } from '../../client/messaging/runtime/limits.js'
import { defaultTimings } from '../../client/messaging/runtime/timings.js'
import type { DeliveryState } from '../../client/messaging/store/message-store.js'
import { GroupChanges } from './group-changes.js'
import { type Fault, Rights, type Subject } from './rights.js'
import { dayMs } from './simulated-time.js'

export type { Fault }

export interface Told {
  readonly state: DeliveryState | 'held'
  readonly reason?: string | undefined
  readonly atMs: number
}

/** Whose program has it, and whether it could have done its part. All times are in ms; Infinity: it does not matter. */
export interface Circumstances {
  readonly nowMs: number
  /** How long both have been at home, with all that is between them. */
  readonly togetherMs: number
  /** For how long its reader has wanted what is written there; 0: she has not accepted it, or has blocked its writer. */
  readonly wantedMs: number
  /** Devices that should show it by now. */
  readonly devices: readonly string[]
  /** When its writer last came back from an absence of weeks, in which receipts have expired. Infinity: he has left the group. */
  readonly writerBackAtMs?: number | undefined
  /** Its reader has left the group or was removed, and has not been invited again. */
  readonly isReaderOut?: boolean
  /** Devices that may be unable to follow its group until a node is back. */
  readonly cutOff?: readonly string[]
}

/** Devices of a reader that should show a text, though they were away when others did. */
export interface Latecomers {
  /** All that may still get it. */
  readonly expected: readonly string[]
  /** Those of them that have been back for long enough. */
  readonly back: readonly string[]
}

interface Fate {
  /** How often, by device. */
  readonly shown: Map<string, number>
  told: Told | undefined
  isSettled: boolean
  /** Some device of its reader may have been away. */
  isAwaited: boolean
  /** All devices that were ever cut off from it: they need not show it, as long as its writer knows the truth. */
  cutOff?: readonly string[]
}

export interface Written {
  readonly text: string
  readonly from: string
  /** Its device. */
  readonly device: string
  readonly conversation: string
  readonly atMs: number
  /** The removals and lost devices that its writer's device knew. Absent: none. */
  readonly revoked?: ReadonlySet<Subject>
  readonly fates: ReadonlyMap<string, Fate>
}

/** So long after both are there, everything has come, and its writer knows. */
export const patienceMs = 1.5 * dayMs
/**
 * A text that was fetched and that nobody confirms is said again after a day and a half, and its reader is invited again where
 * she never came into the group. So long its writer may read no more than the word of her home node.
 */
const nodesWordMs = 3.5 * dayMs
/** The longest wait for a receipt of a text that was fetched. So long its writer may read that nobody has confirmed it. */
const unconfirmedMs = defaultTimings.confirmMs * 2 ** timesAgainMax + patienceMs
/** Nobody gives a text up sooner. */
export const keptMsMin = 13 * dayMs
/** Older texts are not said again to whoever comes later (`repeats.ts`). */
const keptMsMax = 28 * dayMs

const ranks = { waiting: 0, sent: 1, queued: 2, stored: 3, held: 3, delivered: 4 } as const

/** Whether a writer may be told the one after the other. */
export function mayFollow(before: Told, after: Told): boolean {
  if (before.state === after.state) return true
  // Only its home node had said so.
  if (before.state === 'delivered') return before.reason !== undefined
  if (before.state === 'held' || after.state === 'held') return true
  if (before.state === 'expired' || before.state === 'failed') return after.state === 'delivered'
  if (after.state === 'expired' || after.state === 'failed') return true
  return ranks[after.state] > ranks[before.state]
}

/** @returns undefined as long as nothing is wrong */
export function faultOf(
  { shown, told, cutOff = [] }: Pick<Fate, 'shown' | 'told' | 'cutOff'>,
  circumstances: Circumstances,
  writtenAtMs: number,
): string | undefined {
  const {
    nowMs,
    togetherMs,
    wantedMs,
    devices,
    writerBackAtMs = 0,
    cutOff: cutNow = [],
  } = circumstances
  // He has to say whether he believes the new key, and reads that.
  if (/^The key of .* has changed/.test(told?.reason ?? '')) return undefined
  const isTime = togetherMs > patienceMs
  const state = told?.state ?? 'waiting'
  const toldForMs = Math.min(togetherMs, nowMs - (told?.atMs ?? 0))
  if (isUnconfirmed(told) && toldForMs < unconfirmedMs) return undefined
  if (shown.size === 0) {
    if (state === 'delivered' && (told?.reason === undefined || toldForMs > nodesWordMs)) {
      return 'was never shown, and is called delivered'
    }
    if (state === 'expired' && cutOff.length > 0) return undefined
    if (state === 'expired' || state === 'failed') {
      const toldAtMs = told?.atMs ?? 0
      const lostAtMs = Math.min(toldAtMs, writtenAtMs + keptMsMax)
      const wasTime = togetherMs - (nowMs - lostAtMs) > patienceMs
      const isToldOut = / is no longer in the group\.$/.test(told?.reason ?? '')
      // docs/messages.md, "Admins": "A member who leaves stays in the list until an admin is online, but reads no more messages."
      if (isToldOut && circumstances.isReaderOut) return undefined
      if (toldAtMs - writtenAtMs > keptMsMin) {
        return wasTime ? `was given up: ${state}, although both were there before` : undefined
      }
      // Whoever never came into a group, or has left it, will not read what waits there.
      if (isToldOut) return undefined
      return `was given up early: ${state}, ${told?.reason ?? 'without a reason'}`
    }
    if (isLeftOpen(told) || state === 'delivered' || cutNow.length > 0) return undefined
    if (state !== 'held') return isTime ? `never came; its writer is told '${state}'` : undefined
    const isWanted = isTime && wantedMs > patienceMs
    return isWanted ? 'is held, although its writer was accepted long ago' : undefined
  }
  if (!isTime || isLeftOpen(told)) return undefined
  // Its receipt did not wait for him, and he reads that it is not confirmed.
  if (state === 'expired' && writtenAtMs < writerBackAtMs) return undefined
  if (state !== 'delivered') return `was shown, and is called ${state}`
  // A device that was away may show it before it hears that its writer is blocked, and the others hide it.
  if (wantedMs <= patienceMs) return undefined
  const missing = devices.filter((device) => !shown.has(device) && !cutOff.includes(device))
  return missing.length > 0 ? `is missing on ${missing.join(' and ')}` : undefined
}

function isUnconfirmed(told: Told | undefined): boolean {
  return told?.state === 'stored' && /has not confirmed that it can read it/.test(told.reason ?? '')
}

/** Whoever has left a group reads that nobody can say whether this was shown there. */
function isLeftOpen(told: Told | undefined): boolean {
  const isSaid = /cannot confirm it: you are no longer in the group\.$/.test(told?.reason ?? '')
  return told?.state === 'stored' && isSaid
}

/** @param views what each device shows of one text @returns undefined: all show the same */
export function differenceOf(views: ReadonlyMap<string, string>): string | undefined {
  if (new Set(views.values()).size < 2) return undefined
  return [...views].map(([device, view]) => `${device} shows '${view}'`).join('; ')
}

/** Nothing more has to happen to it. */
function settle(fate: Fate | undefined): void {
  if (fate !== undefined) Object.assign(fate, { isSettled: true, isAwaited: false })
}

export class Ledger {
  readonly #open = new Map<string, Written>()
  /** Nothing more has to happen to these. They are known, since they can still be shown again, or their state go back. */
  readonly #settled = new Map<string, Written>()
  /** Of the settled ones, those that some device may still have to show. */
  readonly #late = new Map<string, Written>()
  readonly #fault: (fault: Fault) => void
  /** Who has left which conversation. */
  readonly #gone = new Set<string>()
  readonly rights: Rights
  readonly changes: GroupChanges
  written = 0
  shown = 0

  constructor(fault: (fault: Fault) => void) {
    this.#fault = fault
    this.rights = new Rights(fault)
    this.changes = new GroupChanges(fault)
  }

  write(one: Omit<Written, 'fates'>, to: readonly string[]): void {
    const fates = new Map(
      to.map((name) => [
        name,
        { shown: new Map(), told: undefined, isSettled: false, isAwaited: false },
      ]),
    )
    this.#open.set(one.text, { ...one, fates })
    this.written += 1
  }

  /** It was refused, and its writer knows. */
  withdraw(text: string): void {
    if (this.#open.delete(text)) this.written -= 1
  }

  /** @param listing the device's right to read for its name */
  show(text: string, name: string, device: string, listing?: Subject): void {
    const one = this.find(text)
    if (one === undefined) return
    const { conversation, from, revoked = new Set() } = one
    const isMember = conversation.startsWith('@')
      ? name === from || conversation === `@${name}`
      : this.rights.mayRead(conversation, name, revoked)
    if (!isMember)
      this.#tell('shown to a non-member', one, name, `was shown to a non-member on ${device}`)
    if (listing !== undefined && revoked.has(listing)) {
      this.#tell('shown on a lost device', one, name, `was shown on the lost device ${device}`)
    }
    const fate = one.fates.get(name)
    if (fate === undefined) return
    const times = (fate.shown.get(device) ?? 0) + 1
    fate.shown.set(device, times)
    this.shown += 1
    if (times === 2) this.#tell('shown twice', one, name, `was shown twice on ${device}`)
  }

  /** @param device of the writer: others of hers know less of it */
  tell(text: string, name: string, device: string, told: Told): void {
    const one = this.find(text)
    const fate = one?.fates.get(name)
    if (one === undefined || fate === undefined || device !== one.device) return
    if (fate.told !== undefined && !mayFollow(fate.told, told)) {
      const { state, reason } = fate.told
      const was = reason === undefined ? state : `${state} (${reason})`
      const sentence = `was ${was} and then ${told.state} (${told.reason ?? 'no reason'})`
      this.#tell('state went back', one, name, sentence)
    }
    fate.told = told
  }

  /** Who is in a conversation no more need not get what was written there. */
  leave(conversation: string, name: string): void {
    const origin = this.rights.originOf(conversation)
    this.#gone.add(`${origin} ${name}`)
    for (const one of this.#unfinished()) {
      if (this.rights.originOf(one.conversation) === origin) settle(one.fates.get(name))
    }
  }

  /** Records that a name has left a group or was removed. From now on it must neither read nor change anything there. */
  remove(group: string, name: string, atMs: number): void {
    this.leave(group, name)
    this.changes.withdraw(this.rights.originOf(group), name)
    this.rights.revoke(this.rights.memberSubject(group, name), atMs)
  }

  /** Records that a name has lost all devices, and with them the messages on their way: docs/protocol/messages.md, "Mailboxes". */
  loseDevices(name: string): void {
    for (const one of this.#unfinished()) {
      for (const [reader, fate] of one.fates) if (reader === name || one.from === name) settle(fate)
    }
  }

  /** Also whoever has come back since. */
  isGone(conversation: string, name: string): boolean {
    return this.#gone.has(`${this.rights.originOf(conversation)} ${name}`)
  }

  /** Records that a text was not addressed to a name, because its writer knew of that name's removal. */
  skip(text: string, name: string): void {
    settle(this.find(text)?.fates.get(name))
  }

  /** Its writer has deleted it: nobody needs it any more. */
  delete(text: string): void {
    for (const fate of this.find(text)?.fates.values() ?? []) settle(fate)
  }

  /** Its reader has deleted what somebody wrote: what was held of it need not come. */
  forget(from: string, name: string): void {
    for (const one of this.#unfinished()) {
      if (one.from === from && one.conversation === `@${name}`) settle(one.fates.get(name))
    }
  }

  /** Its writer has deleted the whole group, and is told nothing more of it. */
  drop(from: string, group: string): void {
    for (const one of this.#unfinished()) {
      if (one.from !== from || one.conversation !== group) continue
      for (const fate of one.fates.values()) settle(fate)
    }
  }

  /** How many texts of a device are still on their way to somebody, or held. */
  openOf(device: string): number {
    let count = 0
    for (const one of [...this.#open.values(), ...this.#settled.values()]) {
      if (one.device !== device) continue
      for (const { isSettled, told } of one.fates.values()) {
        if (!isSettled || told?.state === 'held') count++
      }
    }
    return count
  }

  /** Looks at every text that is not settled. */
  check(circumstancesOf: (one: Written, name: string) => Circumstances): void {
    for (const [text, one] of this.#open) {
      for (const [name, fate] of one.fates) {
        if (fate.isSettled) continue
        const circumstances = circumstancesOf(one, name)
        fate.cutOff = [...new Set([...(fate.cutOff ?? []), ...(circumstances.cutOff ?? [])])]
        const fault = faultOf(fate, circumstances, one.atMs)
        if (fault !== undefined) this.#tell(fault.replace(/[:;].*| on .*/, ''), one, name, fault)
        const isTime = circumstances.togetherMs > patienceMs
        const isComplete = isTime && fate.shown.size > 0 && !isUnconfirmed(fate.told)
        fate.isSettled = fault !== undefined || isComplete || this.#isGivenUp(fate, circumstances)
        if (fault !== undefined || !isComplete) continue
        fate.isAwaited = true
        this.#late.set(text, one)
      }
      if (![...one.fates.values()].every(({ isSettled }) => isSettled)) continue
      this.#open.delete(text)
      this.#settled.set(text, one)
    }
  }

  /** Looks again at texts that were shown on some device of their reader, for those that were away. */
  checkLate(latecomersOf: (one: Written, name: string) => Latecomers): void {
    for (const [text, one] of this.#late) {
      for (const [name, fate] of one.fates) {
        if (!fate.isAwaited) continue
        const { expected, back } = latecomersOf(one, name)
        const isDue = (device: string) => !fate.shown.has(device) && !fate.cutOff?.includes(device)
        const missing = back.filter(isDue)
        if (missing.length > 0) {
          const sentence = `is missing on ${missing.join(' and ')}, which was away`
          this.#tell('is missing after an absence', one, name, sentence)
        }
        fate.isAwaited = missing.length === 0 && expected.some(isDue)
      }
      if (![...one.fates.values()].some(({ isAwaited }) => isAwaited)) this.#late.delete(text)
    }
  }

  #unfinished(): readonly Written[] {
    return [...this.#open.values(), ...this.#late.values()]
  }

  find(text: string): Written | undefined {
    return this.#open.get(text) ?? this.#settled.get(text)
  }

  /** For good, as far as its writer knows; it must not be shown after all. */
  #isGivenUp({ told }: Fate, { nowMs, togetherMs }: Circumstances): boolean {
    if (told?.state !== 'expired' && told?.state !== 'failed') return false
    return togetherMs > patienceMs && nowMs - told.atMs > patienceMs
  }

  #tell(kind: string, one: Written, name: string, what: string): void {
    const { text, from, conversation, atMs } = one
    const day = Math.floor(atMs / dayMs) + 1
    const where = conversation.startsWith('@') ? '' : ` in ${conversation.slice(0, 8)}`
    const sentence = `'${text}' of day ${day} for ${name}${where} ${what}`
    this.#fault({ kind, sentence, about: `${kind} ${from} ${name} ${where}` })
  }
}
