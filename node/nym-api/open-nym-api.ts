/** Answers as nym-api where the operator wants that. */
import type { ServedPlace } from '../../client/platform/files/ports.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { within } from '../shutdown.js'
import type { MixnetService } from './mixnet-service.js'
import type { NymApiServer } from './server.js'

const firstLookMs = 3_000

/** @returns undefined where nobody is to be answered. @throws HttpPortError */
export async function openNymApi(
  place: ServedPlace | undefined,
  service: MixnetService,
): Promise<NymApiServer | undefined> {
  if (place === undefined) return undefined
  service.watch(isLoopback(place.host))
  // Most nodes need none of what it loads.
  const { serveNymApi } = await import('./server.js')
  // Whoever asks at once should not hear of an empty mixnet.
  await within(firstLookMs, service.settled())
  return serveNymApi(place, () => service.view())
}
