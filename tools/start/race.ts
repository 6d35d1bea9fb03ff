/** Lets two owners claim the same name at two nodes at the same moment. */
import { ClientError } from '../../client/core/errors.js'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import type { NodeClient } from './node-client.js'

export interface RaceResult {
  readonly name: string
  /** The node at which the winning claim was submitted. */
  readonly winner: string
  readonly loser: string
  /** The fingerprint of the winner's owner key, in the form that users compare. */
  readonly fingerprint: string
  /** Whether the loser got `taken`, and verified the same certificate that the winner has. */
  readonly loserVerified: boolean
  /** The round in which the name was decided. `votes` is the number of precommits in its certificate. */
  readonly round: number
  readonly votes: number
  readonly ms: number
}

/**
 * Runs the race.
 * @param onSigned called when both have signed and done their proof of work, before anything is sent
 * @throws ClientError, or Error unless exactly one of them wins
 */
export async function raceForName(
  name: string,
  rivals: readonly [NodeClient, NodeClient],
  onSigned: () => void,
  signal: AbortSignal,
): Promise<RaceResult> {
  let startedMs = 0
  const bothSigned = createBarrier(rivals.length, () => {
    startedMs = performance.now()
    onSigned()
  })
  for (const rival of rivals) rival.beforeSending = bothSigned
  const results = await Promise.all(
    rivals.map(async (rival) => ({ rival, outcome: await tryRegisterName(rival, name, signal) })),
  )
  const ms = performance.now() - startedMs
  const won = results.find(({ outcome }) => outcome === 'won')
  const lost = results.find(({ outcome }) => outcome === 'taken')
  if (won === undefined || lost === undefined) {
    throw new Error(`The contest for '${name}' has no winner and loser.`)
  }
  const certificate = await won.rival.memory.loadCertificate(name)
  const seen = await lost.rival.memory.loadCertificate(name)
  if (certificate === undefined) throw new Error(`The winner of '${name}' has no certificate.`)
  const { registration, round, precommits } = certificate
  return {
    name,
    round,
    ms,
    winner: won.rival.node,
    loser: lost.rival.node,
    fingerprint: fingerprintOf(registration.ownerKey),
    loserVerified: seen !== undefined && equalBytes(seen.registration.id, registration.id),
    votes: precommits.length,
  }
}

async function tryRegisterName(
  { client }: NodeClient,
  name: string,
  signal: AbortSignal,
): Promise<'won' | 'taken'> {
  try {
    await client.register(name, { signal })
    return 'won'
  } catch (error) {
    if (error instanceof ClientError && error.code === 'taken') return 'taken'
    throw error
  }
}

/**
 * Returns a barrier at which callers wait until `count` of them have arrived. Later callers, such as a client that
 * signs again, pass at once.
 */
function createBarrier(count: number, onAllArrived: () => void): () => Promise<void> {
  let missing = count
  let open = (): void => {}
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  return () => {
    missing -= 1
    if (missing === 0) {
      onAllArrived()
      open()
    }
    return opened
  }
}
