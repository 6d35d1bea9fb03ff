/** Assembles a `Messenger`. README.md describes the layout of this folder. */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { remainingMs, resultWithinTimeout } from '../core/deadlines.js'
import { createHistoryTransferState } from './account/history-transfers.js'
import {
  createContactMethods,
  createGroupMethods,
  createReadMethods,
  createSendMethods,
} from './calls.js'
import { createOwnTokenStore } from './contacts/contact-tokens.js'
import { applyRetirement } from './contacts/late-removals.js'
import { makeAllExpiryChecksDue } from './conversations/message-expiry.js'
import type { MessengerEvent } from './events.js'
import { scheduleLeafUpdates } from './groups/commits/leaf-updates.js'
import { removeRetiredName } from './groups/departures.js'
import { createKeyPackageSupply } from './groups/key-packages.js'
import { initializeLastRead, recordMailboxRead } from './groups/resync/absence.js'
import { syncSuspensions } from './groups/sync-suspensions.js'
import { handleLookupResult, verifyUncheckedMembers } from './groups/unchecked-members.js'
import { migrateSentSettings } from './legacy/sent-settings.js'
import type { Mailbox } from './mail/mail.js'
import type { Messenger, MessengerOptions } from './messenger-interface.js'
import { createDeviceMlsEngine } from './mls/engine.js'
import { handleEnvelope } from './receive/inbox.js'
import { createReadPositions } from './receive/mailbox-gaps.js'
import {
  isAnyHomeNodeOnline,
  type MessengerDeps,
  newRequestDeadline,
} from './runtime/messenger-deps.js'
import { NameCache } from './runtime/name-cache.js'
import { defaultTimings } from './runtime/timings.js'
import { makePostponedWorkDueNow } from './send/retry-now.js'
import { withUntrackedDeliveriesEnded } from './send/untracked-deliveries.js'
import { type Transaction, TransactionRunner } from './store/transactions.js'
import { createBackgroundWorkers } from './workers.js'

export type { HistoryOptions, WriteOptions } from './calls.js'
export type { Messenger, MessengerOptions }

/**
 * Opens the store and the mailbox, and starts the background work.
 * @throws ClientError `memory`, and any error of `openMailbox`
 */
export async function openMessenger(options: MessengerOptions): Promise<Messenger> {
  const listeners = new Set<(event: MessengerEvent) => void>()
  if (options.onEvent) listeners.add(options.onEvent)
  const emit = (event: MessengerEvent) => {
    const isChange = event.kind === 'state-change' || event.kind === 'message-changed'
    const shown = isChange
      ? { ...event, message: withUntrackedDeliveriesEnded(deps, event.message) }
      : event
    for (const listener of listeners) listener(shown)
  }
  const closing = new AbortController()
  let wakeWorkers = () => {}
  const transactions = await TransactionRunner.open(options.memory, emit, () => wakeWorkers())
  let mailbox: Mailbox | undefined
  const deps = await createMessengerDeps(
    options,
    transactions,
    closing.signal,
    () => mailbox?.homes ?? [],
  )
  const workers = createBackgroundWorkers(deps, emit)
  await initializeLastRead(deps)
  const opened = await options.openMailbox({
    name: options.name,
    device: options.device.signer,
    take: (arrived) => handleEnvelope(deps, arrived),
    keyPackages: createKeyPackageSupply(deps),
    words: createOwnTokenStore(deps),
    positions: createReadPositions(deps),
    onRead: (node, atMs, emptiedAtMs) => recordMailboxRead(deps, node, atMs, emptiedAtMs),
  })
  mailbox = opened
  const homes = watchHomeNodes(deps, opened, emit)
  const stopFollowingSuspensions = deps.mail.suspensions?.onChange(() => {
    // A failure of the store is reported by the next operation that uses it.
    transactions.step((transaction) => syncSuspensions(deps, transaction)).catch(() => {})
  })
  await transactions.step(async (transaction) => {
    migrateSentSettings(transaction)
    await syncSuspensions(deps, transaction)
    resumePostponedWork(deps, transaction)
    await scheduleLeafUpdates(deps, transaction)
  })
  wakeWorkers = () => workers.wake()
  wakeWorkers()
  return {
    ...createSendMethods(deps, homes.seek),
    ...createReadMethods(deps),
    ...createContactMethods(deps),
    ...createGroupMethods(deps),
    transfers: createHistoryTransferState(deps),
    name: options.name,
    get homes() {
      return opened.homes
    },
    syncHomes: () => opened.follow(newRequestDeadline(deps)),
    ringAt: (place) => opened.ringAt(place),
    async fetch() {
      const deadline = newRequestDeadline(deps)
      const taken = await opened.fetch(deadline)
      // Messages whose senders had to be looked up are processed in the background, so wait for those too.
      await resultWithinTimeout(workers.caughtUp(), remainingMs(deadline), deadline)
      return taken
    },
    onEvent(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    async close() {
      if (closing.signal.aborted) return
      closing.abort()
      homes.close()
      stopFollowingSuspensions?.()
      // The workers close first. Their aborted work stays due, and they would restart it again and again while the
      // mailbox closes.
      const ended = workers.close()
      await opened.close()
      await ended
      await transactions.close()
    },
  }
}

/** Makes postponed work due now, because it may have become possible. */
function resumePostponedWork(deps: MessengerDeps, transaction: Transaction): void {
  makePostponedWorkDueNow(deps, transaction)
  makeAllExpiryChecksDue(transaction)
}

/**
 * Emits `home-state` events. When a home node becomes reachable again, it retries the work that failed for lack of a
 * connection.
 */
function watchHomeNodes(
  deps: MessengerDeps,
  mailbox: Mailbox,
  emit: (event: MessengerEvent) => void,
) {
  const { transactions } = deps
  const countLive = () => mailbox.homes.filter(({ state }) => state === 'live').length
  let live = countLive()
  let isRetrying = false
  // A mailbox whose name is suspended has that state from its start, so no change would report it.
  if (mailbox.homes.some(({ suspension }) => suspension))
    emit({ kind: 'home-state', homes: mailbox.homes })
  const close = mailbox.onChange(() => {
    emit({ kind: 'home-state', homes: mailbox.homes })
    const before = live
    live = countLive()
    // A failure of the store is reported by the next operation that uses it.
    if (live > before)
      transactions
        .step(async (transaction) => resumePostponedWork(deps, transaction))
        .catch(() => {})
  })
  return {
    close,
    /**
     * Retries unreachable home nodes now instead of after their backoff of some minutes, since a user who sends expects
     * a reply.
     */
    seek(): void {
      if (isRetrying || !mailbox.homes.some(({ state }) => state === 'unreachable')) return
      isRetrying = true
      const onSettled = () => {
        isRetrying = false
      }
      mailbox.fetch(newRequestDeadline(deps)).then(onSettled, onSettled)
    },
  }
}

async function createMessengerDeps(
  options: MessengerOptions,
  transactions: TransactionRunner,
  signal: AbortSignal,
  homes: MessengerDeps['homes'],
): Promise<MessengerDeps> {
  const { name, federationId, device, mail, signatures, clock, random } = options
  const nameCache = new NameCache({
    mail,
    clock,
    wasUnlisted: (contact, key) =>
      transactions.find('contacts', contact)?.unlistedAtMs?.[bytesToHex(key)] !== undefined,
    onRetired: async (name, retirement) => {
      await applyRetirement(deps, name, retirement)
      await removeRetiredName(deps, name, retirement.sequence)
    },
    onStored: (asked) => verifyUncheckedMembers(deps, asked),
    onAnswer: (addressee) => handleLookupResult(deps, addressee),
  })
  const engine = await createDeviceMlsEngine({
    name,
    signer: device.signer,
    signatures,
    random,
    isCertified: (certified, key) => nameCache.isDeviceListed(certified, key),
  })
  let isTimeKnown = false
  const deps: MessengerDeps = {
    name,
    federationId,
    engine,
    opener: device.opener,
    transactions,
    openedAtMs: clock.elapsedMs(),
    nameCache,
    clock,
    random,
    mail,
    homes,
    timings: { ...defaultTimings, ...options.pace },
    timeMs: options.timeMs ?? (() => clock.nowMs()),
    earliestTimeMs: options.earliestTimeMs ?? options.timeMs ?? (() => clock.nowMs()),
    isTimeKnown() {
      isTimeKnown ||= isAnyHomeNodeOnline({ homes })
      return isTimeKnown
    },
    isDirect: options.isDirect ?? false,
    deviceName: options.deviceName ?? '',
    signal,
  }
  return deps
}
