/** Implements `rookery.passes`, and loads `pass-service.ts` on first use. */

import { contextOf } from '../../core/client-context.js'
import type { CallOptions } from '../../core/connect.js'
import { turns } from '../../core/turns.js'
import { type Deadline, deadlineIn } from '../../core/waiting.js'
import type { Place } from '../homes/storage-location.js'
import type { ActiveName } from '../messenger/active-name.js'
import type { Organising } from './organising.js'
import type { Passes } from './passes.js'
import { pollRowsIn } from './poll-rows.js'
import type { OfPolls } from './polls-of.js'

interface PassesParts extends Pick<OfPolls, 'whileOpen'> {
  readonly activeName: ActiveName
  readonly place: Pick<Place, 'keys' | 'messages'>
}

export function passesOf({ activeName, place, whileOpen }: PassesParts): Passes {
  // Calls run one after another. Two at once would request two passes for one day, and members sign only one.
  const inTurn = turns()
  async function ask<Answer>(
    call: CallOptions,
    work: (parts: Organising, deadline: Deadline) => Promise<Answer>,
  ): Promise<Answer> {
    const context = contextOf(activeName.expectClient())
    const name = activeName.expectName()
    const { timeoutMs, signals } = activeName.untilOf(call)
    const signal = AbortSignal.any(signals.filter((one) => one !== undefined))
    const deadline = deadlineIn(context.clock, timeoutMs, signal)
    const asked = inTurn(name, async () => {
      activeName.expectOpen()
      const rows = await pollRowsIn(place, name)
      return work({ context, name, rows, keys: place.keys }, deadline)
    })
    return whileOpen(asked)
  }
  return {
    async create(what, call = {}) {
      const { createService } = await import('./pass-desk.js')
      return ask(call, (parts, deadline) => createService(parts, what, call, deadline))
    },
    async draw(serviceFile, call = {}) {
      const { drawPass } = await import('./pass-desk.js')
      return ask(call, (parts, deadline) => drawPass(parts, serviceFile, call, deadline))
    },
  }
}
