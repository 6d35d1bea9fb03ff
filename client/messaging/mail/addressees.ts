/** Whom letters are for, by their certified registrations. */
import { loginKeys } from '../../../proto/names/registration.js'
import type { Context } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import type { Clock } from '../../core/ports.js'
import { SharedWork } from '../../core/requests/shared-work.js'
import type { Deadline } from '../../core/waiting.js'
import type { Addressee, Mail, RememberedName } from './mail.js'

/** A conversation does not look its partner up at every message; a new device waits no longer than this. */
const keptMs = 5 * 60_000
/** Of the names that were looked up last. */
const keptNamesMax = 1_024

/** What nodes have answered about names in this run. Nothing else remembers it, so that no name is asked for twice. */
export class RememberedNames {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  readonly #answers = new Map<string, { readonly addressee?: Addressee; readonly atMs: number }>()

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
  }

  /** Undefined: not asked for lately. */
  get(name: string): RememberedName | undefined {
    const answer = this.#answers.get(name)
    if (answer === undefined) return undefined
    return { addressee: answer.addressee, ageMs: this.#clock.elapsedMs() - answer.atMs }
  }

  /** @returns the newest that is known: the same object until there is a later registration */
  keep(addressee: Addressee): Addressee {
    const earlier = this.#answers.get(addressee.name)?.addressee
    // Lookups overtake each other; client/core takes nothing older than what it had verified at its start.
    const newest = earlier && earlier.sequence >= addressee.sequence ? earlier : addressee
    this.#set(addressee.name, { addressee: newest, atMs: this.#clock.elapsedMs() })
    return newest
  }

  keepUnheld(name: string): void {
    this.#set(name, { atMs: this.#clock.elapsedMs() })
  }

  #set(name: string, answer: { readonly addressee?: Addressee; readonly atMs: number }): void {
    this.#answers.delete(name)
    this.#answers.set(name, answer)
    const [oldest] = this.#answers.keys()
    if (this.#answers.size > keptNamesMax && oldest !== undefined) this.#answers.delete(oldest)
  }
}

export interface Addressees {
  /**
   * By what was verified in the last minutes, if there is anything.
   * @throws ClientError `unknown-name`, `pending`, and what `lookup` throws
   */
  find(name: string, deadline: Deadline): Promise<Addressee>
  /** Asks a node now. @throws ClientError as `find` */
  findNewest(name: string, deadline: Deadline): Promise<Addressee>
  readonly remembered: Mail['remembered']
}

export function createAddressees(context: Context): Addressees {
  const names = new RememberedNames(context.clock)
  const lookups = new SharedWork<Addressee>()

  async function findNewest(name: string, deadline: Deadline): Promise<Addressee> {
    const found = await context.about(name, deadline, (about) => lookup(about, name, deadline))
    if (found.status === 'pending') {
      throw new ClientError('pending', `'${name}' is being registered right now.`)
    }
    if (found.status !== 'held') {
      names.keepUnheld(name)
      throw new ClientError('unknown-name', { code: 'name-not-registered', name })
    }
    const { registration } = found.certificate
    const { sequence, issuedAtMs, ownerKey, homeNodes } = registration
    const devices = loginKeys(registration)
    return names.keep({ name, sequence, issuedAtMs, ownerKey, devices, homeNodes, registration })
  }

  return {
    async find(name, deadline) {
      const known = names.get(name)
      // A name that nobody held may have been registered since.
      if (known?.addressee !== undefined && known.ageMs < keptMs) return known.addressee
      return lookups.run(name, deadline, (own) => findNewest(name, own))
    },
    findNewest,
    remembered: (name) => names.get(name),
  }
}

/** @throws ClientError `no-mailbox` */
export function expectHomes({ name, homeNodes }: Addressee): readonly Uint8Array[] {
  if (homeNodes.length > 0) return homeNodes
  const sentence = `'${name}' has no home node and cannot receive messages.`
  throw new ClientError('no-mailbox', sentence)
}
