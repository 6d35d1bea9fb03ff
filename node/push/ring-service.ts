/** Rings of a running node: for its own names, and for pages of names that are at home elsewhere. */
import type { NodeId, StoredCertificate, Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { loginKeys } from '../../proto/names/registration.js'
import type { RingPlace } from '../../proto/requests/rings.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { Arrival } from '../mailboxes/store-message.js'
import type { MessageService } from '../messages/message-service.js'
import { startSweeping } from '../sweeping.js'
import { PushAddresses } from './push-addresses.js'
import type { PushKey } from './push-key.js'
import type { PushChoice } from './push-request.js'
import { RingNumbers, type RungDevice } from './ring-numbers.js'
import { createRinger } from './ringer.js'
import type { RingSettings } from './settings.js'
import { createWaker } from './waker.js'

export interface RingServiceParts {
  readonly database: MailboxDatabase
  readonly settings: RingSettings
  /** Undefined: it rings nobody itself. */
  readonly push: { readonly key: PushKey; readonly choice: PushChoice } | undefined
  readonly messages: Pick<MessageService, 'now' | 'lead' | 'mailboxes' | 'home'>
  readonly names: { newest(name: string): StoredCertificate | undefined }
  /** Asks another node to ring a number. @returns false: it cannot be reached now */
  readonly ringAt: (node: NodeId, number: Uint8Array) => Promise<boolean>
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export interface RingCounts {
  /** Push addresses that pages have left here. */
  readonly addresses: number
  /** Devices of names at home here that are rung. */
  readonly devices: number
  /** Since the start: rings that a browser's maker took, and those that it did not. */
  readonly rung: number
  readonly failed: number
}

export interface RingService {
  /** By which makers of browsers know this node; undefined: it rings nobody. */
  readonly publicKey: Uint8Array | undefined
  /** @throws RefusedError `not-home` (it rings nobody), and as Ringer.keep */
  keepAddress(secret: Uint8Array, address: string | undefined): Promise<number | undefined>
  /** @throws RefusedError `busy` */
  keepNumber(device: RungDevice, place: RingPlace | undefined): Promise<void>
  /** Another node asks for it. */
  ring(from: NodeId, number: Uint8Array): void
  arrived(name: string, arrivals: readonly Arrival[]): void
  /** Drops numbers of devices that a name no longer lists. */
  onCertified(certificate: Certificate): void
  counts(): RingCounts
  close(): Promise<void>
}

/** Removed in one transaction. */
const removedMax = 256

export function createRingService(parts: RingServiceParts): RingService {
  const { database, settings, push, messages, names, ringAt, timers, onFault } = parts
  const { now, lead, mailboxes, home } = messages
  const addresses = new PushAddresses(database, settings)
  const numbers = new RingNumbers(database, settings.keepMs)
  const ringer = push && createRinger({ ...parts, ...push, addresses, now })
  const waker = createWaker({
    numbers,
    settings,
    timers,
    now,
    onFault,
    ring: ringAt,
    random: Math.random,
    waiting: ({ name, device }) => mailboxes.waiting(name, device),
  })
  const stopSweeping = startSweeping({
    timers,
    sweepMs: settings.sweepMs,
    async sweep() {
      const nowMs = now()
      const due = [addresses, numbers].filter((kept) => kept.hasExpired(nowMs))
      if (due.length === 0) return database.tidy()
      await database.write(() => {
        for (const kept of due) kept.removeExpired(nowMs, removedMax)
      })
      return true
    },
    onFault,
  })

  return {
    publicKey: ringer?.publicKey,
    async keepAddress(secret, address) {
      if (ringer === undefined)
        throw new RefusedError('not-home', 'This node does not send notifications.')
      const untilMs = await ringer.keep(secret, address)
      return untilMs && untilMs + lead()
    },
    keepNumber: (device, place) => numbers.leave(device, place, now()),
    ring: (from, number) => ringer?.ring(from, number),
    arrived: (name, arrivals) => waker.arrived(name, arrivals),
    onCertified({ registration: { name } }) {
      if (!numbers.has(name)) return
      // A node that catches up gets the certificates of a name in any order.
      const newest = names.newest(name)?.certificate.registration
      if (newest === undefined) return
      const isHere = newest.action !== 'retire' && home.isHomeOf(newest)
      numbers.keepOnly(name, isHere ? loginKeys(newest) : []).catch(onFault)
    },
    counts: () => ({
      addresses: addresses.count,
      devices: numbers.count,
      rung: ringer?.counts.taken ?? 0,
      failed: (ringer?.counts.failed ?? 0) + (ringer?.counts.gone ?? 0),
    }),
    async close() {
      await stopSweeping()
      await waker.close()
      await ringer?.close()
      await database.settled()
    },
  }
}
