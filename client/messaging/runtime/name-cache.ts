/**
 * Registrations that were looked up in this run, for steps. They must not wait for the mixnet: they read what the mail
 * remembers. A step that needs another name is given up, the name is looked up, and the step runs again.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { Clock } from '../../core/ports.js'
import type { Deadline } from '../../core/waiting.js'
import type { Addressee, AddresseeOptions, Mail } from '../mail/mail.js'

/** A step needs to know a name that was not asked for lately. */
export class NotAsked extends Error {
  override readonly name = 'NotAsked'
  readonly isFresh: boolean

  /** @param options `isFresh`: what is remembered does not serve */
  constructor(
    readonly asked: string,
    { isFresh = false }: AddresseeOptions = {},
  ) {
    super(`The registration of '${asked}' is not known yet.`)
    this.isFresh = isFresh
  }
}

/**
 * How old an answer may be that a step goes by: for letters it is asked for anew after five minutes, but to see who has
 * written is no reason to show nodes again whom we know.
 */
const validMs = 15 * 60_000
/** A device that is not listed may have been added just now: nodes are asked again, but not at every message. */
const denialMs = 60_000

export interface NameCacheParts {
  readonly mail: Pick<Mail, 'addressee' | 'remembered'>
  readonly clock: Clock
  /** Called with each answer, before anybody acts on it. */
  readonly onAnswer: (addressee: Addressee) => Promise<void>
}

/** What steps may read of the answers that the mail remembers. */
/** About one round trip on the public network. */
const justAskedMs = 1_000

export class NameCache {
  readonly #parts: NameCacheParts
  /**
   * The mail asks for names by itself, too. By such an answer a step could take in a device that the contact does not list
   * yet, and the next one would put it out.
   */
  readonly #followed = new WeakSet<Addressee>()
  /**
   * By name, when nodes were asked afresh, if that was the last question. Whoever gets a first text is asked for afresh, too,
   * and may add a device right after it: the next text, which asks by what is remembered, ends the time of denial.
   */
  readonly #askedAfreshMs = new Map<string, number>()

  constructor(parts: NameCacheParts) {
    this.#parts = parts
  }

  /** @returns undefined: nobody holds it @throws NotAsked */
  known(name: string): Addressee | undefined {
    const answer = this.#parts.mail.remembered(name)
    if (answer === undefined || answer.ageMs > validMs) throw new NotAsked(name)
    const { addressee } = answer
    if (addressee && !this.#followed.has(addressee)) throw new NotAsked(name)
    return addressee
  }

  /** Whether the newest registration lists the device. @throws NotAsked */
  isListed(name: string, deviceKey: Uint8Array): boolean {
    const addressee = this.known(name)
    if (addressee?.devices.some((device) => equalBytes(device, deviceKey))) return true
    const askedMs = this.#askedAfreshMs.get(name) ?? Number.NEGATIVE_INFINITY
    if (this.#parts.clock.elapsedMs() - askedMs > denialMs)
      throw new NotAsked(name, { isFresh: true })
    return false
  }

  /**
   * Whether the name has dropped the device. Unlike `isListed`, it distrusts an older answer that still lists the device.
   * @throws NotAsked
   */
  isUnlisted(name: string, deviceKey: Uint8Array): boolean {
    if (!this.known(name)?.devices.some((device) => equalBytes(device, deviceKey))) return true
    const ageMs = this.#parts.mail.remembered(name)?.ageMs ?? 0
    if (ageMs > denialMs) throw new NotAsked(name, { isFresh: true })
    return false
  }

  /** Whether a node has been asked about the name within the last moments, so that asking again would bring nothing newer. */
  wasJustAsked(name: string): boolean {
    const askedMs = this.#askedAfreshMs.get(name) ?? Number.NEGATIVE_INFINITY
    return this.#parts.clock.elapsedMs() - askedMs < justAskedMs
  }

  /** @throws ClientError `unknown-name`, and those of asking nodes */
  async ask(
    name: string,
    deadline: Deadline,
    { isFresh = false }: AddresseeOptions = {},
  ): Promise<Addressee> {
    const { mail, clock, onAnswer } = this.#parts
    const noteAsked = () => {
      if (isFresh) this.#askedAfreshMs.set(name, clock.elapsedMs())
      else this.#askedAfreshMs.delete(name)
    }
    try {
      const addressee = await mail.addressee(name, deadline, { isFresh })
      noteAsked()
      this.#followed.add(addressee)
      await onAnswer(addressee)
      return addressee
    } catch (error) {
      if (error instanceof ClientError && error.code === 'unknown-name') noteAsked()
      throw error
    }
  }
}
