/**
 * Solves a proof of work in slices, so that the program stays responsive. See docs/protocol/names.md, "Proof of work".
 */
import {
  type ProofOfWorkInput,
  searchProofOfWorkCounter,
} from '../../../proto/names/proof-of-work.js'
import { sleep, throwIfAborted } from '../deadlines.js'
import type { Tell } from '../events.js'
import type { Clock } from '../ports.js'

/** The number of hashes per slice, which take about ten milliseconds on a slow core. */
const sliceLength = 4_096

/**
 * Returns a counter that solves the proof of work, and emits progress events while it searches.
 * @throws ClientError `aborted`
 */
export async function solveProofOfWork(
  worked: ProofOfWorkInput,
  bits: number,
  { clock, tell }: { readonly clock: Clock; readonly tell: Tell },
  signal: AbortSignal | undefined,
): Promise<number> {
  const expected = 2 ** bits
  const slices = searchProofOfWorkCounter(worked, bits, sliceLength)
  for (let tried = sliceLength; ; tried += sliceLength) {
    throwIfAborted(signal)
    const { done, value } = slices.next()
    if (done) return value
    tell({ kind: 'working', tried, expected })
    await sleep(0, { clock, signal })
  }
}
