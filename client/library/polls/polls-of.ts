/**
 * Implements `rookery.polls`. It loads `poll-service.ts` on first use, or at startup if a ballot may still have to be
 * sent.
 */
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { systemClock } from '../../core/ports.js'
import { type Deadline, deadlineIn } from '../../core/waiting.js'
import type { Place } from '../homes/storage-location.js'
import type { ActiveName, ActiveNameParts, Companion } from '../messenger/active-name.js'
import type { PollDesk } from './poll-desk.js'
import { pollRowsIn } from './poll-rows.js'
import type { PollEvent, Polls } from './polls.js'

interface PollsParts {
  readonly activeName: ActiveName
  readonly place: Place
  /** Undefined when offline. */
  readonly client: Client | undefined
  readonly federationId: Uint8Array
  readonly tell: (event: PollEvent) => void
  readonly checks: ActiveNameParts['countChecks']
}

interface OpenDesk {
  readonly name: string | undefined
  readonly desk: Promise<PollDesk>
}

/** The lowest default timeout of `count`. Fetching the ballots of a large poll through a mixnet takes some minutes. */
const countingMsMin = 15 * 60_000

export interface OfPolls extends Polls {
  readonly companion: Companion
  /** Keeps the storage open until `work` has ended. */
  readonly whileOpen: <Answer>(work: Promise<Answer>) => Promise<Answer>
}

export function pollsOf(parts: PollsParts): OfPolls {
  const { activeName, place, client } = parts
  const context = client && contextOf(client)
  /** The running calls. They use the storage, so it is closed only after them. */
  const underWay = new Set<Promise<unknown>>()
  let open: OpenDesk | undefined
  let going: Promise<void> | undefined

  async function openDesk(name: string | undefined): Promise<PollDesk> {
    const { PollDesk } = await import('./poll-desk.js')
    const manifests: readonly CertifiedManifest[] =
      context === undefined ? await place.memory.loadManifests() : []
    const { federationId, tell, checks } = parts
    const { keys } = place
    const { signal, isStaying } = activeName
    const rows = await pollRowsIn(place, name)
    return PollDesk.open({
      name,
      rows,
      keys,
      context,
      federationId,
      manifests,
      tell,
      checks,
      isStaying,
      signal,
    })
  }

  async function desk(): Promise<PollDesk> {
    activeName.expectOpen()
    const { name } = activeName
    if (open === undefined || open.name !== name) {
      // This is the first use, or a name has become active since the service was opened.
      const before = open
      const opening = openDesk(name)
      open = { name, desk: opening }
      opening.catch(() => {
        if (open?.desk === opening) open = undefined
      })
      await closed(before)
    }
    return open.desk
  }

  function whileOpen<Answer>(work: Promise<Answer>): Promise<Answer> {
    const ended = work.then(
      () => {},
      () => {},
    )
    underWay.add(ended)
    void ended.then(() => underWay.delete(ended))
    return work
  }

  async function asked<Answer>(ask: (desk: PollDesk) => Promise<Answer> | Answer): Promise<Answer> {
    return whileOpen(desk().then(ask))
  }

  function until({ timeoutMs = activeName.timeoutMs, signal }: CallOptions = {}): Deadline {
    const signals = signal ? AbortSignal.any([signal, activeName.signal]) : activeName.signal
    return deadlineIn(context?.clock ?? systemClock, timeoutMs, signals)
  }

  /** Resumes the ballots of polls that are still open. If there are none, the poll service is not loaded. */
  async function goOn(): Promise<void> {
    const nowMs = context?.federation.timeMs ?? 0
    const kept = await (await pollRowsIn(place, activeName.name)).polls()
    if (kept.some(({ endsAtMs }) => endsAtMs > nowMs)) (await desk()).goOn()
  }

  return {
    whileOpen,
    async checkAge(call = {}) {
      activeName.expectName()
      return asked((one) => one.checkAge(call, until(call)))
    },
    async create(question, choices, call = {}) {
      activeName.expectName()
      return asked((one) => one.create(question, choices, call, until(call)))
    },
    open: (link, call) => asked((one) => one.open(link, until(call))),
    list: () => asked((one) => one.list()),
    async vote(link, choice, call = {}) {
      activeName.expectName()
      return asked((one) => one.vote(link, choice, call, until(call)))
    },
    count(link, call = {}) {
      const timeoutMs = Math.max(countingMsMin, activeName.timeoutMs)
      return asked((one) => one.count(link, until({ timeoutMs, ...call })))
    },
    companion: {
      goOn() {
        if (context === undefined) return
        going = goOn().catch((error: unknown) => {
          // A ClientError is expected here if the Rookery was closed in the meantime.
          if (!(error instanceof ClientError)) throw error
        })
      },
      async settle(timeoutMs, signal) {
        await going
        await (await openedOf(open))?.settle(timeoutMs, signal)
      },
      async close() {
        await Promise.all([going, ...underWay])
        await closed(open)
      },
    },
  }
}

async function openedOf(one: OpenDesk | undefined): Promise<PollDesk | undefined> {
  return one?.desk.catch(() => undefined)
}

async function closed(one: OpenDesk | undefined): Promise<void> {
  await (await openedOf(one))?.close()
}
