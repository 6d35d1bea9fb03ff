/** Implements `rookery.passes`, and loads `pass-service.ts` on first use. */

import { contextOf } from '../../core/client-context.js'
import type { CallOptions } from '../../core/connect.js'
import { type Deadline, deadlineIn, unlessAborted } from '../../core/deadlines.js'
import { createKeyedMutex } from '../../core/keyed-mutex.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { ActiveName } from '../messenger/active-name.js'
import type { Passes } from './passes.js'
import { openPollRows } from './poll-rows.js'
import type { PollIdentity } from './poll-setup.js'
import type { PollsApi } from './polls-api.js'

interface PassesDeps extends Pick<PollsApi, 'whileOpen'> {
  readonly activeName: ActiveName
  readonly place: Pick<HomeStorage, 'keys' | 'messages'>
}

export function createPassesApi({ activeName, place: storage, whileOpen }: PassesDeps): Passes {
  // Calls run one after another. Two at once would request two passes for one day, and members sign only one.
  const inTurn = createKeyedMutex()
  async function runInTurn<Answer>(
    call: CallOptions,
    work: (parts: PollIdentity, deadline: Deadline) => Promise<Answer>,
  ): Promise<Answer> {
    const context = contextOf(activeName.requireClient())
    const name = activeName.requireName()
    const { timeoutMs, signals } = activeName.waitLimitsFor(call)
    const signal = AbortSignal.any(signals.filter((one) => one !== undefined))
    const deadline = deadlineIn(context.clock, timeoutMs, signal)
    const result = inTurn(name, async () => {
      activeName.assertOpen()
      const rows = await openPollRows(storage, name)
      return work({ context, name, rows, keys: storage.keys }, deadline)
    })
    return unlessAborted(whileOpen(result), call.signal)
  }
  return {
    async create(what, call = {}) {
      const { createPassServiceFile } = await import('./pass-service.js')
      return runInTurn(call, (parts, deadline) =>
        createPassServiceFile(parts, what, call, deadline),
      )
    },
    async draw(serviceFile, call = {}) {
      const { getOrObtainDailyPass } = await import('./pass-service.js')
      return runInTurn(call, (parts, deadline) =>
        getOrObtainDailyPass(parts, serviceFile, call, deadline),
      )
    },
  }
}
