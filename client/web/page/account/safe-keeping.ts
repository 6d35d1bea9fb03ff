/**
 * Tracks whether the user could recover the name without this browser, by a written recovery phrase or a backup, and
 * chooses the reminder to show.
 */
import { type Signal, signal } from '@preact/signals'
import { ClientError, fingerprintOf } from '../../../library/browser.js'
import { today } from '../today.js'
import type { Account } from './account.js'
import { forgetFact, loadFact, saveFact } from './page-facts.js'

export type Reminder =
  /** The user has neither a written recovery phrase nor a backup. */
  | 'words'
  /** The user has no backup. The owner key is on another device, so this one cannot show the recovery phrase. */
  | 'backup'
  /** The name has a new owner key, which the earlier recovery phrase and backups do not contain. */
  | 'new-words'
  /** The recovery phrase was written down some days ago, and the user should check that it is still at hand. */
  | 'check'

interface Paper {
  /** The fingerprint of the owner key whose recovery phrase was written down. Absent if that key has been replaced. */
  readonly key?: string
  /** The time at which to ask for three words of the phrase. Absent once the user has entered them. */
  readonly askAtMs?: number
}

interface Backup {
  readonly madeAtMs: number
  /** The fingerprint of the owner key in the backup. Absent if that key was on another device. */
  readonly key?: string
}

/** Records that the user has postponed the reminder. */
interface Later {
  readonly untilMs: number
  /** The fingerprint of the owner key at that time, if it was here. A new key is a new reason to remind the user. */
  readonly key?: string
}

/** The format in which older versions stored a backup or a postponement: only a time, which applies to any key. */
type Unkeyed = number

const dayMs = 86_400_000
const laterMs = 7 * dayMs
/** The delay before checking the recovery phrase: long enough to lose the paper, but not to forget that it existed. */
const askAfterMs = 3 * dayMs

const backupFact = (home: string) => `backup ${home}`
const laterFact = (home: string) => `backup later ${home}`
const paperFact = (home: string) => `paper ${home}`

/** The part of `Account` that `BackupReminders` uses. */
export type KeepingAccount = Pick<Account, 'turn' | 'keysFinished' | 'rookery' | 'ownerKeyHere'>

export class SafeKeeping {
  /** The reminder to show. Undefined if none is due, or the records have not been loaded yet. */
  readonly reminder: Signal<Reminder | undefined> = signal(undefined)
  /** Whether a backup or a written recovery phrase exists for the current key. */
  readonly isSafe = signal(false)
  readonly #account: KeepingAccount
  readonly #home: string
  readonly #stop: () => void

  constructor(account: KeepingAccount, home: string) {
    this.#account = account
    this.#home = home
    // Updates on each new day too, because some reminders become due later.
    const stops = [account.turn, today].map((one) => one.subscribe(() => void this.#look()))
    stops.push(account.keysFinished.subscribe((count) => void (count > 0 && this.keyReplaced())))
    this.#stop = () => {
      for (const stop of stops) stop()
    }
  }

  close(): void {
    this.#stop()
  }

  /** Returns the recovery phrase of the name's current owner key, or undefined if that key is on another device. */
  async words(): Promise<string | undefined> {
    const rookery = await this.#account.rookery()
    try {
      return await rookery.words()
    } catch (error) {
      const isElsewhere =
        error instanceof ClientError && ['not-owner', 'no-name'].includes(error.code)
      if (isElsewhere) return undefined
      throw error
    }
  }

  /**
   * Updates the reminder and ignores errors: if the Rookery instance closes meanwhile, its successor triggers another
   * update.
   */
  async #look(): Promise<void> {
    await this.#findReminder().catch(() => {})
  }

  async #findReminder(): Promise<void> {
    const [backup, later, paper, key] = await Promise.all([
      loadFact<Backup | Unkeyed>(backupFact(this.#home)),
      loadFact<Later | Unkeyed>(laterFact(this.#home)),
      loadFact<Paper>(paperFact(this.#home)),
      this.keyHere(),
    ])
    if (typeof backup === 'number') await this.#saveBackup(backup, key).catch(() => {})
    const isOfKey = (one: Backup | Later | Unkeyed) => typeof one === 'number' || one.key === key
    const isWritten = key !== undefined && paper?.key === key
    const untilMs = later === undefined || !isOfKey(later) ? 0 : untilOf(later)
    this.isSafe.value = isWritten || (backup !== undefined && isOfKey(backup))
    this.reminder.value = (() => {
      if (isWritten && paper?.askAtMs !== undefined) {
        return paper.askAtMs <= Date.now() ? 'check' : undefined
      }
      if (this.isSafe.value || untilMs > Date.now()) return undefined
      if (key === undefined) return 'backup'
      return paper === undefined && backup === undefined ? 'words' : 'new-words'
    })()
  }

  async later(): Promise<void> {
    if (this.reminder.value === 'check') return this.written()
    const later: Later = { untilMs: Date.now() + laterMs, ...keyed(await this.keyHere()) }
    await this.#note(saveFact(laterFact(this.#home), later))
  }

  /**
   * Records that a backup was saved.
   * @param key The fingerprint of the owner key in the backup, as read when the backup began.
   */
  async backupMade(key: string | undefined): Promise<void> {
    await this.#note(this.#saveBackup(Date.now(), key))
  }

  /** Returns the fingerprint of the name's current owner key, or undefined if that key is on another device. */
  async keyHere(): Promise<string | undefined> {
    const key = await this.#account.ownerKeyHere()
    return key && fingerprintOf(key)
  }

  #saveBackup(madeAtMs: number, key: string | undefined): Promise<void> {
    const backup: Backup = { madeAtMs, ...keyed(key) }
    return saveFact(backupFact(this.#home), backup)
  }

  async written(): Promise<void> {
    await this.#savePaper({ askAtMs: Date.now() + askAfterMs })
  }

  /** Records that the user has entered three words of the recovery phrase correctly. */
  async checked(): Promise<void> {
    await this.#savePaper({})
  }

  async #savePaper(facts: Omit<Paper, 'key'>): Promise<void> {
    const key = await this.keyHere()
    if (key === undefined) return
    const paper: Paper = { key, ...facts }
    await this.#note(saveFact(paperFact(this.#home), paper))
  }

  /**
   * Records that this browser has replaced the owner key. The old recovery phrase and backups no longer work, so the
   * user is reminded at once.
   */
  async keyReplaced(): Promise<void> {
    const forgetting = [backupFact(this.#home), laterFact(this.#home)].map(forgetFact)
    const paper: Paper = {}
    await this.#note(Promise.all(forgetting).then(() => saveFact(paperFact(this.#home), paper)))
  }

  /** Awaits a write, then updates the reminder. A failed write, as with a full disk, only makes a reminder reappear. */
  async #note(work: Promise<void>): Promise<void> {
    await work.catch(() => {})
    await this.#look()
  }
}

const keyed = (key: string | undefined) => (key === undefined ? {} : { key })

function untilOf(later: Later | Unkeyed): number {
  return typeof later === 'number' ? later : later.untilMs
}
