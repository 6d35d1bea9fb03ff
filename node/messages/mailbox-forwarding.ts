/**
 * Forwards the waiting messages of names that have moved to other home nodes. A device that was offline would never
 * look for them here. Forwarding starts some minutes after the move, so that a device that knows of it can fetch its
 * own messages first.
 */
import type { StoredCertificate } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { Mailboxes } from '../mailboxes/mailboxes.js'
import type { ForwardProgress, MessageToForward } from '../mailboxes/moved-mailboxes.js'
import type { Relay } from '../relay/relay.js'

/** The number of names checked in one step of the scan that follows a start of the node. */
const namesMax = 64

export interface MailboxForwarderParts {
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
export interface MailboxForwarder {
  /** Handles a newly certified registration of a name: schedules forwarding if the name has moved away. */
  registered(name: string): Promise<void>
  /** Does one step of scanning or forwarding, and returns whether there is more to do right away. */
  step(): Promise<boolean>
}

export function createMailboxForwarder(deps: MailboxForwarderParts): MailboxForwarder {
  const { database, mailboxes, relay, names, isHomeOf, retentionMs, leftMs, elapsedMs } = deps
  /**
   * The time at which each name's messages are due to be forwarded. It is not stored, so a restart begins the delay
   * anew.
   */
  const due = new Map<string, number>()
  /** The last name that was scanned since the node started. Undefined once all were scanned. */
  let scannedUpTo: string | undefined = ''

  /** Returns whether the name has home nodes, and this node is not among them. */
  function hasMovedAway(name: string): boolean {
    const registration = names.newest(name)?.certificate.registration
    if (registration === undefined || registration.action === 'retire') return false
    return registration.homeNodes.length > 0 && !isHomeOf(registration)
  }

  function scheduleIfMoved(name: string): void {
    if (!hasMovedAway(name)) due.delete(name)
    else if (!due.has(name)) due.set(name, elapsedMs() + leftMs)
  }

  function offerToRelay({
    message,
    expiresAtMs,
    state,
  }: MessageToForward): 'taken' | 'full' | 'refused' {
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

  function scanBatchForMovedNames(after: string): string | undefined {
    const batch = mailboxes.namesAfter(after, namesMax)
    for (const name of batch) scheduleIfMoved(name)
    return batch.length < namesMax ? undefined : batch.at(-1)
  }

  function nextNameDueForForwarding(): string | undefined {
    const nowMs = elapsedMs()
    for (const [name, atMs] of due) if (atMs <= nowMs) return name
    return undefined
  }

  return {
    async registered(name) {
      const hasMessages = () => mailboxes.hasMessages(name)
      // A message that arrived while this was still a home node may be queued for writing, so check after the queued
      // writes.
      if (database.isBusy ? await database.write(hasMessages) : hasMessages()) scheduleIfMoved(name)
    },
    async step() {
      if (scannedUpTo !== undefined) {
        scannedUpTo = scanBatchForMovedNames(scannedUpTo)
        return true
      }
      const name = nextNameDueForForwarding()
      if (name === undefined) return false
      due.delete(name)
      const progress = await database.write<ForwardProgress>(() =>
        hasMovedAway(name) ? mailboxes.handOn(name, offerToRelay) : 'all',
      )
      // Requeue the name behind the others. If the relay was full, wait before the next attempt.
      if (progress !== 'all') due.set(name, elapsedMs() + (progress === 'full' ? leftMs : 0))
      return true
    },
  }
}
