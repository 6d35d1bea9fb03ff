/**
 * Implements `rookery.polls`. It loads `poll-service.ts` on first use, or at startup if a ballot may still have to be
 * sent.
 */
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { type Deadline, deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { systemClock } from '../../core/ports.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { countTimeoutMsMin } from '../limits.js'
import type { ActiveName, ActiveNameDeps, BackgroundTask } from '../messenger/active-name.js'
import { openPollRows } from './poll-rows.js'
import type { PollService } from './poll-service.js'
import type { PollEvent, Polls } from './polls.js'

interface PollsDeps {
  readonly activeName: ActiveName
  readonly place: HomeStorage
  /** Undefined when offline. */
  readonly client: Client | undefined
  readonly federationId: Uint8Array
  readonly tell: (event: PollEvent) => void
  readonly checks: ActiveNameDeps['countChecks']
}

interface OpenService {
  readonly name: string | undefined
  readonly desk: Promise<PollService>
}

export interface PollsApi extends Polls {
  readonly backgroundTask: BackgroundTask
  /** Keeps the storage open until `work` has ended. */
  readonly whileOpen: <Answer>(work: Promise<Answer>) => Promise<Answer>
}

export function createPollsApi(deps: PollsDeps): PollsApi {
  const { activeName, place: storage, client } = deps
  const context = client && contextOf(client)
  /** The running calls. They use the storage, so it is closed only after them. */
  const runningCalls = new Set<Promise<unknown>>()
  let open: OpenService | undefined
  let resuming: Promise<void> | undefined

  async function openPollService(name: string | undefined): Promise<PollService> {
    const { PollService } = await import('./poll-service.js')
    const manifests: readonly CertifiedManifest[] =
      context === undefined ? await storage.memory.loadManifests() : []
    const { federationId, tell, checks } = deps
    const { keys } = storage
    const { signal, isStaying } = activeName
    const rows = await openPollRows(storage, name)
    return PollService.open({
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

  async function getOrOpenPollService(): Promise<PollService> {
    activeName.assertOpen()
    const { name } = activeName
    if (open === undefined || open.name !== name) {
      // This is the first use, or a name has become active since the service was opened.
      const before = open
      const opening = openPollService(name)
      open = { name, desk: opening }
      opening.catch(() => {
        if (open?.desk === opening) open = undefined
      })
      await closeService(before)
    }
    return open.desk
  }

  function trackRunningCall<Answer>(work: Promise<Answer>): Promise<Answer> {
    const ended = work.then(
      () => {},
      () => {},
    )
    runningCalls.add(ended)
    void ended.then(() => runningCalls.delete(ended))
    return work
  }

  async function withPollService<Answer>(
    useService: (getOrOpenPollService: PollService) => Promise<Answer> | Answer,
  ): Promise<Answer> {
    return trackRunningCall(getOrOpenPollService().then(useService))
  }

  function deadlineFromCallOptions({
    timeoutMs = activeName.timeoutMs,
    signal,
  }: CallOptions = {}): Deadline {
    const signals = signal ? AbortSignal.any([signal, activeName.signal]) : activeName.signal
    return deadlineIn(context?.clock ?? systemClock, timeoutMs, signals)
  }

  /** Resumes the ballots of polls that are still open. If there are none, the poll service is not loaded. */
  async function resumeBallots(): Promise<void> {
    const nowMs = context?.federation.timeMs ?? 0
    const storedPolls = await (await openPollRows(storage, activeName.name)).polls()
    if (storedPolls.some(({ endsAtMs }) => endsAtMs > nowMs))
      (await getOrOpenPollService()).resumeBallots()
  }

  return {
    whileOpen: trackRunningCall,
    async checkAge(call = {}) {
      activeName.requireName()
      return withPollService((service) =>
        service.fetchNameAgeWarning(call, deadlineFromCallOptions(call)),
      )
    },
    async create(question, choices, call = {}) {
      activeName.requireName()
      return withPollService((service) =>
        service.create(question, choices, call, deadlineFromCallOptions(call)),
      )
    },
    open: (link, call) =>
      withPollService((service) => service.open(link, deadlineFromCallOptions(call))),
    list: () => withPollService((service) => service.list()),
    async vote(link, choice, call = {}) {
      activeName.requireName()
      return withPollService((service) =>
        service.vote(link, choice, call, deadlineFromCallOptions(call)),
      )
    },
    count(link, call = {}) {
      const timeoutMs = Math.max(countTimeoutMsMin, activeName.timeoutMs)
      return withPollService((service) =>
        service.countVotes(link, deadlineFromCallOptions({ timeoutMs, ...call })),
      )
    },
    backgroundTask: {
      resume() {
        if (context === undefined) return
        resuming = resumeBallots().catch((error: unknown) => {
          // A ClientError is expected here if the Rookery was closed in the meantime.
          if (!(error instanceof ClientError)) throw error
        })
      },
      async settle(timeoutMs, signal) {
        await resuming
        await (await serviceIfOpened(open))?.waitForDueQuorumSteps(timeoutMs, signal)
      },
      async close() {
        await Promise.all([resuming, ...runningCalls])
        await closeService(open)
      },
    },
  }
}

async function serviceIfOpened(service: OpenService | undefined): Promise<PollService | undefined> {
  return service?.desk.catch(() => undefined)
}

async function closeService(service: OpenService | undefined): Promise<void> {
  await (await serviceIfOpened(service))?.close()
}
