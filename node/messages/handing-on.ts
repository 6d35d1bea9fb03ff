/**
 * Forwards the waiting messages of names that have moved to other home nodes. A device that was offline would never
 * look for them here. Forwarding starts some minutes after the move, so that a device that knows of it can fetch its
 * own messages first.
 */
import type { StoredCertificate } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { HandedOn, LeavingMessage } from '../mailboxes/left-mailboxes.js'
import type { Mailboxes } from '../mailboxes/mailboxes.js'
import type { Relay } from '../relay/relay.js'

/** The number of names checked in one step of the scan that follows a start of the node. */
const namesMax = 64

export interface HandingOnParts {
  readonly database: Pick<MailboxDatabase, 'write' | 'isBusy'>
  readonly mailboxes: Pick<Mailboxes, 'namesAfter' | 'hasMessages' | 'handOn'>
  readonly relay: Pick<Relay, 'takeOver'>
  readonly names: { newest(name: string): StoredCertificate | undefined }
  readonly isHomeOf: (registration: Registration) => boolean
  /** Returns the message retention in the newest manifest's policy. */
  readonly retentionMs: () => number
  /** The delay between a name's move and the forwarding of its messages. */
  readonly leftMs: number
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
}

/** Forwards the mailboxes of names that have moved. Every method may throw or reject with a StoreFault. */
export interface HandingOn {
  /** Handles a newly certified registration of a name: schedules forwarding if the name has moved away. */
  registered(name: string): Promise<void>
  /** Does one step of scanning or forwarding, and returns whether there is more to do right away. */
  step(): Promise<boolean>
}

export function createHandingOn(parts: HandingOnParts): HandingOn {
  const { database, mailboxes, relay, names, isHomeOf, retentionMs, leftMs, elapsedMs } = parts
  /**
   * The time at which each name's messages are due to be forwarded. It is not stored, so a restart begins the delay
   * anew.
   */
  const due = new Map<string, number>()
  /** The last name that was scanned since the node started. Undefined once all were scanned. */
  let lookedUpTo: string | undefined = ''

  /** Returns whether the name has home nodes, and this node is not among them. */
  function hasLeft(name: string): boolean {
    const registration = names.newest(name)?.certificate.registration
    if (registration === undefined || registration.action === 'retire') return false
    return registration.homeNodes.length > 0 && !isHomeOf(registration)
  }

  function note(name: string): void {
    if (!hasLeft(name)) due.delete(name)
    else if (!due.has(name)) due.set(name, elapsedMs() + leftMs)
  }

  function take({ message, expiresAtMs, state }: LeavingMessage): 'taken' | 'full' | 'refused' {
    try {
      // Choose the send time so that the message expires at the new home node when it would have expired here.
      const sentAtMs = expiresAtMs - retentionMs()
      relay.takeOver({ ...message, sentAtMs }, expiresAtMs, state)
      return 'taken'
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      return error.code === 'malformed' ? 'refused' : 'full'
    }
  }

  function lookAtSome(after: string): string | undefined {
    const some = mailboxes.namesAfter(after, namesMax)
    for (const name of some) note(name)
    return some.length < namesMax ? undefined : some.at(-1)
  }

  function nextDue(): string | undefined {
    const nowMs = elapsedMs()
    for (const [name, atMs] of due) if (atMs <= nowMs) return name
    return undefined
  }

  return {
    async registered(name) {
      const hasMessages = () => mailboxes.hasMessages(name)
      // A message that arrived while this was still a home node may be queued for writing, so check after the queued
      // writes.
      if (database.isBusy ? await database.write(hasMessages) : hasMessages()) note(name)
    },
    async step() {
      if (lookedUpTo !== undefined) {
        lookedUpTo = lookAtSome(lookedUpTo)
        return true
      }
      const name = nextDue()
      if (name === undefined) return false
      due.delete(name)
      const handedOn = await database.write<HandedOn>(() =>
        hasLeft(name) ? mailboxes.handOn(name, take) : 'all',
      )
      // Requeue the name behind the others. If the relay was full, wait before the next attempt.
      if (handedOn !== 'all') due.set(name, elapsedMs() + (handedOn === 'full' ? leftMs : 0))
      return true
    },
  }
}
