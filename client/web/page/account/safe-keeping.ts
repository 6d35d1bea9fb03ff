/** What brings the name back without this browser, and what its user is reminded of: words on paper, and backups. */
import { type Signal, signal } from '@preact/signals'
import { ClientError, fingerprintOf } from '../../../library/browser.js'
import { today } from '../today.js'
import type { Account } from './account.js'
import { forgetFact, loadFact, saveFact } from './page-facts.js'

export type Reminder =
  /** Nothing brings the name back yet. */
  | 'words'
  /** The same, and the owner key is on another device: this one can only make a backup. */
  | 'backup'
  /** The name has a new key: words and backups of before do not hold it. */
  | 'new-words'
  /** The words were written down some days ago. */
  | 'check'

interface Paper {
  /** Fingerprint of the key whose words were written down; undefined: that key is replaced. */
  readonly key?: string
  /** When three of them are asked for; undefined: they were. */
  readonly askAtMs?: number
}

interface Backup {
  readonly madeAtMs: number
  /** Fingerprint of the owner key that it holds; undefined: that key was on another device. */
  readonly key?: string
}

/** Somebody wants to be reminded later. */
interface Later {
  readonly untilMs: number
  /** As that of a backup: a new key is a new reason. */
  readonly key?: string
}

/** As earlier versions note both: for whatever key there is. */
type Unkeyed = number

const dayMs = 86_400_000
const laterMs = 7 * dayMs
/** Time enough to lose a paper, and not to forget that there was one. */
const askAfterMs = 3 * dayMs

const backupFact = (home: string) => `backup ${home}`
const laterFact = (home: string) => `backup later ${home}`
const paperFact = (home: string) => `paper ${home}`

/** What it needs of an account. */
export type KeepingAccount = Pick<Account, 'turn' | 'keysFinished' | 'rookery' | 'ownerKeyHere'>

export class SafeKeeping {
  /** Undefined: nothing, or it is not known yet. */
  readonly reminder: Signal<Reminder | undefined> = signal(undefined)
  /** Whether there is a backup, or a paper. */
  readonly isSafe = signal(false)
  readonly #account: KeepingAccount
  readonly #home: string
  readonly #stop: () => void

  constructor(account: KeepingAccount, home: string) {
    this.#account = account
    this.#home = home
    // Some are due on a later day.
    const stops = [account.turn, today].map((one) => one.subscribe(() => void this.#look()))
    stops.push(account.keysFinished.subscribe((count) => void (count > 0 && this.keyReplaced())))
    this.#stop = () => {
      for (const stop of stops) stop()
    }
  }

  close(): void {
    this.#stop()
  }

  /** Of the key that has the name now; undefined: it is on another device. */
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

  /** A Rookery that ends meanwhile is followed by another one, and then this looks again. */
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

  /** @param key fingerprint of the owner key that it has: that of `keyHere` when it was begun */
  async backupMade(key: string | undefined): Promise<void> {
    await this.#note(this.#saveBackup(Date.now(), key))
  }

  /** Fingerprint of the key that has the name now; undefined: it is on another device. */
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

  /** Three of the words were read from the paper. */
  async checked(): Promise<void> {
    await this.#savePaper({})
  }

  async #savePaper(facts: Omit<Paper, 'key'>): Promise<void> {
    const key = await this.keyHere()
    if (key === undefined) return
    const paper: Paper = { key, ...facts }
    await this.#note(saveFact(paperFact(this.#home), paper))
  }

  /** The name has got a new key here: whoever relied on a paper or a backup needs another one, now. */
  async keyReplaced(): Promise<void> {
    const forgetting = [backupFact(this.#home), laterFact(this.#home)].map(forgetFact)
    const paper: Paper = {}
    await this.#note(Promise.all(forgetting).then(() => saveFact(paperFact(this.#home), paper)))
  }

  /** With a full disk only a reminder comes back. */
  async #note(work: Promise<void>): Promise<void> {
    await work.catch(() => {})
    await this.#look()
  }
}

const keyed = (key: string | undefined) => (key === undefined ? {} : { key })

function untilOf(later: Later | Unkeyed): number {
  return typeof later === 'number' ? later : later.untilMs
}
