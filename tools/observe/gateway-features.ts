/** The traffic features by which a gateway tries to distinguish a minute with messages from one without. */
import { ed25519 } from '@noble/curves/ed25519.js'
import { bytesToNumberLE } from '@noble/curves/utils.js'

/** One frame of a client, as its gateway sees it. */
export interface FrameObservation {
  readonly atMs: number
  readonly kind: 'login' | 'sent' | 'ack' | 'message'
  /** The frame's size, plus the Sphinx version if the gateway is the last hop. */
  readonly form: string
  /** The first 32 bytes of a message. */
  readonly head?: Uint8Array
}

export interface ObservedMinute {
  readonly hasMessages: boolean
  readonly sightings: readonly FrameObservation[]
}

export interface FeatureFindings {
  readonly feature: string
  /** Whether the manual documents that a gateway can learn from this feature. */
  readonly isAdmitted: boolean
  readonly meanWith: number
  readonly meanWithout: number
  /** The p-value: the probability of a difference this large if the messages had no effect. */
  readonly chance: number
}

/**
 * The significance threshold. Across all features of two traffic modes, about one run in a hundred raises a false
 * alarm.
 */
export const significanceLevel = 0.001

type Feature = (sightings: readonly FrameObservation[]) => number

const count = (sightings: readonly FrameObservation[], kind: FrameObservation['kind']): number =>
  sightings.filter((one) => one.kind === kind).length

const hiddenFeatures: Readonly<Record<string, Feature>> = {
  logins: (all) => count(all, 'login'),
  'packets sent': (all) => count(all, 'sent'),
  'unevenness of the gaps': (all) => {
    const gaps = gapsBetweenSentFramesMs(all)
    return gaps.length === 0 ? 0 : Math.sqrt(mean(gaps.map((gap) => gap ** 2))) / mean(gaps)
  },
  'longest gap, ms': (all) => Math.max(0, ...gapsBetweenSentFramesMs(all)),
  'sizes and Sphinx versions': (all) =>
    new Set(all.map(({ kind, form }) => `${kind} ${form}`)).size,
  'received packets that may be no replies': (all) =>
    all.filter(({ head }) => head && isCurvePoint(head)).length,
}

const documentedFeatures: Readonly<Record<string, Feature>> = {
  'acks minus received packets': (all) => count(all, 'ack') - count(all, 'message'),
}

export function compareActiveAndIdleMinutes(minutes: readonly ObservedMinute[]): FeatureFindings[] {
  return Object.entries({ ...hiddenFeatures, ...documentedFeatures }).map(([feature, measure]) => {
    const valuesOf = (hasMessages: boolean): number[] =>
      minutes
        .filter((one) => one.hasMessages === hasMessages)
        .map(({ sightings }) => measure(sightings))
    const [withMessages, withoutMessages] = [valuesOf(true), valuesOf(false)]
    const isAdmitted = feature in documentedFeatures
    return {
      feature,
      isAdmitted,
      meanWith: mean(withMessages),
      meanWithout: mean(withoutMessages),
      chance: permutationPValue(withMessages, withoutMessages),
    }
  })
}

/** Returns the features that reveal the messages although the manual does not document that. */
export function findUndocumentedLeaks(findings: readonly FeatureFindings[]): FeatureFindings[] {
  return findings.filter(({ isAdmitted, chance }) => !isAdmitted && chance < significanceLevel)
}

/** Returns the p-value of an exact two-sided permutation test of the difference of the means. */
function permutationPValue(
  withMessages: readonly number[],
  withoutMessages: readonly number[],
): number {
  const all = [...withMessages, ...withoutMessages]
  const expected = mean(all) * withMessages.length
  const seen = Math.abs(mean(withMessages) * withMessages.length - expected)
  let [asLarge, total] = [0, 0]
  const choose = (from: number, left: number, sum: number): void => {
    if (left === 0) {
      total += 1
      if (Math.abs(sum - expected) >= seen - 1e-9) asLarge += 1
      return
    }
    for (let at = from; at <= all.length - left; at++)
      choose(at + 1, left - 1, sum + (all[at] ?? 0))
  }
  choose(0, withMessages.length, 0)
  return asLarge / total
}

function gapsBetweenSentFramesMs(sightings: readonly FrameObservation[]): number[] {
  const times = sightings.filter(({ kind }) => kind === 'sent').map(({ atMs }) => atMs)
  return times.slice(1).map((atMs, i) => atMs - (times[i] ?? 0))
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/**
 * Whether these bytes are a valid X25519 point. A message that is not a reply begins with one. A reply begins with a
 * hash, which passes this test one time in four.
 */
export function isCurvePoint(head: Uint8Array): boolean {
  const { Fp } = ed25519.Point
  const u = bytesToNumberLE(head)
  return (
    Fp.isValid(u) &&
    Fp.pow(Fp.create(u ** 3n + 486_662n * u ** 2n + u), (Fp.ORDER - 1n) / 2n) === 1n
  )
}
